package io.gofka.metadata.image;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The state of one partition. All ids are broker ids.
 *
 * @param replicas the assigned replicas, the preferred leader first; during a reassignment,
 *     including those being added and removed
 * @param isr in-sync replicas, a subset of {@code replicas}
 * @param elr eligible leader replicas (KIP-966): no longer in sync, but known to have all committed
 *     records, because the ISR has been smaller than min.insync.replicas since they left it
 * @param lastKnownElr replicas that would be in the ELR if they had not restarted uncleanly, so
 *     they may lack an unsynced end; without a leader, also the last leader
 * @param leader broker id, {@link #NO_LEADER} for none
 * @param leaderEpoch increases with each change of the leader
 * @param partitionEpoch increases with each change of this state
 * @param addingReplicas of {@code replicas}, those that a reassignment adds
 * @param removingReplicas of {@code replicas}, those that are removed when all added ones are in
 *     sync
 * @param intactReplicas of {@code lastKnownElr}, the replicas that have found no sign of a loss at
 *     their start
 * @param uncleanLeaderEpoch of the latest election that may have lost committed records; {@link
 *     #NO_UNCLEAN_ELECTION} for none
 * @param uncleanElections oldest first; each entry also stands for the unlisted elections between
 *     the entry before and itself. Empty if nothing is known of them: a controller of release 0.4.0
 *     drops the list.
 */
public record PartitionImage(
    List<Integer> replicas,
    List<Integer> isr,
    List<Integer> elr,
    List<Integer> lastKnownElr,
    int leader,
    int leaderEpoch,
    int partitionEpoch,
    List<Integer> addingReplicas,
    List<Integer> removingReplicas,
    LeaderRecoveryState leaderRecoveryState,
    List<Integer> intactReplicas,
    int uncleanLeaderEpoch,
    List<UncleanElection> uncleanElections) {
  public static final int NO_LEADER = -1;
  public static final int NO_UNCLEAN_ELECTION = -1;

  /** A disaster recovery raises each leader epoch by at least this much. */
  public static final int RECOVERY_EPOCH_GAP = 1_000_000;

  public PartitionImage {
    replicas = List.copyOf(replicas);
    isr = isr.equals(replicas) ? replicas : List.copyOf(isr); // Most of them; saves a list each.
    elr = List.copyOf(elr);
    lastKnownElr = List.copyOf(lastKnownElr);
    intactReplicas = List.copyOf(intactReplicas);
    uncleanElections = List.copyOf(uncleanElections);
    addingReplicas = List.copyOf(addingReplicas);
    removingReplicas = List.copyOf(removingReplicas);
    requireSubset("ISR", isr, replicas);
    requireSubset("ELR", elr, replicas);
    requireSubset("adding replicas", addingReplicas, replicas);
    requireSubset("removing replicas", removingReplicas, replicas);
    for (int id : elr) {
      if (isr.contains(id)) {
        throw new IllegalArgumentException(id + " is in the ISR " + isr + " and the ELR " + elr);
      }
    }
  }

  /** Any unclean election may have lost any record. */
  public PartitionImage(
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> elr,
      List<Integer> lastKnownElr,
      int leader,
      int leaderEpoch,
      int partitionEpoch,
      List<Integer> addingReplicas,
      List<Integer> removingReplicas,
      LeaderRecoveryState leaderRecoveryState,
      List<Integer> intactReplicas,
      int uncleanLeaderEpoch) {
    this(
        replicas,
        isr,
        elr,
        lastKnownElr,
        leader,
        leaderEpoch,
        partitionEpoch,
        addingReplicas,
        removingReplicas,
        leaderRecoveryState,
        intactReplicas,
        uncleanLeaderEpoch,
        List.of());
  }

  /** Without intact replicas, and without an unclean election. */
  public PartitionImage(
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> elr,
      List<Integer> lastKnownElr,
      int leader,
      int leaderEpoch,
      int partitionEpoch,
      List<Integer> addingReplicas,
      List<Integer> removingReplicas,
      LeaderRecoveryState leaderRecoveryState) {
    this(
        replicas,
        isr,
        elr,
        lastKnownElr,
        leader,
        leaderEpoch,
        partitionEpoch,
        addingReplicas,
        removingReplicas,
        leaderRecoveryState,
        List.of(),
        NO_UNCLEAN_ELECTION);
  }

  /** Neither reassigned nor short of in-sync replicas. */
  public PartitionImage(
      List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch) {
    this(
        replicas,
        isr,
        List.of(),
        List.of(),
        leader,
        leaderEpoch,
        partitionEpoch,
        List.of(),
        List.of(),
        LeaderRecoveryState.RECOVERED);
  }

  public boolean hasLeader() {
    return leader != NO_LEADER;
  }

  /**
   * Whether this broker is in the ISR, the ELR or the last known ELR: it has received all committed
   * records.
   */
  public boolean hadAllRecords(int brokerId) {
    return isr.contains(brokerId) || elr.contains(brokerId) || lastKnownElr.contains(brokerId);
  }

  /** Whether a disaster recovery has compared the logs, and its choice has yet to be elected. */
  public boolean awaitsRecoveredLeader() {
    return uncleanLeaderEpoch > leaderEpoch;
  }

  /**
   * The offset below which no unclean election or disaster recovery after this leader epoch has
   * lost a committed record; {@link Long#MAX_VALUE} if there was none.
   */
  public long safeEndOffsetSince(int epoch) {
    return lowestSince(epoch, UncleanElection::safeEndOffset);
  }

  /**
   * The same for the records of one log, whose last record has this leader epoch. The offset can be
   * higher, if the winners had records of that epoch.
   */
  public long safeEndOffsetOfLog(int lastEpoch) {
    return lowestSince(lastEpoch, election -> election.safeEndOffsetOfLog(lastEpoch));
  }

  private long lowestSince(int epoch, ToLongFunction<UncleanElection> safeEndOffset) {
    if ((long) leaderEpoch - epoch >= RECOVERY_EPOCH_GAP) {
      return 0;
    }
    long offset = Long.MAX_VALUE;
    int listedEpoch = NO_UNCLEAN_ELECTION;
    for (UncleanElection election : uncleanElections) {
      listedEpoch = election.leaderEpoch();
      if (listedEpoch > epoch) {
        offset = Math.min(offset, safeEndOffset.applyAsLong(election));
      }
    }
    return uncleanLeaderEpoch > Math.max(epoch, listedEpoch) ? 0 : offset;
  }

  /** The first replica, which is the leader whenever possible. */
  public int preferredLeader() {
    return replicas.get(0);
  }

  /** Whether replicas are being added or removed. */
  public boolean isReassigning() {
    return !addingReplicas.isEmpty() || !removingReplicas.isEmpty();
  }

  /** Whether this broker has a replica that should be in sync and isn't: not one being added. */
  public boolean isOutOfSync(int brokerId) {
    return replicas.contains(brokerId)
        && !isr.contains(brokerId)
        && !addingReplicas.contains(brokerId);
  }

  /** The number of replicas without those that a reassignment adds. */
  public int replicationFactor() {
    return replicas.size() - addingReplicas.size();
  }

  public int outOfSyncCount() {
    return isr.size() == replicas.size()
        ? 0
        : (int) replicas.stream().filter(this::isOutOfSync).count();
  }

  /** Whether any replica {@link #isOutOfSync}. */
  public boolean isUnderReplicated() {
    return outOfSyncCount() > 0;
  }

  @SuppressWarnings("ReferenceEquality") // The same list needs no check.
  private static void requireSubset(String what, List<Integer> some, List<Integer> replicas) {
    if (some != replicas && !replicas.containsAll(some)) {
      throw new IllegalArgumentException(
          what + " " + some + " is no subset of the replicas " + replicas);
    }
  }
}
