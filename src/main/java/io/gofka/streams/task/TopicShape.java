package io.gofka.streams.task;

/**
 * What an instance needs to know of a topic.
 *
 * @param maxRecordBytes of key, value and headers together, so that producer and broker take it
 * @param deletesOld whether its cleanup.policy is known to include delete
 * @param compacts the same for compact
 * @param deleteRetentionMs for how long it keeps tombstones; Kafka's default if that isn't known
 */
public record TopicShape(
    int partitions,
    int maxRecordBytes,
    boolean deletesOld,
    boolean compacts,
    long deleteRetentionMs) {
  public static final long DEFAULT_DELETE_RETENTION_MS = 86_400_000;

  public TopicShape(int partitions, int maxRecordBytes, boolean deletesOld) {
    this(partitions, maxRecordBytes, deletesOld, false, DEFAULT_DELETE_RETENTION_MS);
  }
}
