package io.gofka.metadata.election;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.WaitReason;
import io.gofka.metadata.image.PartitionImage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The election of one partition whose ISR and ELR have no active replica. Pure. The package's
 * description defines <em>listed</em> and <em>intact</em>.
 *
 * <p><b>Who wins.</b> The best listed log has the latest last epoch, and then the highest end
 * offset. An unlisted log wins only if it continues the best listed log. Having led last proves
 * nothing. No CRC protects a batch's epoch, so a last epoch that contradicts committed records
 * doesn't count.
 *
 * <p><b>When.</b> A silent or unreadable replica never counts as empty. After the running replicas
 * have reported, one of these conditions must hold:
 *
 * <ul>
 *   <li>An intact replica and a second replica have reported. The second log is needed because a
 *       disk's snapshot from the broker's last run looks intact too. With min.insync.replicas=1,
 *       the second log is awaited only briefly.
 *   <li>All listed replicas have reported. Each unlisted replica has reported too, or its broker
 *       has stopped cleanly with a log end that the winner {@linkplain InspectedLog#covers covers}.
 *   <li>All listed replicas have reported, and the partition has waited long. The winner can then
 *       lack only records that no listed replica had synced.
 * </ul>
 *
 * <p>No condition proves that the winner has all committed records: all reported logs may be
 * snapshots. So every such election sets the {@linkplain PartitionImage#uncleanLeaderEpoch unclean
 * leader epoch}, and the other replicas set aside what the winner lacks.
 */
public final class LogElection {
  /** The result of an election. */
  public sealed interface Outcome {}

  /**
   * @param startsOver whether the other replicas leave both lists, because their logs may differ
   *     from the leader's
   * @param isComplete whether the leader has all records of an intact replica. It then lacks no
   *     committed record, unless that replica has started from a snapshot.
   */
  public record Elected(int leader, boolean startsOver, boolean isComplete) implements Outcome {}

  /**
   * @param awaited the brokers whose reports are missing, or whose logs contradict the best log
   */
  public record Waiting(WaitReason reason, List<Integer> awaited) implements Outcome {}

  /** How long the partition has waited. */
  public enum Waited {
    NOT_YET,
    BRIEFLY,
    LONG
  }

  private final PartitionImage state;
  private final int minIsr;
  private final boolean tiered;
  private final IntPredicate registered;
  private final SortedMap<Integer, ReportedLog> reports;
  private final IntFunction<Optional<OffsetAndEpoch>> endAtStop;
  private final Set<Integer> givenUp;
  private final NavigableMap<Integer, InspectedLog> candidates = new TreeMap<>();

  /**
   * @param reports of active brokers
   * @param endAtStop where a broker's log ended, if that broker has stopped cleanly and not started
   *     since
   * @param givenUp the brokers that an operator goes on without
   */
  public LogElection(
      PartitionImage state,
      int minIsr,
      boolean tiered,
      IntPredicate registered,
      SortedMap<Integer, ReportedLog> reports,
      IntFunction<Optional<OffsetAndEpoch>> endAtStop,
      Set<Integer> givenUp) {
    this.state = state;
    this.minIsr = Math.min(minIsr, state.replicationFactor());
    this.tiered = tiered;
    this.registered = registered;
    this.endAtStop = endAtStop;
    this.givenUp = givenUp;
    this.reports = new TreeMap<>(reports);
    this.reports.keySet().removeAll(givenUp);
    boolean anyContinues =
        this.reports.values().stream().anyMatch(each -> each.readable() && each.continuesBucket());
    this.reports.forEach(
        (id, report) -> {
          if (report.readable() && (report.continuesBucket() || !anyContinues)) {
            candidates.put(id, report.log());
          }
        });
    List<InspectedLog> listed = listedLogs();
    candidates.replaceAll(
        (id, log) ->
            listed.stream().anyMatch(other -> hasFlippedLastEpoch(log, other))
                ? log.withoutLastEpoch()
                : log);
  }

  private List<InspectedLog> listedLogs() {
    return candidates.keySet().stream().filter(state::hadAllRecords).map(candidates::get).toList();
  }

  /**
   * Whether a bit of the log's last epoch has flipped: the longer log has committed the same
   * offsets in an earlier epoch, and the two epochs differ in one bit. Without an unclean election
   * or a recovery, no later leader writes at committed offsets.
   */
  private boolean hasFlippedLastEpoch(InspectedLog log, InspectedLog longer) {
    int epoch = log.lastEpoch();
    int committed = longer.epochAt(log.endOffset() - 1);
    return Math.max(0, state.uncleanLeaderEpoch()) <= committed
        && longer.lastEpoch() < epoch
        && epoch - committed < PartitionImage.RECOVERY_EPOCH_GAP
        && Integer.bitCount(epoch ^ committed) == 1
        && log.endOffset() < longer.endOffset()
        && log.endOffset() <= longer.highWatermark()
        && log.withoutLastEpoch().isPrefixOf(longer);
  }

  /**
   * @param running whether a broker is about to report
   * @param allowsUnclean whether the best reported log wins in place of a wait
   */
  public Outcome decide(IntPredicate running, Waited waited, boolean allowsUnclean) {
    List<Integer> due = replicas(id -> running.test(id) && !reports.containsKey(id));
    if (!due.isEmpty() && (waited == Waited.NOT_YET || candidates.isEmpty())) {
      return new Waiting(WaitReason.REPORTS_DUE, due);
    }
    if (candidates.isEmpty()) {
      return new Waiting(WaitReason.NO_LOG, replicas(id -> true));
    }
    LogChoice choice = choose(continuations());
    List<Integer> rivals = rivalsOf(choice);
    if (!rivals.isEmpty()) {
      LogChoice best = choose(candidates);
      List<Integer> others =
          replicas(
              id -> candidates.containsKey(id) && !candidates.get(id).isPrefixOf(best.chosen()));
      // If all logs seem to be prefixes of a rival, the rival has deleted the differing records.
      if (!others.isEmpty()) {
        choice = best;
        rivals = others;
      }
    }
    Outcome outcome =
        rivals.isEmpty() ? electIfSafe(choice, waited) : new Waiting(WaitReason.DIVERGED, rivals);
    return allowsUnclean && outcome instanceof Waiting ? elect(choice, true) : outcome;
  }

  private Outcome electIfSafe(LogChoice choice, Waited waited) {
    List<Integer> missing = replicas(id -> isMissing(id, choice.chosen()));
    List<Integer> missingListed = missing.stream().filter(state::hadAllRecords).toList();
    boolean hasListed = candidates.keySet().stream().anyMatch(state::hadAllRecords);
    boolean isOrdered = state.replicas().stream().anyMatch(givenUp::contains);
    // An empty log may be on a new disk, so it confirms no other log.
    boolean hasSecondLog =
        reports.values().stream()
                .filter(
                    each ->
                        each.readable()
                            && (each.log().endOffset() > 0 || choice.chosen().endOffset() == 0))
                .count()
            > 1;
    boolean hasWholeLog = !wholeLogs(choice).isEmpty();
    if (hasWholeLog && (hasSecondLog || minIsr == 1)) {
      return hasSecondLog || missingListed.isEmpty() || waited != Waited.NOT_YET
          ? elect(choice, isOrdered)
          : new Waiting(WaitReason.CRASH, missingListed);
    }
    if (missing.isEmpty()) {
      return elect(choice, isOrdered || !hasListed);
    }
    if (!hasListed || !missingListed.isEmpty()) {
      return new Waiting(WaitReason.LAST_COPY, hasListed ? missingListed : missing);
    }
    return isOrdered || waited == Waited.LONG
        ? elect(choice, isOrdered)
        : new Waiting(WaitReason.CRASH, missing);
  }

  /** An intact log that ends before the winner's high watermark is a snapshot. */
  private List<InspectedLog> wholeLogs(LogChoice choice) {
    return state.intactReplicas().stream()
        .filter(candidates::containsKey)
        .map(candidates::get)
        .filter(log -> log.endOffset() >= choice.chosen().highWatermark())
        .toList();
  }

  private Elected elect(LogChoice choice, boolean startsOver) {
    boolean isComplete =
        !startsOver && wholeLogs(choice).stream().anyMatch(log -> log.isPrefixOf(choice.chosen()));
    return new Elected(leaderOf(choice), startsOver, isComplete);
  }

  private boolean isMissing(int id, InspectedLog chosen) {
    ReportedLog report = reports.get(id);
    if (report != null) {
      return report.mayHideRecords(chosen);
    }
    return state.hadAllRecords(id)
        || (registered.test(id) && endAtStop.apply(id).filter(chosen::covers).isEmpty());
  }

  private boolean hasIntactLog() {
    return state.intactReplicas().stream().anyMatch(candidates::containsKey);
  }

  /** The best listed log with the logs that continue it; all logs if none is listed. */
  private SortedMap<Integer, InspectedLog> continuations() {
    SortedMap<Integer, InspectedLog> logs = new TreeMap<>(candidates);
    listedLogs().stream()
        .max(
            Comparator.comparingInt(InspectedLog::lastEpoch)
                .thenComparingLong(InspectedLog::endOffset))
        .ifPresent(
            best -> {
              logs.values().removeIf(log -> !best.isPrefixOf(log));
              // A log that starts after the best log's end seems to continue it, even from another
              // branch.
              logs.keySet()
                  .removeIf(
                      id ->
                          !state.hadAllRecords(id) && mayBeAnotherBranch(candidates.get(id), best));
            });
    return logs;
  }

  private boolean mayBeAnotherBranch(InspectedLog log, InspectedLog best) {
    if (best.lastEpoch() >= 0) {
      return log.lastEpoch() < best.lastEpoch();
    }
    boolean hasMissedDeletion = log.highWatermark() < best.endOffset();
    boolean mayBeGivenUp = best.endOffset() > 0 && log.lastEpoch() < state.uncleanLeaderEpoch();
    // Without an intact log, a power failure may have emptied the best log. The other log then
    // continues it, unless that would bring deleted offsets back.
    return hasMissedDeletion
        || (mayBeGivenUp && (hasIntactLog() || log.startOffset() < best.startOffset()));
  }

  /** Whether only the other log has records from after the last unclean election. */
  private boolean isAbandoned(InspectedLog log, InspectedLog other) {
    return log.lastEpoch() < state.uncleanLeaderEpoch()
        && state.uncleanLeaderEpoch() <= other.lastEpoch();
  }

  private LogChoice choose(SortedMap<Integer, InspectedLog> logs) {
    // Any replica may have lost a branch, so the number of a branch's copies proves nothing.
    return LogChoice.of(logs, new LogChoice.Context(state, minIsr, state.replicas().size()));
  }

  /** The brokers whose logs may have committed records that differ from the chosen log's. */
  private List<Integer> rivalsOf(LogChoice choice) {
    return replicas(id -> candidates.containsKey(id) && contradicts(id, choice));
  }

  private boolean contradicts(int id, LogChoice choice) {
    InspectedLog log = candidates.get(id);
    InspectedLog chosen = choice.chosen();
    long fork = log.commonEndOffset(chosen);
    // An unclean election has given this log's branch up, or compaction has removed this log's last
    // epoch from the chosen log.
    boolean isSuperseded =
        isAbandoned(log, chosen)
            || (log.lastEpoch() < chosen.lastEpoch() && chosen.highWatermark() > fork);
    boolean mayContinueEmptyLog = chosen.lastEpoch() < 0 && log.endOffset() > chosen.endOffset();
    boolean mayBeCommitted =
        log.highWatermark() > fork
            || ((choice.diverged().contains(id) || mayContinueEmptyLog) && !hasIntactLog());
    return mayBeCommitted && !isSuperseded;
  }

  /**
   * Among equal logs, a tiered log with an earlier start may have the last copy of lost objects.
   */
  private int leaderOf(LogChoice choice) {
    return Collections.min(
        replicas(choice.complete()::contains),
        Comparator.comparingLong((Integer id) -> tiered ? candidates.get(id).startOffset() : 0)
            .thenComparing(id -> !state.intactReplicas().contains(id))
            .thenComparing(id -> !state.hadAllRecords(id)));
  }

  /** In the order of the assignment. */
  private List<Integer> replicas(IntPredicate wanted) {
    return state.replicas().stream()
        .filter(id -> !givenUp.contains(id) && wanted.test(id))
        .toList();
  }
}
