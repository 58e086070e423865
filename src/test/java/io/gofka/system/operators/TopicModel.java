package io.gofka.system.operators;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** A topic's partitions, and the settings that are in force. */
final class TopicModel {
  final String name;
  private final Map<TopicPartition, PartitionModel> partitions = new LinkedHashMap<>();
  private TopicSettings settings;
  private boolean hasRemovedTombstones;

  TopicModel(String name, int partitionCount, TopicSettings settings) {
    this.name = name;
    this.settings = settings;
    for (int i = 0; i < partitionCount; i++) {
      addPartition();
    }
  }

  /** An independent copy with the first partitions. */
  TopicModel copy(String newName, int partitionCount, TopicSettings newSettings) {
    var copy = new TopicModel(newName, partitionCount, newSettings);
    copy.partitions.replaceAll(
        (id, empty) ->
            partitions
                .getOrDefault(new TopicPartition(name, id.partition()), empty)
                .copy(id.toString()));
    return copy;
  }

  TopicModel copy() {
    allowCleanup();
    return copy(name, partitions.size(), settings);
  }

  void addPartition() {
    var id = new TopicPartition(name, partitions.size());
    partitions.put(id, new PartitionModel(id.toString()));
  }

  Map<TopicPartition, PartitionModel> partitions() {
    return Collections.unmodifiableMap(partitions);
  }

  TopicSettings settings() {
    return settings;
  }

  /** To be called when no broker uses the earlier settings any more. */
  void onConfigured(TopicSettings next) {
    allowCleanup();
    if (settings.isTiered() && !next.isTiered()) {
      partitions.values().forEach(PartitionModel::onTieringDisabled);
    }
    settings = next;
  }

  void onReplicaAdded() {
    if (settings.isTiered()) {
      partitions.values().forEach(PartitionModel::onTieredReplicaAdded);
    }
  }

  void allowCleanup() {
    hasRemovedTombstones |= settings.removesTombstones();
    partitions.values().forEach(it -> it.allowCleanup(settings, System.currentTimeMillis()));
  }

  /** Whether a slow reader, such as a mirror, may have missed tombstones and markers. */
  boolean mayHaveRemovedTombstones() {
    return hasRemovedTombstones || settings.removesTombstones();
  }
}
