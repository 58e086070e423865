package io.gofka.streams.state;

import java.util.UUID;

/**
 * How much of its changelog a local state has.
 *
 * @param topicId tells the topic from an earlier one of its name; zero where brokers have no ids
 * @param offset the next one to read
 * @param timestampMs wall clock, when the state last had all of its changelog
 */
public record Checkpoint(UUID topicId, long offset, long timestampMs) {}
