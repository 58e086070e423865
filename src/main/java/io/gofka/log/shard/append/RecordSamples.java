package io.gofka.log.shard.append;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.SampleRecords.Sample;
import io.gofka.log.message.SampleRecords.Samples;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Takes some of the records that are appended to some topics. */
final class RecordSamples {
  /** Of each partition. */
  static final int PER_SECOND = 20;

  /** Of all partitions, from one request to the next. */
  static final int MAX = 500;

  /** Records behind so many bytes of a batch are not looked at: compressed ones take time. */
  private static final int MAX_BYTES = 32 * 1024;

  private static final double MS_PER_SAMPLE = 1_000.0 / PER_SECOND;

  static final Samples NONE = new Samples(List.of());

  private final Set<String> topics;
  private final Map<TopicIdPartition, Allowance> allowances = new HashMap<>();
  private final List<Sample> taken = new ArrayList<>();

  /** How many records of a partition may be taken now. */
  private static final class Allowance {
    private double left = 1;
    private long atMs;

    int at(long nowMs) {
      left = Math.min(PER_SECOND, left + (nowMs - atMs) / MS_PER_SAMPLE);
      atMs = nowMs;
      return (int) left;
    }
  }

  RecordSamples(Set<String> topics) {
    this.topics = topics;
  }

  Set<String> topics() {
    return topics;
  }

  /**
   * These batches were appended.
   *
   * @param timestampMs wall clock
   * @param nowMs monotonic
   */
  void add(
      TopicIdPartition partition,
      String clientId,
      List<RecordBatch> batches,
      long timestampMs,
      long nowMs) {
    if (taken.size() >= MAX || !topics.contains(partition.topic())) {
      return;
    }
    Allowance allowance = allowances.computeIfAbsent(partition, first -> new Allowance());
    int wanted = Math.min(allowance.at(nowMs), MAX - taken.size());
    for (int i = 0; i < batches.size() && wanted > 0; i++) {
      int added = add(partition, clientId, batches.get(i), timestampMs, wanted);
      wanted -= added;
      allowance.left -= added;
    }
  }

  private int add(
      TopicIdPartition partition,
      String clientId,
      RecordBatch batch,
      long timestampMs,
      int wanted) {
    int added = 0;
    try (RecordReader records = new RecordReader(batch)) {
      while (!batch.isControl()
          && added < wanted
          && records.hasNextWithin(MAX_BYTES)
          && records.next()) {
        taken.add(
            new Sample(
                partition.topic(),
                partition.partition(),
                records.offset(),
                timestampMs,
                records.keyStart(KeyText.MAX_BYTES).map(KeyText::of),
                clientId));
        added++;
      }
    }
    return added;
  }

  /** Those taken since the last call. */
  Samples take() {
    Samples all = new Samples(taken);
    taken.clear();
    return all;
  }
}
