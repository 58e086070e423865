package io.gofka.coordinator.group.story;

import io.gofka.coordinator.runtime.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the story of a rebalance that is under way. */
final class OpenRebalance {
  private final Moment began;
  private final List<Rebalance.Timed> causes = new ArrayList<>(1);
  private int numCauses;
  private Optional<Rebalance.Waited> slowest = Optional.empty();

  OpenRebalance(Moment began) {
    this.began = began;
  }

  Moment began() {
    return began;
  }

  void onCause(long nowMs, Cause cause) {
    if (numCauses < Integer.MAX_VALUE) {
      numCauses++;
    }
    if (causes.size() < Rebalance.MAX_CAUSES) {
      causes.add(new Rebalance.Timed(nowMs - began.nowMs(), cause));
    }
  }

  void onAwaited(Who who, long sinceMs, long nowMs) {
    long forMs = nowMs - Math.max(sinceMs, began.nowMs());
    if (forMs > slowest.map(Rebalance.Waited::forMs).orElse(0L)) {
      slowest = Optional.of(new Rebalance.Waited(who, forMs));
    }
  }

  Rebalance story(
      Observed group, long nowMs, int membersBefore, int membersAfter, Optional<Moves> moves) {
    return new Rebalance(
        group.groupType(),
        group.epoch(),
        began.timestampMs(),
        nowMs - began.nowMs(),
        causes,
        numCauses,
        membersBefore,
        membersAfter,
        slowest,
        moves);
  }
}
