package io.gofka.streams.task;

/**
 * What a task needs to know of a topic to which it writes.
 *
 * @param maxRecordBytes of key, value and headers together, so that producer and broker take it
 * @param deletesOld whether its cleanup.policy is known to include delete
 */
public record TopicShape(int partitions, int maxRecordBytes, boolean deletesOld) {}
