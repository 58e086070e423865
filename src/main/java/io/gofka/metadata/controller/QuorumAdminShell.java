package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.decision.TopicNames;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.Voter;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AddRaftVoterResponse;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.gofka.protocol.message.DescribeQuorumResponse.TopicData;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.RemoveRaftVoterResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Executes the commands about the quorum, which concern the Raft log and not the image. */
final class QuorumAdminShell {
  /** Offset and times of a replica that has not answered the leader yet. */
  private static final long UNKNOWN = -1;

  private final ReplicatedLog log;

  QuorumAdminShell(ReplicatedLog log) {
    this.log = log;
  }

  /**
   * @param brokers that follow the metadata
   * @param timestampMs wall clock at {@code nowMs}, to convert the log's monotonic times
   */
  DescribeQuorumResponse describe(
      ClusterImage image, List<BrokerLiveness.Follower> brokers, long nowMs, long timestampMs) {
    Moment moment = new Moment(nowMs, timestampMs);
    QuorumState state = log.state();
    Map<ReplicaKey, QuorumState.Replica> known =
        state.replicas().stream()
            .collect(Collectors.toMap(QuorumState.Replica::key, Function.identity()));
    List<Replica> voters = new ArrayList<>();
    Set<ReplicaKey> voting = new HashSet<>();
    for (Voter voter : state.voters().voters().values()) {
      Optional<QuorumState.Replica> replica =
          known.values().stream()
              .filter(one -> one.voter() && one.key().nodeId().equals(voter.nodeId()))
              .findFirst();
      replica.ifPresent(one -> voting.add(one.key()));
      voters.add(
          describe(
              image,
              voter.nodeId(),
              voter.directoryId().or(() -> replica.map(one -> one.key().directoryId())),
              replica,
              moment));
    }
    List<Replica> observers = new ArrayList<>();
    for (QuorumState.Replica replica : state.replicas()) {
      if (!voting.contains(replica.key())) {
        observers.add(
            describe(
                image,
                replica.key().nodeId(),
                Optional.of(replica.key().directoryId()),
                Optional.of(replica),
                moment));
      }
    }
    for (BrokerLiveness.Follower broker : brokers) {
      if (!isController(broker, image, state)) {
        observers.add(describe(broker, moment));
      }
    }
    Comparator<Replica> order = Comparator.comparingInt(Replica::id).thenComparing(Replica::nodeId);
    voters.sort(order);
    observers.sort(order);
    PartitionData partition =
        new PartitionData()
            .errorMessage("")
            .leaderId(image.numericId(state.leaderNodeId()).orElse(-1))
            .leaderEpoch((int) Math.min(state.term(), Integer.MAX_VALUE))
            .highWatermark(state.highWatermark())
            .currentVoters(voters.stream().map(Replica::state).toList())
            .observers(observers.stream().map(Replica::state).toList());
    DescribeQuorumResponse response = new DescribeQuorumResponse().errorMessage("");
    response
        .topics()
        .add(new TopicData().topicName(TopicNames.CLUSTER_METADATA).partitions(List.of(partition)));
    response.unknownTaggedFields(List.of(NodeNames.field(names(image, voters, observers))));
    return response;
  }

  private static Map<Integer, String> names(
      ClusterImage image, List<Replica> voters, List<Replica> observers) {
    Map<Integer, String> names = new HashMap<>();
    image.brokers().forEach((id, broker) -> names.put(id, broker.nodeId()));
    observers.forEach(observer -> names.put(observer.id(), observer.nodeId()));
    voters.forEach(voter -> names.put(voter.id(), voter.nodeId()));
    return names;
  }

  /**
   * A node that follows the metadata log.
   *
   * @param id numeric id, -1 while it has none
   */
  private record Replica(int id, String nodeId, ReplicaState state) {
    /**
     * @param directoryId of its metadata directory; all zeros as long as the leader doesn't know
     *     it, and for a broker, which has none
     * @param logEndOffset -1 when the leader has not heard of it yet, as the timestamps
     * @param lastFetchTimestampMs wall clock of the leader when it last heard of the replica; for
     *     the leader itself, now
     * @param lastCaughtUpTimestampMs wall clock of the leader when the replica last had all that
     *     the leader had; for the leader itself, now
     */
    Replica(
        int id,
        String nodeId,
        UUID directoryId,
        long logEndOffset,
        long lastFetchTimestampMs,
        long lastCaughtUpTimestampMs) {
      this(
          id,
          nodeId,
          new ReplicaState()
              .replicaId(id)
              .replicaDirectoryId(directoryId)
              .logEndOffset(logEndOffset)
              .lastFetchTimestamp(lastFetchTimestampMs)
              .lastCaughtUpTimestamp(lastCaughtUpTimestampMs));
    }
  }

  /** A node with both roles is listed once, as controller. */
  private static boolean isController(
      BrokerLiveness.Follower broker, ClusterImage image, QuorumState state) {
    UUID process = image.brokers().get(broker.brokerId()).incarnationId();
    ControllerImage controller = image.controllers().get(broker.brokerId());
    return (controller != null && controller.incarnationId().equals(process))
        || state.replicas().stream().anyMatch(one -> one.key().nodeId().equals(broker.nodeId()));
  }

  /** A broker keeps the metadata in memory, so it has no directory id. */
  private static Replica describe(BrokerLiveness.Follower broker, Moment moment) {
    return new Replica(
        broker.brokerId(),
        broker.nodeId(),
        Uuids.ZERO,
        broker.metadataOffset() + 1,
        moment.timestampOf(Optional.of(broker.lastHeardMs())),
        broker.lastCaughtUpMs() == BrokerLiveness.NEVER
            ? UNKNOWN
            : moment.timestampOf(Optional.of(broker.lastCaughtUpMs())));
  }

  private static Replica describe(
      ClusterImage image,
      String nodeId,
      Optional<UUID> directoryId,
      Optional<QuorumState.Replica> replica,
      Moment moment) {
    boolean heard = replica.filter(one -> one.lastFetchMs() != QuorumState.NEVER_MS).isPresent();
    return new Replica(
        image.numericId(nodeId).orElse(-1),
        nodeId,
        directoryId.orElse(Uuids.ZERO),
        heard ? replica.get().logEndIndex() : UNKNOWN,
        moment.timestampOf(replica.map(QuorumState.Replica::lastFetchMs)),
        moment.timestampOf(replica.map(QuorumState.Replica::lastCaughtUpMs)));
  }

  /** Both clocks at the same moment, to convert monotonic times to wall-clock times. */
  private record Moment(long nowMs, long timestampMs) {
    long timestampOf(Optional<Long> eventMs) {
      return eventMs
          .filter(ms -> ms != QuorumState.NEVER_MS)
          .map(ms -> Math.max(0, nowMs - ms))
          .map(agoMs -> timestampMs - agoMs)
          .orElse(UNKNOWN);
    }
  }

  Future<AddRaftVoterResponse> add(ClusterImage image, AddRaftVoterRequest request) {
    checkCluster(image, request.clusterId());
    ReplicaKey replica =
        log.state().replicas().stream()
            .map(QuorumState.Replica::key)
            .filter(key -> key.directoryId().equals(request.voterDirectoryId()))
            .filter(key -> isId(image, key.nodeId(), request.voterId()))
            .findFirst()
            .orElseThrow(() -> unknownReplica(image, request));
    return Future.fromCompletionStage(
            request.ackWhenCommitted() ? log.addVoter(replica) : log.beginAddingVoter(replica))
        .map(done -> new AddRaftVoterResponse().errorMessage(null));
  }

  private ApiException unknownReplica(ClusterImage image, AddRaftVoterRequest request) {
    String missing =
        "no controller %s with the directory %s follows the metadata log"
            .formatted(request.voterId(), Uuids.toBase64(request.voterDirectoryId()));
    boolean isVoter =
        log.state().voters().voters().keySet().stream()
            .anyMatch(nodeId -> isId(image, nodeId, request.voterId()));
    return isVoter && !request.voterDirectoryId().equals(Uuids.ZERO)
        ? new ApiException(
            ErrorCode.DUPLICATE_VOTER,
            "the id is already part of the set of voters, and " + missing)
        : new ApiException(ErrorCode.INVALID_REQUEST, missing);
  }

  Future<RemoveRaftVoterResponse> remove(ClusterImage image, RemoveRaftVoterRequest request) {
    checkCluster(image, request.clusterId());
    Voter voter =
        log.state().voters().voters().values().stream()
            .filter(one -> isId(image, one.nodeId(), request.voterId()))
            .filter(one -> one.directoryId().map(request.voterDirectoryId()::equals).orElse(true))
            .findFirst()
            .orElseThrow(
                () ->
                    new ApiException(
                        request.voterId() < 0 || request.voterDirectoryId().equals(Uuids.ZERO)
                            ? ErrorCode.INVALID_REQUEST
                            : ErrorCode.VOTER_NOT_FOUND,
                        String.format(
                            Locale.ROOT,
                            "no controller %d with the directory %s has a vote",
                            request.voterId(),
                            Uuids.toBase64(request.voterDirectoryId()))));
    if (Flag.ONLY_IF_SAFE.isIn(request.unknownTaggedFields())) {
      RunningVoters.requireMajorityWithout(voter.nodeId(), log.state(), log.nowMs());
    }
    return Future.fromCompletionStage(
            log.removeVoter(voter.nodeId(), Optional.of(request.voterDirectoryId())))
        .map(done -> new RemoveRaftVoterResponse().errorMessage(null));
  }

  private static boolean isId(ClusterImage image, String nodeId, int numericId) {
    return image.numericId(nodeId).orElse(-1) == numericId;
  }

  /**
   * @param clusterId the cluster id in the request; may be null
   */
  private static void checkCluster(ClusterImage image, String clusterId) {
    if (clusterId != null && !clusterId.equals(image.clusterId())) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_CLUSTER_ID,
          "this is the cluster %s, not %s".formatted(image.clusterId(), clusterId));
    }
  }
}
