package io.gofka.coordinator.group.migration;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_MIGRATION_POLICY;
import static io.gofka.platform.config.ModernGroupKeys.GROUP_MAX_SIZE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.classic.ClassicGroup;
import io.gofka.coordinator.group.consumer.ConsumerGroup;
import io.gofka.coordinator.group.consumer.ConsumerProfile;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochGroup;
import io.gofka.coordinator.group.epoch.EpochRecords;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.epoch.TopicInputs;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.GroupConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Converts a classic group with members into a consumer group, in one write. The generation becomes
 * the epoch, and each member keeps all partitions that it may be using.
 */
final class Upgrade {
  private final GroupTable table;

  /** A member of the classic group, as it will be saved. */
  private record Converted(
      String memberId, ConsumerProfile profile, Set<PartitionId> held, Set<PartitionId> claimed) {}

  Upgrade(GroupTable table) {
    this.table = table;
  }

  /**
   * To be called before a member of the consumer protocol joins. Does nothing unless the group is a
   * classic one with members.
   *
   * @throws ApiException GROUP_ID_NOT_FOUND when it can't be converted, POLICY_VIOLATION without
   *     the memory for it; nothing has changed then
   */
  void maybeUpgrade(Step<GroupRecord> step, String groupId) {
    if (table.find(groupId).orElse(null) instanceof ClassicGroup classic && !classic.isEmpty()) {
      step.checkRoom();
      List<Converted> members;
      try {
        checkAllowed(classic);
        members = convert(classic.handedOver());
        checkSize(groupId, members);
      } catch (ApiException obstacle) {
        throw new ApiException(
            ErrorCode.GROUP_ID_NOT_FOUND,
            "Cannot upgrade classic group "
                + groupId
                + " to a consumer group: "
                + obstacle.getMessage()
                + ". Use group.protocol=classic, or stop all members of the group first.");
      }
      step.admit("members of groups", HeapUse.ofValues(heapBytes(members) - classic.heapBytes()));
      replace(step, classic, members);
    }
  }

  private void checkAllowed(ClassicGroup classic) {
    GroupConfig config = table.config(classic.groupId());
    if (!config.broker().get(GROUP_CONSUMER_MIGRATION_POLICY).allowsUpgrade()) {
      throw obstacle("group.consumer.migration.policy doesn't allow it");
    }
    if (!classic.protocolType().equals(Optional.of(ClassicFormat.PROTOCOL_TYPE))) {
      throw obstacle("its members are not consumers");
    }
    if (classic.size() > config.broker().get(GROUP_MAX_SIZE.get(GroupType.CONSUMER))) {
      throw obstacle("it has more members than group.consumer.max.size allows");
    }
  }

  private static void checkSize(String groupId, List<Converted> members) {
    long bytes = 0;
    for (Converted member : members) {
      bytes += RecordSizes.ofMember(groupId, member.memberId(), member.profile());
      bytes += RecordSizes.ofAssignments(member.held(), PartitionId::topicId);
    }
    if (bytes > RecordSizes.MAX_WRITE_BYTES) {
      throw obstacle("its records would have more than " + RecordSizes.MAX_WRITE_BYTES + " bytes");
    }
  }

  private static long heapBytes(List<Converted> members) {
    long bytes = 0;
    for (Converted member : members) {
      bytes += member.profile().heapBytes(member.memberId());
      bytes += (long) member.held().size() * HeapSizes.UNIT_BYTES;
    }
    return bytes;
  }

  private static ApiException obstacle(String reason) {
    return new ApiException(ErrorCode.GROUP_ID_NOT_FOUND, reason);
  }

  private List<Converted> convert(List<ClassicGroup.HandedOver> members) {
    List<Converted> converted = members.stream().map(this::convert).toList();
    Set<PartitionId> taken = new HashSet<>();
    converted.forEach(member -> taken.addAll(member.held()));
    // A cooperative member may still use partitions that are no longer in its assignment. Its claim
    // is outdated if the leader has given the partition to another member.
    for (Converted member : converted) {
      member.claimed().stream().filter(taken::add).forEach(member.held()::add);
    }
    return converted;
  }

  private Converted convert(ClassicGroup.HandedOver member) {
    var subscription = ClassicFormat.subscription(member.protocols(), table.image());
    var assignment = ClassicFormat.assignment(member.assignment(), table.image());
    if (assignment.needsUserData()) {
      throw obstacle("its assignor sends user data, which would be lost");
    }
    var profile =
        new ConsumerProfile(
            new Profile.Client(
                member.instanceId(), subscription.rackId(), member.clientId(), member.clientHost()),
            member.rebalanceTimeoutMs(),
            subscription.topics(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                new ConsumerProfile.Classic(member.sessionTimeoutMs(), member.protocols())));
    return new Converted(
        member.memberId(), profile, new TreeSet<>(assignment.partitions()), subscription.owned());
  }

  private void replace(Step<GroupRecord> step, ClassicGroup classic, List<Converted> members) {
    int epoch = Math.max(classic.generationId(), EpochGroup.FIRST_EPOCH);
    var make =
        new EpochRecords<ConsumerProfile, PartitionId>(GroupType.CONSUMER, classic.groupId());
    boolean settled = classic.is(GroupState.STABLE) && isComplete(members);
    List<GroupRecord> records = new ArrayList<>(classic.tombstones());
    records.add(make.groupEpoch(settled ? epoch : epoch + 1, inputHash(members)));
    records.add(make.targetEpoch(epoch, step.timestampMs()));
    for (Converted member : members) {
      Map<PartitionId, Integer> held = new TreeMap<>();
      member.held().forEach(partition -> held.put(partition, epoch));
      records.add(make.profile(member.memberId(), member.profile()));
      records.add(make.target(member.memberId(), member.held()));
      records.add(
          make.current(
              member.memberId(),
              new Current<>(epoch, epoch, Current.State.STABLE, held, Map.of())));
    }
    classic.dissolve(step);
    step.commit(records, later -> {});
    ConsumerGroup group = (ConsumerGroup) table.find(classic.groupId()).orElseThrow();
    group.takeOver(step, Cause.Kind.PROTOCOL_CHANGED);
    if (group.isSettled()) {
      // A story of its own, because the join that follows may be refused and would never end it.
      table
          .stories()
          .onCause(step, group.groupId(), Cause.of(Cause.Kind.PROTOCOL_CHANGED, "to consumer"));
      table.stories().onSettled(step, group.groupId());
    }
  }

  private long inputHash(List<Converted> members) {
    return ConsumerGroup.inputHash(
        subscribed(members), members.stream().map(Converted::profile), table.image());
  }

  /** Whether each subscribed partition has exactly one owner, so that no new target is needed. */
  private boolean isComplete(List<Converted> members) {
    ClusterImage image = table.image();
    Set<PartitionId> owned = new HashSet<>();
    for (Converted member : members) {
      Set<UUID> topicIds = TopicInputs.ids(member.profile().topics().stream(), image);
      if (!member.held().stream().allMatch(p -> topicIds.contains(p.topicId()) && owned.add(p))) {
        return false;
      }
    }
    return owned.size()
        == subscribed(members).stream()
            .flatMap(name -> image.topic(name).stream())
            .mapToInt(topic -> topic.partitions().size())
            .sum();
  }

  private static SortedSet<String> subscribed(List<Converted> members) {
    SortedSet<String> topics = new TreeSet<>();
    members.forEach(member -> topics.addAll(member.profile().topics()));
    return topics;
  }
}
