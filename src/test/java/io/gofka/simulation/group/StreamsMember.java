package io.gofka.simulation.group;

import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.streams.StreamsHeartbeat;
import io.gofka.coordinator.group.streams.Task;
import io.gofka.coordinator.group.streams.TaskOffsets;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A thread of a streams application with one stateful subtopology. */
final class StreamsMember extends HeartbeatMember<Task> {
  private static final Topology TOPOLOGY =
      new Topology(
          0,
          List.of(
              new Topology.Subtopology(
                  "0",
                  List.of(AllGroups.INPUT),
                  List.of(),
                  List.of(),
                  List.of(new Topology.InternalTopic(AllGroups.CHANGELOG, 0, (short) 0, Map.of())),
                  List.of())));

  private final String processId;

  StreamsMember(OwningGroup group, String name, String processId) {
    super(group, name, Optional.empty());
    this.processId = processId;
  }

  @Override
  Future<Answer<Task>> send(Bus bus, MemberHeartbeat<Task> beat, boolean full) {
    var heartbeat =
        new StreamsHeartbeat(
            group.id,
            beat,
            profile(instanceId),
            full ? OptionalInt.of(group.rebalanceTimeoutMs()) : OptionalInt.empty(),
            Optional.of(TOPOLOGY).filter(topology -> beat.joins()),
            Optional.of(processId).filter(id -> full),
            Optional.empty(),
            Optional.empty(),
            TaskOffsets.NONE,
            false,
            0);
    return bus.request(GroupAddresses.STREAMS_HEARTBEAT, heartbeat)
        .map(
            result ->
                new Answer<>(result.memberEpoch(), result.heartbeatIntervalMs(), result.tasks()));
  }

  /** The threads of a process share one state directory, whatever role a task has. */
  @Override
  List<String> claims(Task task) {
    String state = "state of " + task.id() + " in " + processId;
    return isActive(task) ? List.of("task " + task.id(), state) : List.of(state);
  }

  @Override
  OptionalInt partition(Task task) {
    return isActive(task) ? OptionalInt.of(task.id().partition()) : OptionalInt.empty();
  }

  @Override
  Tally taken(Task task) {
    return isActive(task) ? Tally.ACTIVE_TASK_TAKEN : Tally.STANDBY_TASK_TAKEN;
  }

  private static boolean isActive(Task task) {
    return task.role() == Task.Role.ACTIVE;
  }
}
