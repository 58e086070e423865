package io.gofka.streams.instance;

import io.gofka.client.Position;
import io.gofka.streams.InstanceBuilder;
import java.util.Optional;

/** What an {@link InstanceBuilder} has been told, but for the place of the state. */
public record InstanceOptions(
    int standbys,
    Optional<String> instanceId,
    Position startAt,
    long commitEveryMs,
    int parallelism) {}
