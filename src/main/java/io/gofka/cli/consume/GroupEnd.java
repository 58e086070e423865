package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.fetch.ReadLoss;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Knows when a group has read all that its topics had at a certain time, whichever member has got
 * it.
 *
 * <p>Offsets alone don't tell it: the last ones may belong to no record, after compaction or a
 * transaction. So what is left of a partition is looked at.
 */
final class GroupEnd {
  private final ClientConnection connection;
  private final Gofka kafka;
  private final String group;

  /** The partitions that aren't finished, with the next offset to read. */
  private final Map<TopicPartition, Long> next;

  private final Map<TopicPartition, Long> ends;

  /**
   * @param ranges what the group reads if it is new
   */
  GroupEnd(ClientConnection connection, Gofka kafka, String group, OffsetRanges ranges) {
    this.connection = connection;
    this.kafka = kafka;
    this.group = group;
    this.next = new TreeMap<>(ranges.starts());
    this.ends = ranges.ends();
  }

  void onRead(KafkaRecord<byte[], byte[]> record) {
    advance(RecordSource.partitionOf(record), record.offset() + 1);
  }

  private void advance(TopicPartition partition, long offset) {
    next.computeIfPresent(partition, (same, before) -> Math.max(before, offset));
  }

  boolean isReached() {
    committed()
        .forEach(
            (each, offset) -> advance(new TopicPartition(each.topic(), each.partition()), offset));
    next.entrySet().removeIf(partition -> isEmpty(partition.getKey(), partition.getValue()));
    return next.isEmpty();
  }

  /** A new group has no offsets, and may not even be known yet. */
  private Map<io.gofka.client.TopicPartition, Long> committed() {
    try {
      return connection.await(Tools.of(kafka).groups().committedOffsets(group));
    } catch (GofkaException.Refused noSuchGroup) {
      return Map.of();
    }
  }

  private boolean isEmpty(TopicPartition partition, long offset) {
    var rest = new OffsetRanges(Map.of(partition, offset), Map.of(partition, ends.get(partition)));
    return connection.await(
        ClientParts.of(kafka)
            .reader()
            .read(rest)
            .toUni()
            .map(Objects::isNull)
            .onFailure(ReadLoss::isCauseOf)
            .recoverWithItem(false)); // The member goes on behind them, and commits there.
  }
}
