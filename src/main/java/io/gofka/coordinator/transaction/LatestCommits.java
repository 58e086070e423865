package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The epochs that the most recent producers have committed in each partition, so that a lost marker
 * can be written again. The record of a completed transaction doesn't have its partitions. Only
 * transactions with an epoch of their own are kept: no other can be recognised in a partition.
 */
final class LatestCommits {
  /** Pairs of a producer and a partition; the pair with the oldest commit is forgotten first. */
  static final int MAX_WRITERS = 2_000;

  private record Writer(long producerId, TopicPartition partition) {}

  /**
   * The 64 epochs up to the latest commit.
   *
   * @param committed bit n is set if the epoch {@code latest - n} was committed
   */
  private record Epochs(short latest, long committed) {
    static final Epochs NONE = new Epochs((short) 0, 0);

    Epochs with(short epoch) {
      int age = epoch - latest;
      return new Epochs(epoch, (isKept(age) ? committed << age : 0) | 1);
    }

    boolean contains(short epoch) {
      int age = latest - epoch;
      return isKept(age) && ((committed >>> age) & 1) == 1;
    }

    private static boolean isKept(int age) {
      return age >= 0 && age < Long.SIZE;
    }
  }

  private final Map<Writer, Epochs> byWriter = new LinkedHashMap<>();

  /** Takes each state that is stored. */
  void onStored(TransactionMetadata metadata) {
    if (metadata.state() != TransactionState.PREPARE_COMMIT || metadata.previous().isEmpty()) {
      return;
    }
    ProducerIdAndEpoch producer = metadata.previous().get();
    for (TopicPartition partition : metadata.partitions()) {
      Writer writer = new Writer(producer.producerId(), partition);
      Epochs earlier = byWriter.remove(writer);
      byWriter.put(writer, (earlier == null ? Epochs.NONE : earlier).with(producer.epoch()));
      if (byWriter.size() > MAX_WRITERS) {
        byWriter.remove(byWriter.keySet().iterator().next());
      }
    }
  }

  boolean contains(ProducerIdAndEpoch producer, TopicPartition partition) {
    return byWriter
        .getOrDefault(new Writer(producer.producerId(), partition), Epochs.NONE)
        .contains(producer.epoch());
  }
}
