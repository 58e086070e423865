package io.gofka.client.send;

import io.gofka.protocol.record.compression.Compression;

/**
 * Settings of the producer, by their Kafka names.
 *
 * @param lingerMs {@code linger.ms}
 * @param batchBytes {@code batch.size}
 * @param bufferBytes {@code buffer.memory}
 * @param maxRequestBytes {@code max.request.size}
 * @param deliveryTimeoutMs {@code delivery.timeout.ms}
 * @param compression {@code compression.type} and its level
 * @param leaderOnly whether a record counts as stored as soon as the leader has it ({@code acks=1})
 * @param mergesBatches whether a partition with a backlog sends batches above {@code batchBytes}
 */
public record SendSettings(
    int lingerMs,
    int batchBytes,
    long bufferBytes,
    int maxRequestBytes,
    int deliveryTimeoutMs,
    Compression compression,
    boolean leaderOnly,
    boolean mergesBatches) {
  /** A record counts as stored when all in-sync replicas have it. No batches are merged. */
  public SendSettings(
      int lingerMs,
      int batchBytes,
      long bufferBytes,
      int maxRequestBytes,
      int deliveryTimeoutMs,
      Compression compression) {
    this(
        lingerMs,
        batchBytes,
        bufferBytes,
        maxRequestBytes,
        deliveryTimeoutMs,
        compression,
        false,
        false);
  }

  public static SendSettings defaults() {
    return new SendSettings(5, 16 * 1024, 32L * 1024 * 1024, 1024 * 1024, 120_000, Compression.NONE)
        .withMergedBatches();
  }

  /** The same, but a record counts as stored as soon as the leader has it. */
  public SendSettings withLeaderOnly() {
    return new SendSettings(
        lingerMs,
        batchBytes,
        bufferBytes,
        maxRequestBytes,
        deliveryTimeoutMs,
        compression,
        true,
        mergesBatches);
  }

  /** The same, but a partition with a backlog merges its batches. */
  public SendSettings withMergedBatches() {
    return new SendSettings(
        lingerMs,
        batchBytes,
        bufferBytes,
        maxRequestBytes,
        deliveryTimeoutMs,
        compression,
        leaderOnly,
        true);
  }
}
