package io.gofka.coordinator.group.streams;

import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.streams.Task.Role;
import io.gofka.protocol.message.StreamsGroupCurrentMemberAssignmentValue;
import io.gofka.protocol.message.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.gofka.protocol.message.StreamsGroupMemberMetadataValue;
import io.gofka.protocol.message.StreamsGroupMemberMetadataValue.Endpoint;
import io.gofka.protocol.message.StreamsGroupMemberMetadataValue.KeyValue;
import io.gofka.protocol.message.StreamsGroupTargetAssignmentMemberValue;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** The values of the three records of a member of a streams group. There are no warm-up tasks. */
final class MemberValues {
  /** The states have the same order as in consumer groups, but begin at 1. */
  private static final int FIRST_STATE = 1;

  private MemberValues() {}

  static StreamsGroupMemberMetadataValue of(StreamsProfile profile) {
    return new StreamsGroupMemberMetadataValue()
        .instanceId(profile.client().instanceId().orElse(null))
        .rackId(profile.client().rackId().orElse(null))
        .clientId(profile.client().clientId())
        .clientHost(profile.client().clientHost())
        .rebalanceTimeoutMs(profile.rebalanceTimeoutMs())
        .topologyEpoch(profile.topologyEpoch())
        .processId(profile.processId())
        .userEndpoint(
            profile
                .endpoint()
                .map(at -> new Endpoint().host(at.host()).port(at.port()))
                .orElse(null))
        .clientTags(
            profile.clientTags().entrySet().stream()
                .map(tag -> new KeyValue().key(tag.getKey()).value(tag.getValue()))
                .toList());
  }

  static StreamsProfile profile(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupMemberMetadataValue::read);
    Map<String, String> tags = new HashMap<>();
    value.clientTags().forEach(tag -> tags.put(tag.key(), tag.value()));
    return new StreamsProfile(
        new Profile.Client(
            Optional.ofNullable(value.instanceId()),
            Optional.ofNullable(value.rackId()),
            value.clientId(),
            value.clientHost()),
        value.rebalanceTimeoutMs(),
        value.topologyEpoch(),
        value.processId(),
        Optional.ofNullable(value.userEndpoint())
            .map(at -> new StreamsProfile.Endpoint(at.host(), at.port())),
        tags);
  }

  static StreamsGroupTargetAssignmentMemberValue of(Set<Task> target) {
    BiFunction<String, List<Integer>, StreamsGroupTargetAssignmentMemberValue.TaskIds> ids =
        (id, partitions) ->
            new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                .subtopologyId(id)
                .partitions(partitions);
    return new StreamsGroupTargetAssignmentMemberValue()
        .activeTasks(Task.bySubtopology(target, Role.ACTIVE, ids))
        .standbyTasks(Task.bySubtopology(target, Role.STANDBY, ids));
  }

  static Set<Task> target(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupTargetAssignmentMemberValue::read);
    Set<Task> target = new TreeSet<>();
    for (Role role : Role.values()) {
      for (var ids : role == Role.ACTIVE ? value.activeTasks() : value.standbyTasks()) {
        ids.partitions().forEach(index -> target.add(new Task(role, ids.subtopologyId(), index)));
      }
    }
    return Collections.unmodifiableSet(target);
  }

  static StreamsGroupCurrentMemberAssignmentValue of(Current<Task> current) {
    return new StreamsGroupCurrentMemberAssignmentValue()
        .memberEpoch(current.memberEpoch())
        .previousMemberEpoch(current.previousEpoch())
        .state((byte) (FIRST_STATE + current.state().code()))
        .activeTasks(active(current.assigned()))
        .standbyTasks(standby(current.assigned()))
        .activeTasksPendingRevocation(active(current.revoking()))
        .standbyTasksPendingRevocation(standby(current.revoking()));
  }

  private static List<TaskIds> active(Map<Task, Integer> epochs) {
    return Task.bySubtopology(
        epochs.keySet(),
        Role.ACTIVE,
        (id, partitions) ->
            new TaskIds()
                .subtopologyId(id)
                .partitions(partitions)
                .assignmentEpochs(
                    partitions.stream()
                        .map(index -> epochs.get(new Task(Role.ACTIVE, id, index)))
                        .toList()));
  }

  /** Standby tasks commit no offsets, so their epochs are not stored. */
  private static List<TaskIds> standby(Map<Task, Integer> epochs) {
    return Task.bySubtopology(
        epochs.keySet(),
        Role.STANDBY,
        (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions));
  }

  static Current<Task> current(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupCurrentMemberAssignmentValue::read);
    int epoch = value.memberEpoch();
    return new Current<>(
        epoch,
        value.previousMemberEpoch(),
        Current.State.of(value.state() - FIRST_STATE),
        epochs(value.activeTasks(), value.standbyTasks(), epoch),
        epochs(value.activeTasksPendingRevocation(), value.standbyTasksPendingRevocation(), epoch));
  }

  private static Map<Task, Integer> epochs(
      List<TaskIds> active, List<TaskIds> standby, int memberEpoch) {
    Map<Task, Integer> epochs = new TreeMap<>();
    for (Role role : Role.values()) {
      for (TaskIds ids : role == Role.ACTIVE ? active : standby) {
        List<Integer> stored = Objects.requireNonNullElse(ids.assignmentEpochs(), List.of());
        for (int i = 0; i < ids.partitions().size(); i++) {
          epochs.put(
              new Task(role, ids.subtopologyId(), ids.partitions().get(i)),
              i < stored.size() ? stored.get(i) : memberEpoch);
        }
      }
    }
    return epochs;
  }
}
