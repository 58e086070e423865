package io.gofka.streams.state;

/**
 * How much of its changelog a local state has.
 *
 * @param offset the next one to read
 * @param timestampMs wall clock, when the state last had all of its changelog
 */
public record Checkpoint(long offset, long timestampMs) {}
