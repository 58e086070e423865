package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.Map;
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
    for (PartitionLag lag : committed()) {
      advance(
          new TopicPartition(lag.partition().topic(), lag.partition().partition()),
          lag.committedOffset());
    }
    next.entrySet().removeIf(partition -> isEmpty(partition.getKey(), partition.getValue()));
    return next.isEmpty();
  }

  /** A new group has no offsets, and may not even be known yet. */
  private List<PartitionLag> committed() {
    try {
      return connection.await(Tools.of(kafka).groups().measuredLag(group)).lag().partitions();
    } catch (GofkaException.Refused noSuchGroup) {
      return List.of();
    }
  }

  private boolean isEmpty(TopicPartition partition, long offset) {
    var rest = new OffsetRanges(Map.of(partition, offset), Map.of(partition, ends.get(partition)));
    return connection.await(ClientParts.of(kafka).reader().read(rest).toUni()) == null;
  }
}
