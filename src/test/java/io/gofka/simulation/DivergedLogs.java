package io.gofka.simulation;

import io.gofka.common.WaitReason;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsRequest.ElectByLogsTopic;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessPartition;
import java.util.List;
import java.util.Set;

/**
 * If all replicas that were in sync may have lost writes, and the logs contradict each other, an
 * election waits for the operator. In a healed cluster, the operator runs the doctor's command. The
 * workload's invariants judge the elected log.
 */
final class DivergedLogs {
  /** An election that needs no operator is usually over within this time. */
  private static final int ELECTION_TIMEOUTS_BETWEEN_LOOKS = 5;

  private final ReplicationWorkload workload;
  private boolean hadBlackout;

  DivergedLogs(ReplicationWorkload workload) {
    this.workload = workload;
  }

  /** All brokers have lost their power at once. */
  void onBlackout() {
    hadBlackout = true;
  }

  void watch() {
    Cluster cluster = workload.cluster();
    cluster
        .world()
        .after(
            ELECTION_TIMEOUTS_BETWEEN_LOOKS * cluster.mix().electionTimeoutMicros(),
            () -> {
              workload.topics().forEach(this::look);
              watch();
            });
  }

  private void look(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      if (waitsWithoutWholeReplica(topic.partitions().get(i))) {
        var admin = new DataAdmin(workload.dataClients(), Set.of());
        admin
            .command(Commands.ELECT_BY_LOGS, election(topic.name(), i).validateOnly(true))
            .onSuccess(
                answer -> answer.reply().partitions().forEach(waiting -> choose(admin, waiting)));
      }
    }
  }

  private boolean waitsWithoutWholeReplica(PartitionImage state) {
    // With fsync, replicas stay intact in a blackout, and must need no operator.
    boolean hasLostWritesInBlackout = hadBlackout && state.intactReplicas().isEmpty();
    boolean areListedLossy =
        state.replicas().stream().anyMatch(this::isLossy)
            && state.replicas().stream().filter(state::hadAllRecords).allMatch(this::isLossy);
    return !state.hasLeader() && (hasLostWritesInBlackout || areListedLossy);
  }

  private boolean isLossy(int brokerId) {
    return workload.broker(brokerId).filter(workload::isLossy).isPresent();
  }

  private static void choose(DataAdmin admin, LeaderlessPartition waiting) {
    if (waiting.reason() == WaitReason.DIVERGED.code()) {
      admin.command(
          Commands.ELECT_BY_LOGS,
          election(waiting.topic(), waiting.partition()).withoutBrokers(waiting.awaitedBrokers()));
    }
  }

  private static ElectByLogsRequest election(String topic, int partition) {
    return new ElectByLogsRequest()
        .topics(List.of(new ElectByLogsTopic().name(topic).partitions(List.of(partition))));
  }
}
