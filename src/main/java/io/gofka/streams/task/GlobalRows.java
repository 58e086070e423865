package io.gofka.streams.task;

import io.gofka.client.GofkaException;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A global table in the store. The rows of all partitions lie together, so that a lookup needn't
 * know the partitioner; each partition has its own checkpoint.
 */
public final class GlobalRows {
  /** No topic has such a name. */
  private static final String PREFIX = "global:";

  private GlobalRows() {}

  public static TopicPartition rowsOf(String topic) {
    return new TopicPartition(PREFIX + topic, -1);
  }

  public static TopicPartition checkpointOf(TopicPartition partition) {
    return new TopicPartition(PREFIX + partition.topic(), partition.partition());
  }

  /**
   * What records of one partition change in the store. Those without a key are left out.
   *
   * @throws GofkaException.Unavailable when the codec of the keys can't work now
   */
  public static List<StateWrite> writes(
      TypedTopic<?, ?> topic, int partition, List<StoredRecord> records, Checkpoint checkpoint) {
    List<StateEntry> rows = new ArrayList<>(records.size());
    for (StoredRecord fetched : records) {
      StoredRecord record = PlacedCodec.withIdsInData(fetched, topic);
      if (record.key() != null) {
        rows.add(new StateEntry(new Bytes(keyOf(record, topic)), record.value()));
      }
    }
    return List.of(
        new StateWrite(rowsOf(topic.name()), rows, checkpoint),
        new StateWrite(
            checkpointOf(new TopicPartition(topic.name(), partition)), List.of(), checkpoint));
  }

  /** A line for the log about the first record that {@link #writes} leaves out. */
  public static Optional<String> missingKeyWarning(List<StoredRecord> records) {
    return records.stream()
        .filter(record -> record.key() == null)
        .findFirst()
        .map(
            record ->
                "The record at offset %s of %s-%s has no key. The global table leaves out all such records"
                    .formatted(record.offset(), record.topic(), record.partition()));
  }

  private static byte[] keyOf(StoredRecord record, TypedTopic<?, ?> topic) {
    try {
      return Datum.inputKey(record.key(), topic.key(), record.headers()).bytes();
    } catch (GofkaException.BadData unreadable) {
      return record.key(); // No lookup can name it.
    }
  }
}
