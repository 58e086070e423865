package io.gofka.balancing;

import io.gofka.balancing.ClusterWatch.Hold;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BalancingImage.Move;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.tools.balance.DiskUsage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a running move must end. A move is cancelled for whatever would keep it from
 * starting. Only a replacement goes on then, because its partition lacks a replica. Pure.
 *
 * @param hold why no move may start
 * @param disks present if they were read for this round
 */
record BatchReview(
    ClusterImage image,
    BalancerSettings settings,
    Optional<Hold> hold,
    Set<Integer> dead,
    Set<Integer> cordoned,
    Optional<DiskUsage> disks) {
  /**
   * @param replicas that stay
   * @param reason a clause that can follow "because"
   */
  record Ending(Move move, PartitionImage state, List<Integer> replicas, String reason) {}

  /** A move without a leader never ends, because its new replica may be all that is left. */
  Optional<Ending> endingOf(Move move) {
    PartitionImage state = BalancingImage.stateOf(move.partition(), image).orElseThrow();
    if (!state.hasLeader()) {
      return Optional.empty();
    }
    int added = move.added().get(0);
    if (mayDrop(state, added)) {
      return objection(move, added).map(reason -> new Ending(move, state, move.from(), reason));
    }
    // The new replica has caught up, but the controller keeps the old replica until
    // min.insync.replicas is met without it. With a dead broker, that may never happen.
    for (int id : move.from()) {
      if (dead.contains(id) && mayDrop(state, id)) {
        List<Integer> alive = state.replicas().stream().filter(other -> other != id).toList();
        return Optional.of(new Ending(move, state, alive, "broker " + id + " is dead"));
      }
    }
    return Optional.empty();
  }

  /**
   * An in-sync replica always stays. An eligible leader replica may go only if a full set of
   * replicas with all committed records remains.
   */
  private static boolean mayDrop(PartitionImage state, int brokerId) {
    return !state.isr().contains(brokerId)
        && (!state.elr().contains(brokerId)
            || state.isr().size() + state.elr().size() > state.replicationFactor());
  }

  private Optional<String> objection(Move move, int added) {
    if (!image.isActive(added)) {
      return Optional.of("broker " + added + " is down");
    }
    if (cordoned.contains(added)) {
      return Optional.of("broker " + added + " is cordoned");
    }
    if (disks.isPresent() && disks.get().hasFailedDirectory(added)) {
      return Optional.of("a log directory of broker " + added + " has failed");
    }
    if (disks.isPresent() && disks.get().roomBytes(added, settings.diskPercent()).orElse(0) < 0) {
      return Optional.of("a disk of broker " + added + " is too full");
    }
    if (!move.replacement() || !settings.enabled()) {
      return hold.map(Hold::reason);
    }
    int replaced = move.removed().get(0);
    return image.isActive(replaced)
        ? Optional.of("broker " + replaced + " is back")
        : Optional.empty();
  }
}
