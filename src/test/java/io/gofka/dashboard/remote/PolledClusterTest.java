package io.gofka.dashboard.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.node.NodeCondition;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.Gap.Kind;
import io.gofka.dashboard.cluster.Gap.Part;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.protocol.ApiKey;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@InLongRuns
class PolledClusterTest {
  private static final TopicPartition ON_BROKER_3 = new TopicPartition("t0", 2);

  private ScriptedKafka kafka;
  private PolledCluster cluster;

  @BeforeEach
  void start() throws Exception {
    kafka = new ScriptedKafka(2, 3);
    cluster = kafka.cluster;
  }

  @AfterEach
  void stop() throws Exception {
    kafka.close();
  }

  @Test
  void rateIsUnknownUntilTheEndsWereReadTwice() throws Exception {
    kafka.watch();
    assertGap(Kind.PENDING, Part.RATES, "not answered yet");

    kafka.end.addAndGet(50);
    kafka.pass(2);

    assertEquals(Optional.empty(), gap(Part.RATES));
    assertEquals(25, log().orElseThrow().recordsPerSecond());
  }

  @Test
  void missingApisLeaveTheOtherPartsKnown() throws Exception {
    kafka.brokers.offerOnly(List.of(ApiKey.API_VERSIONS, ApiKey.METADATA, ApiKey.LIST_OFFSETS));
    kafka.brokers.offer(ApiKey.METADATA, 0, 7);
    kafka.brokers.offer(ApiKey.LIST_OFFSETS, 0, 4);
    kafka.watch();

    for (Part part :
        List.of(
            Part.QUORUM,
            Part.SIZES,
            Part.GROUPS,
            Part.TRANSACTIONS,
            Part.SETTINGS,
            Part.ACLS,
            Part.USERS,
            Part.QUOTAS)) {
      assertGap(Kind.UNSUPPORTED, part, "unknown");
    }
    assertEquals(100, log().orElseThrow().end());
    assertEquals(2, kafka.get(cluster::image).topicsById().size());
    assertEquals(-1, kafka.get(cluster::image).controllerId());
  }

  @Test
  void forbiddenPartIsAskedForOnceAMinute() throws Exception {
    kafka.errors.put(ApiKey.DESCRIBE_LOG_DIRS, ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    kafka.errors.put(ApiKey.DESCRIBE_CONFIGS, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    kafka.errors.put(ApiKey.DESCRIBE_GROUPS, ErrorCode.GROUP_AUTHORIZATION_FAILED);
    kafka.watch();
    kafka.errors.clear();
    kafka.leap(59);

    assertGap(Kind.FORBIDDEN, Part.SIZES, "CLUSTER_AUTHORIZATION_FAILED");
    assertGap(Kind.FORBIDDEN, Part.SETTINGS, "TOPIC_AUTHORIZATION_FAILED");
    assertGap(Kind.FORBIDDEN, Part.GROUPS, "GROUP_AUTHORIZATION_FAILED");
    assertFalse(kafka.get(() -> cluster.knowsSettings("t0")));

    kafka.pass(1);

    for (Part part : List.of(Part.SIZES, Part.SETTINGS, Part.GROUPS)) {
      assertEquals(Optional.empty(), gap(part));
    }
  }

  @Test
  void settingsAreTheServersAndOnlyTheirChangeIsAnEvent() throws Exception {
    kafka.watch();
    assertEquals(
        Optional.of(Map.of("min.insync.replicas", "3")), kafka.get(cluster::topicDefaults));
    assertEquals(List.of(), events());

    kafka.retentionMs = "2000";
    kafka.leap(60);

    assertEquals(
        Set.of(
            "Somebody set retention.ms to 2000 for t0.",
            "Somebody set retention.ms to 2000 for t1."),
        Set.copyOf(events()));
  }

  @Test
  void brokerThatLeavesTheMetadataIsFoundAmongTheReplicas() throws Exception {
    kafka.watch();
    kafka.brokers.fence(3);
    kafka.brokers.lead(ON_BROKER_3, -1);
    kafka.pass(2);

    assertTrue(kafka.get(cluster::image).broker(3).orElseThrow().fenced());
    assertEquals(List.of("Broker 3 has stopped, or was fenced.", "t0-2 has no leader."), events());
    assertGap(Kind.PARTIAL, Part.OFFSETS, "t0-2");
    assertGap(Kind.PARTIAL, Part.GROUPS, "may be missing");
    assertEquals(Optional.empty(), gap(Part.SIZES));
    assertEquals(Optional.empty(), log());
  }

  @Test
  void partitionWithAnErrorHasNoFigures() throws Exception {
    kafka.watch();
    kafka.errors.put(ApiKey.LIST_OFFSETS, ErrorCode.KAFKA_STORAGE_ERROR);
    kafka.pass(2);

    assertGap(Kind.PARTIAL, Part.OFFSETS, "KAFKA_STORAGE_ERROR");
    assertEquals(Optional.empty(), log());
  }

  @Test
  void refreshOfASilentClusterEndsOnTheLoop() throws Exception {
    kafka.watch();
    List.of(1, 2, 3).forEach(kafka.brokers::silence);

    Future<Thread> ended = kafka.get(() -> cluster.refresh().map(late -> Thread.currentThread()));

    assertEquals(kafka.get(Thread::currentThread), Hang.await(ended));
  }

  @Test
  void silentClusterHasNoCurrentPart() throws Exception {
    kafka.offerTransactions();
    kafka.watch();
    List.of(1, 2, 3).forEach(kafka.brokers::silence);
    kafka.jump(Poll.SLOW_MS);
    kafka.jump(Poll.OVERDUE_MS);

    for (Part part :
        List.of(
            Part.METADATA,
            Part.OFFSETS,
            Part.RATES,
            Part.SIZES,
            Part.GROUPS,
            Part.TRANSACTIONS,
            Part.SETTINGS)) {
      assertGap(Kind.FAILED, part, "");
    }
    assertTrue(kafka.get(cluster::nodes).values().stream().allMatch(it -> it.lost().isPresent()));
    assertEquals(Optional.empty(), log());
  }

  @Test
  void metadataIsOutdatedSoonAfterAllOtherPollsHaveFailed() throws Exception {
    kafka.brokers.offerOnly(List.of(ApiKey.API_VERSIONS, ApiKey.METADATA));
    kafka.watch();
    assertEquals(Optional.empty(), gap(Part.METADATA));

    List.of(1, 2, 3).forEach(kafka.brokers::silence);
    kafka.jump(Poll.QUICK_MS);
    kafka.jump(1_000);

    assertGap(Kind.FAILED, Part.METADATA, "No broker answers");
  }

  @Test
  void nothingIsAskedOrKnownWhileNobodyLooks() throws Exception {
    kafka.watch();
    kafka.run(() -> cluster.watched(false));
    kafka.jump(PolledCluster.LINGER_MS);
    Map<ApiKey, Long> before = kafka.requests();
    kafka.brokers.create("new", 1);
    kafka.pass(100);

    assertEquals(before, kafka.requests());
    assertGap(Kind.PENDING, Part.METADATA, "");
    assertFalse(kafka.get(() -> cluster.knowsSettings("t0")));
    assertEquals(Optional.empty(), log());

    kafka.watch();

    assertEquals(100, log().orElseThrow().end());
    assertLinesMatch(
        List.of(
            "The cluster changed while no page was open.*", "new was created with one partition."),
        events());
  }

  @Test
  void topicThatWasCreatedAgainHasNoRateFromItsEarlierLog() throws Exception {
    kafka.watch();
    kafka.brokers.create("t0", ScriptedKafka.PARTITIONS);
    kafka.pass(2);

    assertGap(Kind.PENDING, Part.RATES, "");
    assertEquals(2, kafka.get(cluster::image).topicsById().size());
  }

  @Test
  void controllerOfADeadNodeDoesNotLookWell() throws Exception {
    kafka.brokers.offer(ApiKey.DESCRIBE_QUORUM, 0, 2);
    kafka.brokers.offer(ApiKey.DESCRIBE_CLUSTER, 0, 2);
    kafka.brokers.fence(3);
    kafka.watch();
    kafka.pass(4);

    assertEquals(
        List.of(false, false, true),
        kafka.get(cluster::nodes).values().stream()
            .map(
                node ->
                    NodeCondition.ofController(
                        node, Optional.empty(), OptionalLong.empty(), cluster.nowMs()))
            .map(condition -> condition.trouble().isPresent())
            .toList());
    assertEquals(1, kafka.get(cluster::image).controllerId());
    assertEquals(List.of(), events());
  }

  @Test
  void replicaThatIsBeingAddedIsNotOutOfSync() throws Exception {
    kafka.brokers.offer(ApiKey.LIST_PARTITION_REASSIGNMENTS, 0, 0);
    kafka.watch();

    kafka.reassign();
    kafka.pass(2);

    assertEquals(List.of(4), addingReplicas());
  }

  @Test
  void earlierReassignmentIsShownWithoutAPause() throws Exception {
    kafka.brokers.offer(ApiKey.LIST_PARTITION_REASSIGNMENTS, 0, 0);
    kafka.reassign();

    kafka.watch();
    kafka.leap(0);

    assertEquals(List.of(4), addingReplicas());
  }

  private List<Integer> addingReplicas() throws Exception {
    return kafka.get(cluster::image).topic("t0").orElseThrow().partitions().get(0).addingReplicas();
  }

  private Optional<LeaderReports.LogState> log() throws Exception {
    return kafka.get(() -> new LeaderReports(cluster).log(ON_BROKER_3));
  }

  private List<String> events() throws Exception {
    return kafka.get(cluster::events).stream().map(ClusterEvent::text).toList();
  }

  private Optional<Gap> gap(Part part) throws Exception {
    return kafka.get(() -> cluster.gap(part));
  }

  private void assertGap(Kind kind, Part part, String words) throws Exception {
    Optional<Gap> gap = gap(part);
    assertTrue(
        gap.filter(it -> it.kind() == kind && it.why().contains(words)).isPresent(),
        part + ": " + gap);
  }
}
