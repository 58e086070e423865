package io.gofka.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Guarantee.Level;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.run.Round;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which guarantee a round reaches on unusual days. */
class CutTest {
  private static final TopicPartition PLAIN = new TopicPartition("plain", 0);

  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;

  private Level level() {
    cluster.pass(1_000);
    Round.Result result = fixture.round();
    assertEquals(List.of(), result.point().problems());
    return result.point().guarantee().level();
  }

  /** Runs once in each hold, after the groups are read. */
  private void inEachHold(Runnable change) {
    int[] seen = {0};
    cluster.afterGroups =
        () -> {
          if (cluster.coordinators.holds(0) && seen[0] < cluster.coordinators.granted) {
            seen[0] = cluster.coordinators.granted;
            change.run();
          }
        };
  }

  @Test
  void userWhoMayNotHoldCommitsGetsACompletePointAndTheRemedy() {
    cluster.coordinators.refusal = ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    Round.Result result = fixture.round();
    assertTrue(result.name().isComplete());
    assertEquals(Level.AT_LEAST_ONCE, result.point().guarantee().level());
    assertTrue(result.point().guarantee().cause().contains("Write on the transactional id"));
  }

  @Test
  void holdsThatNeverLastEndInAPointWithoutAHold() {
    cluster.meanwhile = () -> cluster.coordinators.failOver(1);
    Round.Result result = fixture.round();
    assertTrue(result.name().isComplete());
    assertEquals(Level.AT_LEAST_ONCE, result.point().guarantee().level());
    assertFalse(cluster.coordinators.holds(0), "the other coordinator is released");
  }

  @Test
  void endOfALeaderThatWasReplacedMeanwhileIsNotTrusted() {
    cluster.meanwhile =
        () -> {
          if (cluster.coordinators.holds(0)) {
            cluster.log(PLAIN).elect();
          }
        };
    Round.Result result = fixture.round();
    assertTrue(result.name().isComplete());
    assertEquals(
        Guarantee.none("Topic 'plain' got a new leader while the ends were read."),
        result.point().guarantee());
  }

  @Test
  void planNamesTheLastPointWithAGuarantee() {
    PointName good = fixture.round().name();
    inEachHold(() -> cluster.log(PLAIN).elect());
    assertEquals(Level.NONE, level());
    assertEquals(
        "This point has no guarantee. For the last point with the guarantee exactly-once, use --at %s."
            .formatted(Instant.ofEpochMilli(good.timestampMs())),
        fixture.plan(fixture.target(), Selection.EVERYTHING).notes().get(0));
  }

  @Test
  void offsetsOfAGroupCoordinatorThatWasReplacedMeanwhileAreNotTrusted() {
    cluster.selection = BackupFixture.selection(SimulatedCluster.ID, "plain", ".*");
    cluster.addPartition(TopicImage.CONSUMER_OFFSETS);
    inEachHold(() -> cluster.topics.get(TopicImage.CONSUMER_OFFSETS).get(0).elect());
    assertEquals(Level.NONE, level());
  }

  @Test
  void commitsAreHeldOnlyTwiceIfTheCutOutlastsTheLease() {
    inEachHold(() -> cluster.pass(3_000));
    assertEquals(Level.AT_LEAST_ONCE, level());
    assertEquals(2 * SimulatedCoordinators.COUNT, cluster.coordinators.granted);
  }

  @Test
  void newTopicWithPlainRecordsCostsNoGuarantee() {
    inEachHold(() -> newTopic().produce("k", Optional.of("v")));
    assertEquals(Level.EXACTLY_ONCE, level());
    assertEquals(SimulatedCoordinators.COUNT, cluster.coordinators.granted);
  }

  @Test
  void newTopicWithATransactionSpoilsTheCut() {
    inEachHold(() -> newTopic().produce(7, "k", "v"));
    assertEquals(Level.NONE, level());
  }

  @Test
  void newTopicThatHasLostRecordsSpoilsTheCut() {
    inEachHold(
        () -> {
          SimulatedSource log = newTopic();
          log.produce("k", Optional.of("v"));
          log.deleteBefore(1);
        });
    assertEquals(Level.NONE, level());
  }

  @Test
  void topicThatIsDeletedRightAfterTheCutLeadsToAnotherCut() {
    cluster.meanwhile =
        () -> {
          if (cluster.coordinators.granted > 0 && !cluster.coordinators.holds(0)) {
            cluster.topics.remove("lossy");
          }
        };
    assertEquals(Level.EXACTLY_ONCE, level());
    assertEquals(2 * SimulatedCoordinators.COUNT, cluster.coordinators.granted);
  }

  private SimulatedSource newTopic() {
    String name = "new-" + cluster.topics.size();
    cluster.addPartition(name);
    return cluster.topics.get(name).get(0);
  }

  @Test
  void purgesRightBeforeAndAfterTheHoldCostNoGuarantee() {
    var repartition = new TopicPartition("billing-by-key-repartition", 0);
    cluster.addPartition(repartition.topic());
    SimulatedSource log = cluster.log(repartition);
    LongConsumer commitAndPurge =
        offset -> {
          cluster.offsets.put(repartition, new GroupView.Offset(offset, ""));
          log.deleteBefore(offset);
        };
    cluster.coordinators.finishMarkers =
        coordinator -> {
          IntStream.range(0, 3).forEach(any -> log.produce("k", Optional.of("v")));
          commitAndPurge.accept(log.logEndOffset() - 1);
        };
    cluster.meanwhile =
        () -> {
          if (cluster.coordinators.granted > 0 && !cluster.coordinators.holds(0)) {
            commitAndPurge.accept(log.logEndOffset());
          }
        };
    cluster.isPrompt = true;

    Point point = fixture.round().point();

    assertEquals(Level.EXACTLY_ONCE, point.guarantee().level());
    SavedPartition saved = point.topic(repartition.topic()).orElseThrow().partitions().get(0);
    long committed = point.groups().get(SimulatedCluster.GROUP).get(repartition).offset();
    assertEquals(List.of(5L, 5L, 6L), List.of(committed, saved.startOffset(), saved.endOffset()));
  }

  @Test
  void partitionThatGoesOfflineDuringTheCutCostsOnlyItsTopic() {
    long beganMs = cluster.nowMs();
    inEachHold(() -> cluster.offline.add(PLAIN));
    Point point = fixture.round().point();
    assertEquals(
        List.of("plain"),
        point.topics().stream().filter(it -> !it.isComplete()).map(SavedTopic::name).toList());
    assertEquals(Level.EXACTLY_ONCE, point.guarantee().level());
    assertTrue(cluster.nowMs() - beganMs < 300_000, cluster.nowMs() - beganMs + " ms");
  }

  @Test
  void positionsInATopicThatTheUserNamesAreNeverAheadOfTheirRecords() {
    fixture.positionTopics = "lossy";
    SimulatedSource positions = cluster.topics.get("lossy").get(0);
    cluster.meanwhile =
        () -> {
          cluster.log(PLAIN).produce("line", Optional.of(""));
          positions.produce("position", Optional.of(""));
        };
    for (int round = 0; round < 10; round++) {
      Point point = fixture.round().point();
      assertTrue(
          point.topic("lossy").orElseThrow().offsetCount()
              <= point.topic("plain").orElseThrow().offsetCount());
    }
  }

  @Test
  void pointHasTheSchemaOfARecordThatArrivesLast() {
    cluster.addPartition(TopicImage.SCHEMAS);
    inEachHold(() -> cluster.topics.get(TopicImage.SCHEMAS).get(0).produce("id", Optional.of("1")));
    assertEquals(1, fixture.round().point().topic(TopicImage.SCHEMAS).orElseThrow().offsetCount());
  }
}
