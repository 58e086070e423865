package io.gofka.log.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.LeaderMessage.Diverged;
import io.gofka.log.replica.LeaderReplica.Effect;
import io.gofka.log.replica.LeaderReplica.Send;
import io.gofka.log.replica.LeaderReplica.SessionEnded;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which followers may continue their logs after compaction. Broker 3 is not in sync. */
class LeaderCompactionTest extends LedPartition {
  @BeforeEach
  void tombstonesHaveExpired() {
    log.expireBelow(6);
    leadFollowedBy(2);
  }

  private static List<Effect> replicateAgain(long session) {
    return List.of(new Send(3, new Diverged(TOPIC, 0, EPOCH, session, Diverged.NOTHING_IN_COMMON)));
  }

  @Test
  void onlyAFollowerThatEndsBeforeAnExpiredTombstoneCopiesAgain() {
    assertEquals(replicateAgain(1), followEffects(3, 1, 5, 3, 0));
    follow(3, 2, 6, 3);
  }

  @Test
  void followerThatLacksWhatItsOwnCompactionReliedOnCopiesAgain() {
    Follow follow = new Follow(TOPIC, 0, EPOCH, 1, 7, 3, 0, 8);
    assertEquals(replicateAgain(1), leader.onFollower(3, brokerEpoch(3), follow, 0));
  }

  @Test
  void logThatCompactionHasLeftWithoutRecordsIsNotTakenForANewOne() {
    Follow follow = new Follow(TOPIC, 0, EPOCH, 1, 7, -1, 0, 8);
    assertEquals(replicateAgain(1), leader.onFollower(3, brokerEpoch(3), follow, 0));
  }

  @Test
  void copyContinuesUntilATombstoneAheadOfItExpires() {
    follow(3, 1, 0, -1);
    follow(3, 2, 2, 3);
    assertEquals(List.of(), leader.onExpiring(2));
    follow(3, 3, 2, 3);
    assertEquals(List.of(new SessionEnded(3)), leader.onExpiring(3));
    assertEquals(replicateAgain(4), followEffects(3, 4, 2, 3, 0));
  }

  @Test
  void followerThatLosesAnExpiredTombstoneInACrashCopiesAgain() {
    follow(3, 1, 7, 3);
    leader.onStreamDown(3);
    assertEquals(replicateAgain(1), followEffects(3, brokerEpoch(3) + 1, 1, 5, 3, 0));
  }

  @Test
  void onlyAFollowerThatIsConnectedAndNotFencedKeepsTombstones() {
    assertFalse(leader.isReplicatingBelow(8));
    follow(3, 1, 7, 3);
    assertTrue(leader.isReplicatingBelow(8));
    assertFalse(leader.isReplicatingBelow(7));
    cluster = fenced(3);
    image(0, 1, 2);
    assertFalse(leader.isReplicatingBelow(8));
  }

  @Test
  void noCopyBeginsWhileTheSegmentWithAnExpiredTombstoneIsBeingReplaced() {
    log.replacingSegments(true);
    assertEquals(
        List.of(refusal(3, EPOCH, 1, ErrorCode.REPLICA_NOT_AVAILABLE)),
        followEffects(3, 1, 0, -1, 0));
    log.replacingSegments(false);
    follow(3, 2, 0, -1);
  }

  @Test
  void replicaInSyncKeepsItsLog() {
    leader = lead(1, 2, 3);
    follow(3, 1, 5, 3);
  }

  // KIP-966.
  @Test
  void eligibleLeaderReplicaKeepsItsLog() {
    PartitionImage eligible =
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
    leader.onImage(eligible, cluster, minIsr, 0);
    follow(3, 1, 5, 3);
  }

  @Test
  void restartedReplicaWaitsUntilTheImageShowsThatItIsNotInSync() {
    leader = lead(1, 2, 3);
    assertEquals(
        List.of(refusal(3, EPOCH, 1, ErrorCode.REPLICA_NOT_AVAILABLE)),
        followEffects(3, brokerEpoch(3) + 1, 1, 5, 3, 0));
    image(0, 1, 2);
    assertEquals(replicateAgain(2), followEffects(3, brokerEpoch(3) + 1, 2, 5, 3, 0));
  }
}
