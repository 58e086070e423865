package io.gofka.streams.state;

import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * Committed changes of one partition of a state.
 *
 * @param entries applied in this order
 */
public record StateWrite(
    TopicPartition changelog, List<StateEntry> entries, Checkpoint checkpoint) {}
