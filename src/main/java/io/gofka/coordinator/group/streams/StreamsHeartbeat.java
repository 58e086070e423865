package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.streams.StreamsProfile.Endpoint;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A member of a streams group joins, stays or leaves. What is empty has not changed since its last
 * heartbeat.
 *
 * @param topology present when the member joins; it has passed {@code TopologyRules}
 * @param shutdown whether all instances of the application should stop
 * @param endpointEpoch of the endpoints that the member knows
 */
public record StreamsHeartbeat(
    String groupId,
    MemberHeartbeat<Task> beat,
    Profile.Client client,
    OptionalInt rebalanceTimeoutMs,
    Optional<Topology> topology,
    Optional<String> processId,
    Optional<Endpoint> endpoint,
    Optional<Map<String, String>> clientTags,
    TaskOffsets taskOffsets,
    boolean shutdown,
    int endpointEpoch) {

  /**
   * @param tasks empty if the member knows them
   * @param endpoints empty if the member knows them
   * @param missingTopics the internal topics that the handler has to create
   * @param descriptionRequired whether the member should send {@link UpdateDescription}
   */
  public record Result(
      int memberEpoch,
      int heartbeatIntervalMs,
      List<Status> statuses,
      Optional<Set<Task>> tasks,
      int endpointEpoch,
      Optional<List<EndpointPartitions>> endpoints,
      List<InternalTopic> missingTopics,
      int taskOffsetIntervalMs,
      long acceptableRecoveryLag,
      boolean descriptionRequired) {
    static Result left(int memberEpoch) {
      return new Result(
          memberEpoch,
          0,
          List.of(),
          Optional.empty(),
          0,
          Optional.empty(),
          List.of(),
          0,
          -1,
          false);
    }
  }

  /** The input partitions, by topic, of the tasks that run behind one endpoint. */
  public record EndpointPartitions(
      Endpoint endpoint, Map<String, List<Integer>> active, Map<String, List<Integer>> standby) {}

  /** The member's profile after this heartbeat. */
  StreamsProfile profile(Optional<StreamsProfile> known) {
    // A member that names no process counts as one of its own.
    StreamsProfile before =
        known
            .filter(profile -> !beat.joins())
            .orElseGet(
                () ->
                    new StreamsProfile(client, 0, 0, beat.memberId(), Optional.empty(), Map.of()));
    return new StreamsProfile(
        new Profile.Client(
            client.instanceId().or(() -> known.flatMap(was -> was.client().instanceId())),
            client.rackId().or(before.client()::rackId),
            client.clientId(),
            client.clientHost()),
        rebalanceTimeoutMs.orElse(before.rebalanceTimeoutMs()),
        topology.map(Topology::epoch).orElse(before.topologyEpoch()),
        processId.orElse(before.processId()),
        endpoint.or(before::endpoint),
        clientTags.orElse(before.clientTags()));
  }
}
