package io.gofka.streams.instance;

import static io.gofka.streams.instance.Checkpoints.TOMBSTONES_KEPT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.Now;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheckpointsTest {
  private static final LogEnds LOG = new LogEnds(Uuids.ZERO, 10, 15, 20);

  @Test
  void stateIsKeptFromTheStartOfItsChangelogToTheHighWatermark() {
    assertEquals(
        List.of(10, 15, 20),
        Stream.of(9, 10, 15, 20, 21).filter(offset -> isKept(offset, 0)).toList());
  }

  @Test
  void stateIsKeptForHalfTheTimeOfTombstones() {
    assertEquals(
        List.of(true, false),
        List.of(isKept(15, TOMBSTONES_KEPT_MS / 2), isKept(15, TOMBSTONES_KEPT_MS / 2 + 1)));
  }

  @Test
  void stateCountsAsUpToDateOnlyWhenItHasAllThatIsCommitted() {
    Checkpoint before = new Checkpoint(Uuids.ZERO, 10, 1_000);
    assertEquals(new Checkpoint(Uuids.ZERO, 14, 1_000), Checkpoints.after(before, answerUpTo(14)));
    assertEquals(new Checkpoint(Uuids.ZERO, 15, 5_000), Checkpoints.after(before, answerUpTo(15)));
  }

  private static boolean isKept(long offset, long ageMs) {
    return Checkpoints.whyUseless(
            new Checkpoint(Uuids.ZERO, offset, 0), LOG, TOMBSTONES_KEPT_MS, ageMs)
        .isEmpty();
  }

  private static Fetched answerUpTo(long position) {
    return new Fetched(
        new TopicPartition("log", 0), List.of(), position, 15, 20, new Now(0, 5_000));
  }
}
