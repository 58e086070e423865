package io.gofka.protocol.record;

/**
 * What the records of a producer's batch contain, whatever its header says.
 *
 * @param maxTimestampMs the highest of their timestamps, -1 for none
 * @param inOrder whether their offsets increase by one from the batch's base offset; otherwise
 *     consumers would skip some of them
 */
public record CheckedRecords(long maxTimestampMs, boolean inOrder) {}
