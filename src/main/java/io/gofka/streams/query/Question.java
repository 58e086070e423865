package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.streams.state.KeyRange;

/**
 * Asks for the first entries of a range.
 *
 * @param changelog the partition of a state
 */
public record Question(TopicPartition changelog, KeyRange range) {}
