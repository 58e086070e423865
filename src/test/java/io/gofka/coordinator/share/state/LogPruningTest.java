package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static io.gofka.coordinator.share.state.StateFixture.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Write;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogPruningTest {
  private final StateFixture coordinator = new StateFixture(500);

  @BeforeEach
  void initialize() {
    coordinator.done(new Initialize(KEY, 1, 0));
  }

  private void advance(int times) {
    long startOffset = coordinator.state(KEY).startOffset();
    for (int i = 1; i <= times; i++) {
      coordinator.done(new Write(KEY, 1, NOT_SET, startOffset + i, NOT_SET, List.of()));
    }
  }

  @Test
  void idleLogShrinksToOneSnapshotForEachSharePartitionAndThenStaysAsItIs() {
    int numIdle = LogPruning.SNAPSHOTS_AT_ONCE + 1;
    for (int i = 0; i < numIdle; i++) {
      coordinator.done(new Initialize(StateFixture.key("idle-" + i, 0), 1, i));
    }
    advance(2 * numIdle);
    coordinator.passIntervals(4);
    assertEquals(numIdle + 1, coordinator.log.size());
    long endOffset = coordinator.endOffset;
    coordinator.failOver();
    coordinator.passIntervals(5);
    assertEquals(endOffset, coordinator.endOffset);
    assertEquals(7, coordinator.state(StateFixture.key("idle-7", 0)).startOffset());
    assertEquals(2L * numIdle, coordinator.state(KEY).startOffset());
  }

  @Test
  void recordsAreKeptForOneIntervalAfterTheirReplacementIsCommitted() {
    coordinator.done(new Initialize(KEY, 2, 0));
    coordinator.passIntervals(1);
    assertEquals(0, coordinator.log.firstKey());
    coordinator.passIntervals(1);
    assertEquals(1, coordinator.log.firstKey());
  }

  @Test
  void snapshotThatIsNotCommittedReplacesNothing() {
    advance(5);
    coordinator.holdLog();
    coordinator.passIntervals(5);
    coordinator.failOver();
    assertEquals(5, coordinator.state(KEY).startOffset());
  }

  @Test
  void failedDeletionIsRepeated() {
    coordinator.done(new Delete(KEY, NOT_SET));
    coordinator.deletionError = ErrorCode.REQUEST_TIMED_OUT;
    coordinator.passIntervals(3);
    coordinator.deletionError = ErrorCode.NONE;
    coordinator.passIntervals(1);
    assertEquals(Map.of(), coordinator.log);
  }
}
