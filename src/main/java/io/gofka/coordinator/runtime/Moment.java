package io.gofka.coordinator.runtime;

/**
 * The time of an event on both clocks.
 *
 * @param nowMs monotonic: deadlines are measured with it
 * @param timestampMs wall clock: what is stored in records
 */
public record Moment(long nowMs, long timestampMs) {}
