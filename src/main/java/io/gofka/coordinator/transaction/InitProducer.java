package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import java.util.Optional;

/**
 * A producer begins to use a transactional id, and fences all that used it before. Answered with a
 * {@link ProducerResult}.
 *
 * @param timeoutMs after this time, an open transaction of the producer is aborted
 * @param current the identity that the producer has, if it only wants a new epoch (KIP-360)
 * @param client who asks, for people: its client id and address
 */
public record InitProducer(
    String transactionalId, int timeoutMs, Optional<ProducerIdAndEpoch> current, String client) {}
