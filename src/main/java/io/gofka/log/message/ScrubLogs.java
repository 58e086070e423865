package io.gofka.log.message;

import java.util.Optional;

/**
 * Has a shard verify its replicas now, from their first record and without the throttle.
 *
 * @param topic empty for all topics
 */
public record ScrubLogs(Optional<String> topic) {}
