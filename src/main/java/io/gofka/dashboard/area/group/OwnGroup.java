package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.ListOffsetsInUse.Offset;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.dashboard.report.ReportedGroup.Position;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A group that this broker coordinates, with its positions from one measurement to the next. */
final class OwnGroup {
  /** A position, and the log that it is in. */
  record Reading(GroupPosition position, ReadLogs.Log log) {}

  private final String groupId;
  private final ReadLogs logs;
  private int members;

  /** The partitions of a topic follow each other. */
  private List<Reading> readings = List.of();

  OwnGroup(String groupId, ReadLogs logs) {
    this.groupId = groupId;
    this.logs = logs;
  }

  List<Reading> readings() {
    return readings;
  }

  void setMembers(int count) {
    members = count;
  }

  /** Takes over the committed offsets, except those of an earlier topic with the same name. */
  void onOffsets(List<Offset> all, ClusterImage image) {
    List<Offset> offsets = new ArrayList<>(all.size());
    List<TopicPartition> partitions = new ArrayList<>(all.size());
    Optional<TopicImage> topic = Optional.empty();
    for (Offset offset : all) {
      if (topic.isEmpty() || !topic.get().name().equals(offset.partition().topic())) {
        topic = image.topic(offset.partition().topic());
      }
      if (topic.isEmpty()
          || offset.topicId().equals(topic.get().id())
          || offset.topicId().equals(Uuids.ZERO)) {
        offsets.add(offset);
        partitions.add(offset.partition());
      }
    }
    read(partitions);
    for (int i = 0; i < offsets.size(); i++) {
      GroupPosition position = readings.get(i).position;
      position.onCommitted(offsets.get(i).offset(), offsets.get(i).timestampMs());
      position.limitRecords(Long.MAX_VALUE);
    }
  }

  /**
   * @param starts by topic and partition
   */
  void onShareStarts(Map<String, Map<Integer, Position>> starts) {
    List<TopicPartition> partitions = new ArrayList<>();
    starts.forEach(
        (topic, byIndex) ->
            byIndex.keySet().forEach(index -> partitions.add(new TopicPartition(topic, index))));
    read(partitions);
    for (Reading reading : readings) {
      TopicPartition partition = reading.position.partition();
      Position start = starts.get(partition.topic()).get(partition.partition());
      reading.position.onCommitted(start.offset(), start.at());
      reading.position.limitRecords(start.lag().orElse(Long.MAX_VALUE));
    }
  }

  /** The group is no longer coordinated here. */
  void close() {
    read(List.of());
  }

  /** Afterwards there is a reading for each of these partitions, in their order. */
  private void read(List<TopicPartition> partitions) {
    if (readsExactly(partitions)) {
      return;
    }
    List<Reading> before = readings;
    Map<TopicPartition, GroupPosition> known = new HashMap<>();
    before.forEach(reading -> known.put(reading.position.partition(), reading.position));
    readings =
        partitions.stream()
            .map(
                partition ->
                    new Reading(
                        known.computeIfAbsent(partition, GroupPosition::new),
                        logs.retain(partition)))
            .toList();
    before.forEach(reading -> logs.release(reading.log));
  }

  private boolean readsExactly(List<TopicPartition> partitions) {
    if (partitions.size() != readings.size()) {
      return false;
    }
    for (int i = 0; i < partitions.size(); i++) {
      if (!partitions.get(i).equals(readings.get(i).position.partition())) {
        return false;
      }
    }
    return true;
  }

  /** Adds the lag in each topic to the list, and names the records whose times are wanted. */
  void calculate(List<TopicLag> lags, RecordTimes times, long nowMs) {
    String topic = null;
    long records = 0;
    long behindMs = 0;
    for (Reading reading : readings) {
      if (reading.log.state().isEmpty()) {
        continue;
      }
      GroupPosition position = reading.position;
      if (topic != null && !topic.equals(position.partition().topic())) {
        lags.add(new TopicLag(groupId, members, topic, records, behindMs));
        records = 0;
        behindMs = 0;
      }
      topic = position.partition().topic();
      LogState log = reading.log.state().get();
      PartitionLag lag = position.lag(log, logs.ends(), nowMs);
      records += lag.records();
      behindMs = Math.max(behindMs, lag.behindMs());
      if (position.mustAsk()) {
        times.want(log.leader(), position);
      }
    }
    if (topic != null) {
      lags.add(new TopicLag(groupId, members, topic, records, behindMs));
    }
  }
}
