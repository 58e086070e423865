package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Passes the stamps of a task with a {@link HeldRecord} on to the next repartition topic. A stamp
 * waits like a record, until no lane before the {@link Stamper} can have an earlier record.
 */
final class StampRelay extends Lane {
  private record Sender(Lane lane, int number) {}

  /** A sender repeats its stamp, so a later stamp needn't replace a stamp that waits. */
  private final Map<Sender, Place> stamps = new LinkedHashMap<>();

  StampRelay(List<Lane> lanes) {
    awaited.addAll(lanes);
    for (Lane lane : lanes) {
      if (lane instanceof MergingLane merging) {
        merging.relays.add(this);
      }
    }
  }

  void onStamp(Lane lane, SenderStamp stamp, Now now) {
    stamps.merge(
        new Sender(lane, stamp.sender()),
        Place.of(stamp.orderMs(), now),
        (old, later) -> later.orderMs() < old.orderMs() ? later : old);
  }

  /** Raises {@link #reachedMs}. The awaited lanes must have just been looked at. */
  @Override
  Step look() {
    for (var each = stamps.values().iterator(); each.hasNext(); ) {
      next = each.next();
      if (awaited.stream().noneMatch(lane -> lane.holdsBack(this))) {
        reachedMs = Math.max(reachedMs, next.orderMs());
        each.remove();
      }
    }
    return null;
  }

  @Override
  Step choose() {
    return null;
  }

  @Override
  Datum<?> key() {
    return null;
  }

  @Override
  boolean hasBacklog() {
    return false;
  }

  @Override
  boolean mayGetEarlier(Lane waiting) {
    return false;
  }
}
