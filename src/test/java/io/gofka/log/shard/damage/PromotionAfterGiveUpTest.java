package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.PartitionImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 2 follows a promoted topic, and has an open transaction. Restores end in a promotion. */
class PromotionAfterGiveUpTest {
  private RottingShards shards;

  @BeforeEach
  void start() throws IOException {
    shards =
        new RottingShards(
            2, Map.of("min.insync.replicas", "1", "internal.segment.bytes", "10000000"));
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void followerEndsATransactionThatTheLeaderHasForgotten(boolean isReadableAgain)
      throws IOException {
    long first = shards.putInTransaction(7, "unfinished");
    shards.append(9);
    shards.cluster.mirror(shards.id, State.COPYING);
    giveUpAndForgetOnTheLeader(first);
    if (isReadableAgain) {
      shards.broker(2).disk().removeRot();
    }
    shards.connect();
    shards.age();
    assertEquals(List.of(), followedTransactions(), "the source may still commit");
    promote();
    assertEquals(first, shards.log(2).lastStableOffset());

    assertEquals(List.of(ErrorCode.NONE), abortFollowedTransactions());

    assertEquals(shards.log(1).logEndOffset(), shards.log(2).lastStableOffset());
    assertEquals(1, shards.log(2).reader().aborted(first, first + 1).size());
  }

  @Test
  void followerDoesNotEndATransactionThatIsOpenAtTheLeader() {
    long first = shards.putInTransaction(7, "running");
    shards.cluster.mirror(shards.id, State.PROMOTED);
    shards.age();

    assertEquals(List.of(ErrorCode.INVALID_PRODUCER_EPOCH), abortFollowedTransactions());

    assertEquals(first, shards.log(1).lastStableOffset());
  }

  @Test
  void followerWhoseLogMayHaveDivergedReportsNothing() {
    shards.putInTransaction(7, "running");
    shards.cluster.mirror(shards.id, State.PROMOTED);
    shards.isolate(2);
    shards.age();

    assertEquals(List.of(), followedTransactions());
  }

  @Test
  void followerOutsideTheIsrReportsNothing() {
    shards.putInTransaction(7, "running");
    shards.cluster.mirror(shards.id, State.PROMOTED);
    shards.age();
    assertEquals(1, followedTransactions().size());

    var partition = shards.broker(2).shard().table().partition(shards.id).orElseThrow();
    partition.updateImage(new PartitionImage(List.of(1, 2), List.of(1), 1, 1, 9));

    assertEquals(List.of(), followedTransactions());
  }

  private void giveUpAndForgetOnTheLeader(long offset) throws IOException {
    shards.age();
    shards.flip(1, offset, IN_RECORDS);
    shards.flip(2, offset, IN_RECORDS);
    shards.scrub(1);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.isolate(2);
    shards.cluster.advance(5_000);
    var leader = shards.broker(1);
    for (String snapshot : leader.disk().files(LogFiles.PRODUCERS)) {
      leader.disk().delete(snapshot);
    }
    leader.kill();
  }

  private void promote() {
    shards.cluster.mirror(shards.id, State.ENDING);
    List<EndMirroring.Ended> ended = new ArrayList<>();
    var request = new EndMirroring(List.of(new EndMirroring.Ending(shards.id, 1)), 10_000);
    shards.broker(1).shard().mirrors().end(request, ended::addAll);
    shards.age();
    assertEquals(ErrorCode.NONE, ended.get(0).error());
    shards.cluster.mirror(shards.id, State.PROMOTED);
  }

  private List<Unended> followedTransactions() {
    return shards.broker(2).shard().doubts().find().followed();
  }

  /** As the follower's OrphanVerticle does. */
  private List<ErrorCode> abortFollowedTransactions() {
    var markers = followedTransactions().stream().map(Unended::abortIfUnknownToTheLeader).toList();
    List<WriteTransactionMarkers.Written> written = new ArrayList<>();
    shards.broker(1).shard().markers().write(new WriteTransactionMarkers(markers), written::addAll);
    shards.age();
    return written.stream().map(WriteTransactionMarkers.Written::error).toList();
  }
}
