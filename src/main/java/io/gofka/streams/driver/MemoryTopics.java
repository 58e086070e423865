package io.gofka.streams.driver;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.SealedBatch;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Topology;
import io.gofka.streams.topology.Upgrades;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Topics in memory, and the offsets of one group. A topic exists as soon as it is named. */
final class MemoryTopics {
  /** What a producer and a broker take by default, less the headers of a batch. */
  private static final int MAX_RECORD_BYTES = 1024 * 1024 - 128;

  private final int defaultPartitions;
  private final Map<String, Integer> partitions = new HashMap<>();
  private final Map<TopicPartition, List<StoredRecord>> logs = new HashMap<>();
  private final Map<String, List<StoredRecord>> untaken = new HashMap<>();
  private final Map<TopicPartition, InputOffset> offsets = new HashMap<>();

  MemoryTopics(int defaultPartitions) {
    this.defaultPartitions = defaultPartitions;
  }

  /** Refuses a version that would lose data, and creates the topics of its fills. */
  void upgrade(List<Graph> versions, Topology next) {
    var upgrade = new Upgrades(versions, partitions::containsKey, next);
    Map<String, Long> waiting = new TreeMap<>();
    logs.keySet().stream()
        .filter(log -> upgrade.unreadTopics().contains(log.topic()))
        .flatMap(log -> from(log, committed(log).offset()).stream())
        .filter(record -> Envelope.of(record) instanceof Envelope.Data)
        .forEach(record -> waiting.merge(record.topic(), 1L, Long::sum));
    upgrade.checkWaiting(waiting);
    upgrade
        .withKeysToCheck()
        .forEach(
            (changelog, refusal) -> {
              if (logs.keySet().stream().noneMatch(log -> log.topic().equals(changelog))) {
                throw refusal;
              }
            });
    Layout layout = layOut(next);
    upgrade
        .fills()
        .forEach(fill -> partitions.put(fill.changelog(), layout.tasksWith(fill.node())));
  }

  /** Creates what an application lacks. */
  Layout layOut(Topology topology) {
    topology.userTopics().forEach(this::shape);
    Layout layout = new Layout(topology, partitions);
    topology
        .graph()
        .internalTopics()
        .forEach(topic -> partitions.put(topic, layout.partitions(topic)));
    return layout;
  }

  TopicShape shape(String topic) {
    return new TopicShape(
        partitions.computeIfAbsent(topic, any -> defaultPartitions), MAX_RECORD_BYTES, false);
  }

  /** Returns the offset that it gets. */
  long append(TopicPartition partition, EncodedRecord record) {
    List<StoredRecord> log = logs.computeIfAbsent(partition, any -> new ArrayList<>());
    var stored =
        new StoredRecord(
            partition.topic(),
            partition.partition(),
            log.size(),
            record.timestampMs(),
            record.key(),
            record.value(),
            record.headers());
    log.add(stored);
    return stored.offset();
  }

  /** Returns the last offset of each partition that it has written. */
  Map<TopicPartition, Long> commit(SealedBatch batch, long timestampMs) {
    Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    for (EncodedRecord record : SealedBatch.recordsOf(List.of(batch), timestampMs)) {
      TopicPartition partition = new TopicPartition(record.topic(), record.partition());
      long offset = append(partition, record);
      lastOffsets.put(partition, offset);
      untaken
          .computeIfAbsent(record.topic(), any -> new ArrayList<>())
          .add(logs.get(partition).get((int) offset));
    }
    offsets.putAll(batch.offsets());
    return lastOffsets;
  }

  List<StoredRecord> from(TopicPartition partition, long offset) {
    List<StoredRecord> log = logs.getOrDefault(partition, List.of());
    return List.copyOf(log.subList((int) offset, log.size()));
  }

  InputOffset committed(TopicPartition partition) {
    return offsets.getOrDefault(partition, InputOffset.at(0));
  }

  boolean hasTime(List<String> topics) {
    return offsets.entrySet().stream()
        .anyMatch(
            offset -> offset.getValue().hasTime() && topics.contains(offset.getKey().topic()));
  }

  /** What the application has written since the last call. */
  List<StoredRecord> take(String topic) {
    return Objects.requireNonNullElse(untaken.remove(topic), List.of());
  }
}
