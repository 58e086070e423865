package io.gofka.coordinator.group;

import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.CommittedOffset;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Spare;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when unused offsets and groups are deleted. Part of {@link GroupCoordinator}.
 *
 * <p>Kafka deletes an offset when its retention time is over (KIP-211), and a group that comes back
 * later skips records or reads them again. Here, unless somebody has chosen that time, such an
 * offset is <i>spare</i>: it stays until the record at that offset is deleted, or until its memory
 * is needed. If a partition's leader doesn't tell its log start offset, the offset stays.
 *
 * <p>Nothing of this is stored: each coordinator finds the spare offsets when it has loaded.
 */
final class OffsetExpiry {
  private final GroupSettings settings;
  private final GroupTable groups;
  private final GroupOffsets offsets;
  private final Deletions deletions;

  /** Groups whose spare offsets are being deleted for their memory. */
  private int numDropping;

  private record Kept(PartitionId partition, long offset) {}

  /** The offsets of a group whose retention time is over. */
  private record Overdue(
      NavigableSet<TopicPartition> expired, NavigableMap<TopicPartition, Kept> spare) {}

  OffsetExpiry(
      GroupSettings settings, GroupTable groups, GroupOffsets offsets, Deletions deletions) {
    this.settings = settings;
    this.groups = groups;
    this.offsets = offsets;
    this.deletions = deletions;
  }

  /** Until they are known as spare, offsets take memory for which commits are refused. */
  void onLoaded(Step<GroupRecord> step) {
    groups.ids().forEach(groupId -> review(step, groups.get(groupId)));
  }

  void check(Step<GroupRecord> step) {
    Set<PartitionId> partitions = new TreeSet<>();
    for (String groupId : groups.ids()) {
      if (!step.hasRoom()) {
        return; // The next check continues.
      }
      Group group = groups.get(groupId);
      Overdue overdue = review(step, group);
      overdue.spare().values().forEach(kept -> partitions.add(kept.partition()));
      deletions.deleteUnused(step, group, overdue.expired(), () -> {});
    }
    if (!partitions.isEmpty()) {
      askForLogStarts(step, List.copyOf(partitions));
    }
  }

  /** Also marks which of the group's offsets are spare. */
  private Overdue review(Step<GroupRecord> step, Group group) {
    var overdue = new Overdue(new TreeSet<>(), new TreeMap<>());
    offsets
        .overdue(group, step.moment())
        .forEach(
            (partition, offset) ->
                keptFor(partition, offset)
                    .ifPresentOrElse(
                        id -> overdue.spare().put(partition, new Kept(id, offset.offset())),
                        () -> overdue.expired().add(partition)));
    offsets.markSpare(group.groupId(), overdue.spare().keySet());
    return overdue;
  }

  /** The partition whose records let an overdue offset stay. */
  private Optional<PartitionId> keptFor(TopicPartition partition, CommittedOffset offset) {
    if (settings.isOffsetsRetentionSet() || offset.expireTimestampMs().isPresent()) {
      return Optional.empty();
    }
    return groups
        .image()
        .topic(partition.topic())
        .filter(topic -> offset.topicId().equals(Uuids.ZERO) || offset.topicId().equals(topic.id()))
        .filter(topic -> partition.partition() < topic.partitions().size())
        .map(topic -> new PartitionId(topic.id(), partition.partition()));
  }

  // ---- when the records are gone

  private void askForLogStarts(Step<GroupRecord> step, List<PartitionId> partitions) {
    step.ask(
        GroupAddresses.END_OFFSETS,
        new FindEndOffsets(partitions, FindEndOffsets.End.LOG_START),
        new Step.Reply<>() {
          @Override
          public void answered(Step<GroupRecord> later, List<EndOffset> found) {
            Map<PartitionId, Long> starts = new HashMap<>();
            for (int i = 0; i < partitions.size(); i++) {
              if (found.get(i).error() == ErrorCode.NONE) {
                starts.put(partitions.get(i), found.get(i).offset());
              }
            }
            deleteBelow(later, starts);
          }

          @Override
          public void failed(Step<GroupRecord> later, ErrorCode error) {} // The next check asks.
        });
  }

  /** Each group is reviewed again, because it may have come back since the question. */
  private void deleteBelow(Step<GroupRecord> step, Map<PartitionId, Long> logStartOffsets) {
    for (String groupId : groups.ids()) {
      if (step.hasRoom() && offsets.spare(groupId).isPresent()) {
        Group group = groups.get(groupId);
        var passed = review(step, group).spare();
        passed
            .values()
            .removeIf(
                kept ->
                    kept.offset()
                        >= logStartOffsets.getOrDefault(kept.partition(), Long.MIN_VALUE));
        if (!passed.isEmpty()) {
          deletions.deleteUnused(step, group, passed.navigableKeySet(), () -> {});
        }
      }
    }
  }

  // ---- when the memory is needed

  /** One part for each group. */
  List<Spare> spare() {
    List<Spare> all = new ArrayList<>();
    groups.forEach(groupId -> true, group -> spare(group).ifPresent(all::add));
    return all;
  }

  private Optional<Spare> spare(Group group) {
    long emptySinceMs = group.emptySince().map(Retention.Since::timestampMs).orElse(0L);
    return offsets
        .spare(group.groupId())
        .map(
            part ->
                new Spare(
                    Math.max(part.timestampMs(), emptySinceMs),
                    part.bytes() + groups.spareBytes(group)));
  }

  void dropSpare(Step<GroupRecord> step, long untilTimestampMs) {
    if (numDropping > 0) {
      return; // The same tombstones would pile up before a log that is stalled.
    }
    for (String groupId : groups.ids()) {
      Group group = groups.get(groupId);
      if (step.hasRoom()
          && spare(group).filter(part -> part.timestampMs() <= untilTimestampMs).isPresent()) {
        NavigableSet<TopicPartition> dropped = review(step, group).spare().navigableKeySet();
        if (!dropped.isEmpty()) {
          numDropping++;
          deletions.deleteUnused(step, group, dropped, () -> numDropping--);
        }
      }
    }
    if (numDropping > 0) {
      step.warn(
          "The memory for groups is full, so the oldest unused offsets of %s are deleted before their records. A larger heap keeps them."
              .formatted(Counts.of(numDropping, "group")));
    }
  }
}
