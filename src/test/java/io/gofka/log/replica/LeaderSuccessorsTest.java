package io.gofka.log.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which brokers the controllers may have elected without the leader's knowledge. */
class LeaderSuccessorsTest extends LedPartition {
  @Test
  void whoIsInSyncMayHaveBeenElectedAndWhoIsNotMayNot() {
    assertEquals(Set.of(2, 3), leader.successors());
    image(0, 1, 2);
    assertEquals(Set.of(2), leader.successors());
    image(0, 1);
    assertEquals(Set.of(), leader.successors());
  }

  // KIP-966
  @Test
  void whoIsEligibleMayHaveBeenElected() {
    PartitionImage state =
        new PartitionImage(
            List.of(1, 2, 3),
            List.of(1),
            List.of(3),
            List.of(),
            1,
            EPOCH,
            ++partitionEpoch,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERED);
    leader.onImage(state, cluster, minIsr, 0);
    assertEquals(Set.of(3), leader.successors());
  }

  @Test
  void intactReplicaMayHaveBeenElectedByItsLog() {
    PartitionImage state =
        new PartitionImage(
            List.of(1, 2, 3),
            List.of(1),
            List.of(),
            List.of(2, 3),
            1,
            EPOCH,
            ++partitionEpoch,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERED,
            List.of(3),
            PartitionImage.NO_UNCLEAN_ELECTION);
    leader.onImage(state, cluster, minIsr, 0);
    assertEquals(Set.of(3), leader.successors());
  }

  // KIP-497: what was proposed may have been agreed on, and the leader deposed since.
  @Test
  void whoWasProposedMayHaveBeenElectedUntilTheControllersHaveCertainlyRefused() {
    leadFollowedBy(2);
    IsrChange proposed = proposal(followEffects(3, 1, 10, 3, 0));
    assertEquals(Set.of(2, 3), leader.successors());
    leader.onIsrAnswer(proposed, ErrorCode.INELIGIBLE_REPLICA, 0);
    assertEquals(Set.of(2), leader.successors());

    proposed = proposal(leader.onTick(10_000));
    leader.onIsrUnanswered(proposed, 10_000);
    leader.onStreamDown(3);
    assertEquals(Set.of(2, 3), leader.successors());
    image(10_000, 1, 2);
    assertEquals(Set.of(2), leader.successors());
  }

  @Test
  void whoLeadsAgainInTheSameEpochMayHaveProposedAnybodyBefore() {
    leader = lead(1);
    leader.beginAgain(0);
    assertEquals(Set.of(2, 3), leader.successors());
  }
}
