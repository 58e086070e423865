package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.InputOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts the records behind the committed offsets of repartition topics. It reads them, because
 * marks and the ends of transactions take offsets, too.
 */
final class WaitingRecords {
  /** Counting ends early in a topic that has so many. */
  private static final long ENOUGH = 10_000;

  private final Scope scope;
  private final ClusterAccess access;
  private final Readers readers;
  private final Map<String, Long> counts = new TreeMap<>();
  private final Consumer<Map<String, Long>> next;

  /**
   * @param readers that nothing else uses during the count
   * @param next gets the topics in which records wait
   */
  WaitingRecords(
      Scope scope, ClusterAccess access, Readers readers, Consumer<Map<String, Long>> next) {
    this.scope = scope;
    this.access = access;
    this.readers = readers;
    this.next = next;
  }

  void count(List<TopicPartition> partitions) {
    if (partitions.isEmpty()) {
      next.accept(counts);
      return;
    }
    scope.ask(
        () -> access.ends(partitions),
        ends ->
            scope.ask(
                () -> access.recentOffsets(partitions),
                offsets -> {
                  for (TopicPartition partition : partitions) {
                    InputOffset at = offsets.getOrDefault(partition, InputOffset.at(0));
                    // Each queue of a join has at least one record.
                    at.waiting().forEach(queue -> counts.merge(partition.topic(), 1L, Long::sum));
                    read(partition, at.offset(), ends.get(partition));
                  }
                  maybeFinish();
                }));
  }

  private void read(TopicPartition partition, long committed, LogEnds log) {
    long first = Math.max(committed, log.logStartOffset());
    if (first >= log.highWatermark()) {
      return;
    }
    Scope reading = scope.inner();
    Readers.Reader counter =
        new Readers.Reader() {
          @Override
          public void onFetched(Fetched answer) {
            answer.records().stream()
                .filter(record -> Envelope.of(record) instanceof Envelope.Data)
                .forEach(record -> counts.merge(partition.topic(), 1L, Long::sum));
            if (answer.position() >= log.highWatermark()
                || counts.getOrDefault(partition.topic(), 0L) >= ENOUGH) {
              reading.end();
              maybeFinish();
            }
          }

          // An older instance has processed the records meanwhile, and deleted them.
          @Override
          public void onOutOfRange(long offset) {
            reading.end();
            maybeFinish();
          }
        };
    readers.add(partition, first, counter, reading);
  }

  private void maybeFinish() {
    if (readers.size() == 0) {
      next.accept(counts);
    }
  }
}
