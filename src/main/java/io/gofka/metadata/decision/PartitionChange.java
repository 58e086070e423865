package io.gofka.metadata.decision;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.election.LogElection.Elected;
import io.gofka.metadata.election.ReportedLog;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.UncleanElection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Determines the next state of one partition: the caller first sets the requested changes, then
 * {@link #result} applies the rules. Pure; one object per change, used by one thread.
 *
 * <p>The rules, in the order in which they are applied:
 *
 * <ol>
 *   <li>Brokers that are fenced, in controlled shutdown or not registered are removed from the ISR
 *       (KIP-841).
 *   <li>A reassignment is completed when all added replicas are in sync: the removing replicas are
 *       dropped (KIP-455), and the leader epoch increases, so that they stop following. An in-sync
 *       replica is dropped only if enough others are in sync; otherwise the partition would no
 *       longer accept writes.
 *   <li>A replica that leaves the ISR while that is smaller than min.insync.replicas becomes an
 *       eligible leader replica (ELR): nothing is committed without it, so it has all committed
 *       records. When the ISR is large enough again, the ELR is cleared (KIP-966).
 *   <li>Without ELR, the ISR never becomes empty: the last replicas stay in it, even if they can't
 *       be leader for now. The exception is a replica that may have lost records.
 *   <li>A leader keeps the leadership while it is in sync. Otherwise, the first in-sync replica in
 *       the order of the assignment is elected; if there is none, the first active one in the ELR,
 *       which then is the only one in the ISR. If that satisfies min.insync.replicas, the ELR is
 *       cleared.
 *   <li>A replica that has restarted uncleanly moves from the ISR or ELR to the last known ELR,
 *       which is cleared together with the ELR. If only such replicas run, {@link LogElections}
 *       compares their logs, and the winner is marked as recovering.
 *   <li>No logs are compared for a single replica, after a disaster recovery, and while a node's
 *       release can't report them. When ISR and ELR are empty then, the last known ELR has the last
 *       leader or the recovery's choice, which is elected. If the topic allows unclean elections,
 *       any replica is.
 *   <li>Each election outside the ISR and ELR counts as unclean. It loses no record below the high
 *       watermark of a listed replica whose log the winner has, and no record of a log whose last
 *       record the winner has.
 *   <li>The leader epoch increases when the leader changes, also to none. As in Kafka since 3.6, it
 *       stays the same when the ISR shrinks. The partition epoch increases with every change.
 * </ol>
 */
final class PartitionChange {
  /** The requested type of leader election. */
  enum Election {
    /** The current leader, or the first replica that may be elected. */
    ANY,
    /** The first of the replicas, if it may be elected. */
    PREFERRED,
    /** If necessary, any replica, even if records are lost. */
    UNCLEAN
  }

  /** A partition remembers so many unclean elections; older elections are merged. */
  static final int MAX_UNCLEAN_ELECTIONS = 4;

  /** An election remembers the ends of so many of its winner's latest leader epochs. */
  private static final int MAX_EPOCH_ENDS = 4;

  private final PartitionImage before;
  private final ElectionRules rules;
  private final boolean byLogs;
  private List<Integer> replicas;
  private List<Integer> isr;
  private List<Integer> adding;
  private List<Integer> removing;
  private List<Integer> elr;
  private List<Integer> lastKnownElr;
  private LeaderRecoveryState recovery;
  private Election election = Election.ANY;
  private IntPredicate uncleanlyRestarted = id -> false;
  private IntPredicate withoutLog = id -> false;
  private IntPredicate unusable = id -> false;
  private IntPredicate doubtful = id -> false;
  private Optional<Elected> winner = Optional.empty();
  private boolean endsLeaderEpoch;
  private boolean startsOver;
  private int uncleanLeaderEpoch;
  private List<UncleanElection> uncleanElections;
  private long winnersSafeEndOffset;
  private List<OffsetAndEpoch> winnersEpochEnds = List.of();

  PartitionChange(PartitionImage before, ElectionRules rules) {
    this.before = before;
    this.rules = rules;
    this.byLogs = rules.byLogs() && before.replicas().size() > 1 && !before.awaitsRecoveredLeader();
    this.replicas = before.replicas();
    this.isr = before.isr();
    this.adding = before.addingReplicas();
    this.removing = before.removingReplicas();
    this.recovery = before.leaderRecoveryState();
    this.elr = before.elr();
    this.lastKnownElr = before.lastKnownElr();
    this.uncleanLeaderEpoch = before.uncleanLeaderEpoch();
    this.uncleanElections = before.uncleanElections();
  }

  /**
   * A broker may have lost the end of its log, so it is removed from ISR and ELR. Without ELR and
   * elections by logs, the state stays as it is.
   */
  PartitionChange withUncleanRestart(int brokerId) {
    if (rules.elr() || byLogs) {
      uncleanlyRestarted = id -> id == brokerId;
      isr = without(isr, uncleanlyRestarted);
    }
    return this;
  }

  /**
   * A broker has lost its log, so it leaves the ISR and the last known ELR, also as their last
   * replica.
   */
  PartitionChange withLostLog(int brokerId) {
    withoutLog = id -> id == brokerId;
    isr = without(isr, withoutLog);
    lastKnownElr = without(lastKnownElr, withoutLog);
    return withUncleanRestart(brokerId);
  }

  /** A broker can't read its log, or may have lost an unsynced end: the replica isn't intact. */
  PartitionChange withDoubtfulLog(int brokerId) {
    doubtful = id -> id == brokerId;
    return byLogs ? withUncleanRestart(brokerId) : this;
  }

  /** This replica leads if no replica of the ISR or ELR can. */
  PartitionChange withWinner(Elected elected) {
    winner = Optional.of(elected);
    return this;
  }

  /**
   * The same with the reported logs, which show the records that the election can't lose.
   *
   * @param reports by broker id; with the winner's report
   */
  PartitionChange withWinner(Elected elected, Map<Integer, ReportedLog> reports) {
    InspectedLog chosen = reports.get(elected.leader()).log();
    reports.forEach(
        (id, report) -> {
          InspectedLog log = report.log();
          if (report.readable() && before.hadAllRecords(id) && log.isPrefixOf(chosen)) {
            // An earlier election may have replaced records that this log takes for committed.
            long safe = Math.min(log.highWatermark(), before.safeEndOffsetSince(log.lastEpoch()));
            winnersSafeEndOffset = Math.max(winnersSafeEndOffset, safe);
          }
        });
    List<OffsetAndEpoch> ends = chosen.epochEndsAbove(winnersSafeEndOffset);
    winnersEpochEnds = ends.subList(Math.max(0, ends.size() - MAX_EPOCH_ENDS), ends.size());
    return withWinner(elected);
  }

  /** A broker can't use its replica now: it is removed from the ISR and as leader. */
  PartitionChange withUnusable(int brokerId) {
    unusable = id -> id == brokerId;
    isr = without(isr, unusable);
    return this;
  }

  /** The leader epoch increases even if the leader stays. */
  PartitionChange withNewLeaderEpoch() {
    endsLeaderEpoch = true;
    return this;
  }

  PartitionChange withIsr(List<Integer> inSync, LeaderRecoveryState recoveryState) {
    isr = inSync;
    recovery = recoveryState;
    return this;
  }

  PartitionChange withReplicas(List<Integer> all, List<Integer> added, List<Integer> removed) {
    replicas = all;
    adding = added;
    removing = removed;
    isr = without(isr, id -> !all.contains(id));
    return this;
  }

  PartitionChange with(Election wanted) {
    election = wanted;
    return this;
  }

  /**
   * A quick check whether a partition needs no change. That is true for most partitions after a
   * change of a broker.
   */
  static boolean isInOrder(PartitionImage state, ElectionRules rules) {
    if (!state.hasLeader()
        || !state.elr().isEmpty()
        || !state.lastKnownElr().isEmpty()
        || state.isReassigning()) {
      return false;
    }
    for (int id : state.isr()) {
      if (!rules.active().test(id)) {
        return false;
      }
    }
    return true; // The leader is one of them.
  }

  /** The new state; empty when nothing changes. */
  Optional<PartitionImage> result() {
    isr = without(isr, id -> !rules.active().test(id));
    maybeCompleteReassignment();
    if (isr.isEmpty() && !rules.elr()) {
      List<Integer> stay = without(before.isr(), id -> !replicas.contains(id));
      isr = without(stay.isEmpty() ? before.isr() : stay, withoutLog.or(uncleanlyRestarted));
    }
    updateElr();
    int leader = elect();
    boolean replicaGone = !replicas.containsAll(before.replicas());
    boolean newEpoch = leader != before.leader() || replicaGone || endsLeaderEpoch;
    if (byLogs) {
      updateLastKnownElr(leader != PartitionImage.NO_LEADER);
    } else if (isr.isEmpty() && before.hasLeader()) {
      lastKnownElr = without(List.of(before.leader()), withoutLog);
    }
    PartitionImage after =
        new PartitionImage(
            replicas,
            isr,
            elr,
            lastKnownElr,
            leader,
            before.leaderEpoch() + (newEpoch ? 1 : 0),
            before.partitionEpoch(),
            adding,
            removing,
            recovery,
            without(lastKnownElr, id -> !isIntact(id)),
            uncleanLeaderEpoch,
            uncleanElections);
    return after.equals(before) ? Optional.empty() : Optional.of(withNextPartitionEpoch(after));
  }

  private void maybeCompleteReassignment() {
    if (adding.isEmpty() && removing.isEmpty()) {
      return;
    }
    List<Integer> remaining = without(replicas, removing::contains);
    List<Integer> remainingIsr = without(isr, removing::contains);
    // An in-sync replica is dropped only when enough others are in sync.
    boolean noneHasAll =
        removing.stream().noneMatch(id -> isr.contains(id) || before.hadAllRecords(id));
    // A lower replication factor must not leave the records on a single disk.
    int needed = adding.size() < removing.size() ? Math.max(rules.minIsr(), 2) : rules.minIsr();
    boolean enough = noneHasAll || remainingIsr.size() >= Math.min(needed, remaining.size());
    if (isr.containsAll(adding) && !remaining.isEmpty() && !remainingIsr.isEmpty() && enough) {
      replicas = remaining;
      isr = remainingIsr;
      adding = List.of();
      removing = List.of();
    }
  }

  private void updateElr() {
    if (!rules.elr() || isEnoughInSync()) {
      elr = List.of();
      lastKnownElr = List.of();
      return;
    }
    Set<Integer> eligible = new LinkedHashSet<>(before.elr());
    eligible.addAll(before.isr());
    isr.forEach(eligible::remove);
    eligible.removeIf(
        id ->
            uncleanlyRestarted.test(id) || !replicas.contains(id) || !rules.registered().test(id));
    elr = List.copyOf(eligible);
  }

  private void updateLastKnownElr(boolean hasLeader) {
    if (hasLeader && (startsOver || !rules.elr() || isEnoughInSync())) {
      lastKnownElr = List.of();
      return;
    }
    Set<Integer> known = new LinkedHashSet<>();
    if (!hasLeader) {
      // As in Kafka, the last leader is listed even while it is in the ELR.
      known.addAll(before.hasLeader() ? List.of(before.leader()) : before.lastKnownElr());
    }
    known.addAll(without(replicas, id -> !before.hadAllRecords(id) || elr.contains(id)));
    known.removeIf(id -> isr.contains(id) || withoutLog.test(id) || !replicas.contains(id));
    lastKnownElr = List.copyOf(known);
  }

  /** A restarted broker takes that back before it is unfenced, if it finds a sign of a loss. */
  private boolean isIntact(int id) {
    boolean wasWhole =
        before.isr().contains(id)
            || before.elr().contains(id)
            || before.intactReplicas().contains(id);
    return byLogs
        && wasWhole
        && !elr.contains(id)
        && !doubtful.test(id)
        && rules.registered().test(id);
  }

  private int elect() {
    if (election == Election.PREFERRED && mayLead(replicas.get(0))) {
      return replicas.get(0);
    }
    if (before.hasLeader() && mayLead(before.leader())) {
      return before.leader();
    }
    for (int id : replicas) {
      if (mayLead(id)) {
        return id;
      }
    }
    for (int id : replicas) {
      if (elr.contains(id) && canServe(id)) {
        return electEligible(id);
      }
    }
    if (winner.isPresent()) {
      int id = winner.get().leader();
      if (winner.get().startsOver()) {
        return electUncleanly(id);
      }
      markUnclean(winnersSafeEndOffset, winnersEpochEnds);
      return electEligible(id);
    }
    if (!byLogs && rules.elr() && elr.isEmpty()) {
      for (int id : lastKnownElr) {
        if (replicas.contains(id) && canServe(id)) {
          return electUncleanly(id);
        }
      }
    }
    if (election == Election.UNCLEAN || (rules.unclean() && !byLogs)) {
      for (int id : replicas) {
        if (canServe(id)) {
          return electUncleanly(id);
        }
      }
    }
    return PartitionImage.NO_LEADER;
  }

  /** Without ELR, the ISR may have inactive replicas, if there were no others. */
  private boolean mayLead(int id) {
    return isr.contains(id) && canServe(id);
  }

  private boolean canServe(int id) {
    return rules.active().test(id) && !unusable.test(id);
  }

  /**
   * Elects a replica from the ELR. The others stay eligible, unless the new leader alone satisfies
   * min.insync.replicas: then it commits records without them.
   */
  private int electEligible(int id) {
    isr = List.of(id);
    elr = without(elr, other -> other == id);
    lastKnownElr = List.of();
    if (isEnoughInSync()) {
      elr = List.of();
    }
    return id;
  }

  private boolean isEnoughInSync() {
    return isr.size() >= Math.min(rules.minIsr(), replicas.size());
  }

  private int electUncleanly(int id) {
    startsOver = true;
    isr = List.of(id);
    elr = List.of(); // The other logs may differ from the new leader's.
    lastKnownElr = List.of();
    markUnclean(0, List.of());
    return id;
  }

  private void markUnclean(long safeEndOffset, List<OffsetAndEpoch> epochEnds) {
    recovery = LeaderRecoveryState.RECOVERING;
    uncleanLeaderEpoch = before.leaderEpoch() + 1;
    List<UncleanElection> all = new ArrayList<>(before.uncleanElections());
    if (all.isEmpty() && before.uncleanLeaderEpoch() != PartitionImage.NO_UNCLEAN_ELECTION) {
      all.add(new UncleanElection(before.uncleanLeaderEpoch(), 0));
    }
    all.add(new UncleanElection(uncleanLeaderEpoch, safeEndOffset, epochEnds));
    if (all.size() > MAX_UNCLEAN_ELECTIONS) {
      long lowest = Math.min(all.remove(0).safeEndOffset(), all.get(0).safeEndOffset());
      all.set(0, new UncleanElection(all.get(0).leaderEpoch(), lowest));
    }
    uncleanElections = safeEndOffset == 0 && epochEnds.isEmpty() ? List.of() : all;
  }

  /**
   * The same state with the next partition epoch, which invalidates requests based on the previous
   * one.
   */
  static PartitionImage withNextPartitionEpoch(PartitionImage state) {
    return new PartitionImage(
        state.replicas(),
        state.isr(),
        state.elr(),
        state.lastKnownElr(),
        state.leader(),
        state.leaderEpoch(),
        state.partitionEpoch() + 1,
        state.addingReplicas(),
        state.removingReplicas(),
        state.leaderRecoveryState(),
        state.intactReplicas(),
        state.uncleanLeaderEpoch(),
        state.uncleanElections());
  }

  private static List<Integer> without(List<Integer> ids, IntPredicate gone) {
    boolean none = true;
    for (int id : ids) {
      none &= !gone.test(id);
    }
    if (none) {
      return ids;
    }
    List<Integer> rest = new ArrayList<>(ids.size());
    for (int id : ids) {
      if (!gone.test(id)) {
        rest.add(id);
      }
    }
    return rest;
  }
}
