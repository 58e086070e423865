package io.gofka.coordinator.group.migration;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_MIGRATION_POLICY;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerGroup;
import io.gofka.coordinator.group.consumer.ConsumerProfile;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadata;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a consumer group that has only classic members into a classic group, in one write.
 *
 * <p>A classic group has one generation for all members, and a member with another one loses its
 * partitions without a commit. So the conversion waits until all members have the same epoch. The
 * group is saved without a leader, which makes it rebalance, also under the next coordinator.
 */
final class Downgrade {
  private final GroupTable table;
  private final GroupSettings settings;

  Downgrade(GroupTable table, GroupSettings settings) {
    this.table = table;
    this.settings = settings;
  }

  /** To be called when members may have been removed. Does nothing for other kinds of groups. */
  void maybeDowngrade(Step<GroupRecord> step, String groupId) {
    if (table.find(groupId).orElse(null) instanceof ConsumerGroup group && isDue(group)) {
      commonProtocol(group)
          .map(protocol -> metadata(step, group, protocol))
          .filter(saved -> fits(group, saved))
          .ifPresent(saved -> replace(step, group, saved));
    }
  }

  /** Tries again at the heartbeats of one member only, because the check reads all members. */
  void onClassicHeartbeat(Step<GroupRecord> step, ConsumerGroup group, String memberId) {
    if (first(group).memberId().equals(memberId)) {
      maybeDowngrade(step, group.groupId());
    }
  }

  private static Member<ConsumerProfile, PartitionId> first(ConsumerGroup group) {
    return group.members().all().iterator().next();
  }

  private boolean isDue(ConsumerGroup group) {
    if (group.isEmpty() || group.size() > settings.groupMaxSize()) {
      return false;
    }
    int epoch = first(group).epoch();
    return group.members().all().stream()
            .allMatch(member -> member.profile().classic().isPresent() && member.epoch() == epoch)
        && group.config().broker().get(GROUP_CONSUMER_MIGRATION_POLICY).allowsDowngrade();
  }

  private static Optional<String> commonProtocol(ConsumerGroup group) {
    return ClassicMembers.firstThatAllSupport(group, classic(first(group)).protocols());
  }

  private GroupMetadata metadata(Step<GroupRecord> step, ConsumerGroup group, String protocol) {
    List<GroupRecord.Member> members = new ArrayList<>();
    for (Member<ConsumerProfile, PartitionId> member : group.members().all()) {
      ConsumerProfile profile = member.profile();
      members.add(
          new GroupRecord.Member(
              member.memberId(),
              profile.client().instanceId(),
              profile.client().clientId(),
              profile.client().clientHost(),
              profile.rebalanceTimeoutMs(),
              classic(member).sessionTimeoutMs(),
              classic(member).metadata(protocol).orElseThrow(),
              ClassicFormat.assignment(
                  member.current().assigned().keySet(),
                  member.profile().classic().orElseThrow().protocols(),
                  table.image())));
    }
    return new GroupMetadata(
        ClassicFormat.PROTOCOL_TYPE,
        first(group).epoch(),
        Optional.of(protocol),
        Optional.empty(),
        step.timestampMs(),
        members);
  }

  private static boolean fits(ConsumerGroup group, GroupMetadata saved) {
    long bytes = saved.members().stream().mapToLong(member -> member.assignment().size()).sum();
    for (Member<ConsumerProfile, PartitionId> member : group.members().all()) {
      bytes += RecordSizes.ofMember(group.groupId(), member.memberId(), member.profile());
    }
    return bytes <= RecordSizes.MAX_WRITE_BYTES;
  }

  private void replace(Step<GroupRecord> step, ConsumerGroup group, GroupMetadata saved) {
    group.members().all().forEach(group::cancelTimers);
    List<GroupRecord> records = new ArrayList<>(group.tombstones());
    records.add(new GroupMetadataRecord(group.groupId(), Optional.of(saved)));
    step.commit(records, later -> {});
    table.find(group.groupId()).orElseThrow().onLoaded(step);
  }

  private static ConsumerProfile.Classic classic(Member<ConsumerProfile, PartitionId> member) {
    return member.profile().classic().orElseThrow();
  }
}
