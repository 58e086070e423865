package io.gofka.tools.election;

import io.gofka.common.TopicPartition;
import io.gofka.common.WaitReason;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessPartition;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessReplica;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The controller's decision about a partition without a leader.
 *
 * @param leader negative if the partition waits
 * @param reason why it waits; also empty for a reason of a later release
 * @param awaited the brokers whose logs are missing, or contradict the best log; sorted
 */
public record Election(
    TopicPartition partition,
    int leader,
    Optional<WaitReason> reason,
    List<Integer> awaited,
    List<Replica> replicas) {
  /** What the controller knows of a replica's log. Programs read these names in JSON. */
  public enum LogState {
    NOT_REPORTED,
    UNREADABLE,
    READABLE
  }

  /**
   * @param wasInSync whether the replica has received all committed records
   * @param endOffset negative if it is unknown
   * @param lastEpoch the leader epoch of the last record; negative for none
   */
  public record Replica(
      int brokerId, boolean wasInSync, LogState log, long endOffset, int lastEpoch) {}

  static Election of(LeaderlessPartition answer) {
    return new Election(
        new TopicPartition(answer.topic(), answer.partition()),
        answer.leader(),
        WaitReason.of(answer.reason()),
        answer.awaitedBrokers().stream().sorted().toList(),
        answer.replicas().stream().map(Election::replica).toList());
  }

  private static Replica replica(LeaderlessReplica answer) {
    LogState reported = answer.readable() ? LogState.READABLE : LogState.UNREADABLE;
    return new Replica(
        answer.brokerId(),
        answer.hadAllRecords(),
        answer.reported() ? reported : LogState.NOT_REPORTED,
        answer.endOffset(),
        answer.lastEpoch());
  }

  public boolean waits() {
    return leader < 0;
  }

  public boolean hasReplicaOn(Collection<Integer> brokers) {
    return replicas.stream().anyMatch(it -> brokers.contains(it.brokerId()));
  }

  /** Whether any of the brokers can read its log, or runs and may still report it. */
  public boolean hasAvailableLogOn(Collection<Integer> brokers, Collection<Integer> running) {
    return !brokersWith(LogState.READABLE, brokers).isEmpty()
        || brokersWith(LogState.NOT_REPORTED, brokers).stream().anyMatch(running::contains);
  }

  /** The brokers among these whose logs are in this state; sorted. */
  public List<Integer> brokersWith(LogState log, Collection<Integer> among) {
    return replicas.stream()
        .filter(it -> it.log() == log)
        .map(Replica::brokerId)
        .filter(among::contains)
        .sorted()
        .toList();
  }
}
