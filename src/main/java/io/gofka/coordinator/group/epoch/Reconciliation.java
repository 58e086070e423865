package io.gofka.coordinator.group.epoch;

import io.gofka.coordinator.group.epoch.Current.State;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One step of a member towards its target. A unit is given to a member only when its former holder
 * has confirmed that it gave the unit up, or was removed.
 *
 * <pre>
 * any → UNREVOKED         it uses units that are not in its target; its epoch stays below the target's
 * UNREVOKED → as any      a heartbeat shows that it has given them up
 * any → UNRELEASED        it gets the target's epoch and all units that are free, but some are not
 * any → STABLE            it gets the target's epoch and all of its units
 * </pre>
 *
 * @param isFree whether the member may take a unit of its target now
 * @param standbyOf see {@link EpochGroup#standbyOf}
 */
record Reconciliation<U>(
    int targetEpoch, Set<U> target, Predicate<U> isFree, Function<U, Optional<U>> standbyOf) {
  Current<U> next(Current<U> current, MemberHeartbeat<U> beat) {
    if (current.state() == State.UNREVOKED && beat.mayOwnAny(current.revoking().keySet())) {
      return current;
    }
    int knownEpoch =
        beat.joins() ? Math.max(Current.JOINING, current.memberEpoch()) : beat.memberEpoch();
    Map<U, Integer> assigned = new TreeMap<>();
    Map<U, Integer> surplus = new TreeMap<>();
    usable(current)
        .forEach((unit, since) -> (target.contains(unit) ? assigned : surplus).put(unit, since));
    for (U unit : target) {
      standbyOf
          .apply(unit)
          .filter(surplus::containsKey)
          .ifPresent(standby -> assigned.put(standby, surplus.remove(standby)));
    }
    if (beat.mayOwnAny(surplus.keySet())) {
      for (U unit : surplus.keySet()) {
        standbyOf
            .apply(unit)
            .filter(target::contains)
            .filter(isFree)
            .ifPresent(standby -> assigned.put(standby, current.memberEpoch()));
      }
      return new Current<>(revokingEpoch(current), knownEpoch, State.UNREVOKED, assigned, surplus);
    }
    for (U unit : target) {
      if (!assigned.containsKey(unit) && isFree.test(unit)) {
        assigned.put(unit, targetEpoch);
        standbyOf.apply(unit).ifPresent(assigned::remove);
      }
    }
    State state = assigned.keySet().containsAll(target) ? State.STABLE : State.UNRELEASED;
    boolean same =
        current.memberEpoch() == targetEpoch
            && current.state() == state
            && current.assigned().equals(assigned);
    return same ? current : new Current<>(targetEpoch, knownEpoch, state, assigned, Map.of());
  }

  /**
   * A static member that returns gets only the units back that are free. A stream thread may return
   * in another process, where a second thread has one of its tasks.
   */
  private Map<U, Integer> usable(Current<U> current) {
    if (current.memberEpoch() > Current.JOINING) {
      return current.assigned();
    }
    Map<U, Integer> free = new TreeMap<>(current.assigned());
    free.keySet().removeIf(isFree.negate());
    return free;
  }

  /**
   * A member that has just confirmed a revocation gets a higher epoch even if the next one follows
   * at once. Otherwise its delayed commits for the units that it gave up would be accepted.
   */
  private int revokingEpoch(Current<U> current) {
    int epoch = current.memberEpoch();
    return current.state() == State.UNREVOKED && epoch + 1 < targetEpoch ? epoch + 1 : epoch;
  }
}
