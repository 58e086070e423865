package io.gofka.metadata.election;

import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Chooses the replicas that may lead a partition, by their logs. The ISR in recovered metadata may
 * be outdated, so it proves nothing.
 *
 * <p>Usually every log is a prefix of the longest log, which then has all committed records. Logs
 * diverge if a leader has failed with records that it had not replicated. The later leader epoch
 * alone doesn't decide then: a still later leader may have committed the records of the earlier
 * epoch without writing any itself (Raft §5.4.2). These rules decide, in this order:
 *
 * <ol>
 *   <li>Only one branch has records of a later recovery.
 *   <li>A stored high watermark proves that one branch is committed.
 *   <li>Only one branch can have been on {@code min.insync.replicas} replicas.
 *   <li>The metadata has a later leader than both branches, and that leader has one of them.
 *   <li>The later leader epoch.
 * </ol>
 *
 * @param complete the brokers whose logs end like the chosen log
 * @param diverged the brokers with other records that may have been committed
 */
public record LogChoice(InspectedLog chosen, List<Integer> complete, List<Integer> diverged) {

  /**
   * @param state as in the recovered metadata
   * @param lostReplicas how many logs may be missing
   */
  public record Context(PartitionImage state, int minIsr, int lostReplicas) {}

  /**
   * @param logs by broker id; not empty
   */
  public static LogChoice of(SortedMap<Integer, InspectedLog> logs, Context context) {
    InspectedLog chosen =
        logs.values().stream()
            .filter(log -> logs.values().stream().noneMatch(other -> isBehind(log, other)))
            .reduce((one, other) -> preferred(one, other, logs, context))
            .orElseThrow();
    List<Integer> complete = new ArrayList<>();
    List<Integer> diverged = new ArrayList<>();
    logs.forEach(
        (brokerId, log) -> {
          if (log.isPrefixOf(chosen)) {
            if (log.endOffset() == chosen.endOffset()) {
              complete.add(brokerId);
            }
          } else if (isCommitted(log, chosen, logs)
              || !isCommitted(chosen, log, logs)
              || hasMissedRecovery(log, chosen)) {
            diverged.add(brokerId);
          }
        });
    return new LogChoice(chosen, complete, diverged);
  }

  /** Then both branches may be committed, each by another quorum. */
  private static boolean hasMissedRecovery(InspectedLog log, InspectedLog chosen) {
    return chosen.lastEpoch() - log.lastEpoch() >= PartitionImage.RECOVERY_EPOCH_GAP;
  }

  private static boolean isBehind(InspectedLog log, InspectedLog other) {
    return log.endOffset() < other.endOffset() && log.isPrefixOf(other);
  }

  private static InspectedLog preferred(
      InspectedLog one, InspectedLog other, Map<Integer, InspectedLog> logs, Context context) {
    if (one.isPrefixOf(other)) {
      return one;
    }
    int order = Boolean.compare(hasMissedRecovery(other, one), hasMissedRecovery(one, other));
    if (order == 0) {
      order = Boolean.compare(isCommitted(one, other, logs), isCommitted(other, one, logs));
    }
    if (order == 0) {
      order =
          Boolean.compare(
              mayBeCommitted(one, other, logs, context), mayBeCommitted(other, one, logs, context));
    }
    InspectedLog leader = logs.get(context.state().leader());
    if (order == 0
        && leader != null
        && context.state().leaderEpoch() > Math.max(one.lastEpoch(), other.lastEpoch())) {
      order = Boolean.compare(isOnBranch(leader, one, other), isOnBranch(leader, other, one));
    }
    if (order == 0) {
      order = Integer.compare(one.lastEpoch(), other.lastEpoch());
    }
    return order >= 0 ? one : other;
  }

  /** Whether a log has the first record of {@code branch} that {@code rival} lacks. */
  private static boolean isOnBranch(InspectedLog log, InspectedLog branch, InspectedLog rival) {
    return log.commonEndOffset(branch) > branch.commonEndOffset(rival);
  }

  private static boolean isCommitted(
      InspectedLog branch, InspectedLog rival, Map<Integer, InspectedLog> logs) {
    long fork = branch.commonEndOffset(rival);
    return logs.values().stream()
        .anyMatch(log -> isOnBranch(log, branch, rival) && log.highWatermark() > fork);
  }

  private static boolean mayBeCommitted(
      InspectedLog branch, InspectedLog rival, Map<Integer, InspectedLog> logs, Context context) {
    long copies = logs.values().stream().filter(log -> isOnBranch(log, branch, rival)).count();
    return copies + context.lostReplicas() >= context.minIsr();
  }
}
