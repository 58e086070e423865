package io.gofka.mirror.plan;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.MirroredTopicImage.State;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commit of a replaced manager reaches the coordinator late. */
class LateCommitsTest {
  private static final List<ErrorCode> DONE = List.of(ErrorCode.NONE);
  private static final List<ErrorCode> REFUSED = List.of(ErrorCode.INVALID_UPDATE_VERSION);

  private final TwoClusters both = new TwoClusters();
  private final LaggingCoordinator coordinator = new LaggingCoordinator(both);

  @BeforeEach
  void mirrorATopic() {
    both.mirrored("t", 1);
    both.copied("t", 0, 100);
    coordinator.catchUp();
  }

  private Step.CommitOffsets planned(long offsetAtSource, String metadata) {
    both.sourceGroups.put(GROUP, TwoClusters.group(1, "t", offsetAtSource, metadata));
    return (Step.CommitOffsets) both.plan().steps().get(0);
  }

  @Test
  void lastOffsetOfAPromotionStaysAlthoughTheCoordinatorHasNotHeardOfIt() {
    Step.CommitOffsets late = planned(50, "");
    assertEquals(DONE, coordinator.commit(planned(90, "")));
    both.become("t", State.PROMOTED);

    assertEquals(REFUSED, coordinator.commit(late));
    assertEquals(90, coordinator.driver.committed("t"));
  }

  @Test
  void newerMetadataOfTheSameOffsetStays() {
    coordinator.commit(planned(50, "first"));
    Step.CommitOffsets late = planned(50, "second");
    assertEquals(DONE, coordinator.commit(planned(50, "third")));

    assertEquals(REFUSED, coordinator.commit(late));
  }

  @Test
  void newerOffsetOnItsWayToTheLogStays() {
    Step.CommitOffsets late = planned(50, "");
    coordinator.driver.holdAppends();
    coordinator.commit(planned(90, ""));

    assertEquals(REFUSED, coordinator.commit(late));
  }

  @Test
  void offsetThatAConsumerHasCommittedHereStays() {
    Step.CommitOffsets late = planned(50, "");
    coordinator.driver.commit("t", 120, -1, "");

    assertEquals(REFUSED, coordinator.commit(late));
  }

  @Test
  void promotedTopicGetsNoFirstOffset() {
    Step.CommitOffsets late = planned(50, "");
    both.become("t", State.ENDING);
    coordinator.catchUp();

    assertEquals(REFUSED, coordinator.commit(late));
  }
}
