package io.gofka.dashboard.area.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Role;
import io.gofka.dashboard.area.node.NodeCondition.Level;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Report;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NodeConditionTest {
  private static final long NOW_MS = 1_000_000;

  private static NodeState node(long silentMs) {
    return new NodeState(
        "gofka-2",
        2,
        Set.of(Role.BROKER),
        Optional.empty(),
        silentMs < 0 ? 0 : NOW_MS - silentMs,
        silentMs == 0
            ? Optional.empty()
            : Optional.of(new NoReport(NoReport.Kind.GONE, "connection refused")),
        new Report());
  }

  private static ClusterImage image(boolean fenced, boolean stopping) {
    BrokerImage broker =
        new BrokerImage(2, "gofka-2", 1, List.of(), Optional.empty(), false).with(fenced, stopping);
    return Images.withBrokers(ClusterImage.EMPTY, new TreeMap<>(java.util.Map.of(2, broker)));
  }

  private static String broker(long silentMs, boolean fenced, int behind) {
    NodeCondition condition =
        NodeCondition.ofBroker(
            node(silentMs), image(fenced, false), Optional.empty(), behind, NOW_MS);
    return condition.level() + " " + condition.word() + ": " + condition.trouble().orElse("well");
  }

  @Test
  void aBrokerThatReportsIsUpOrCatchesUpOrIsFenced() {
    assertEquals("OK up: well", broker(0, false, 0));
    assertEquals("WARN catching up: well", broker(0, false, 3));
    assertEquals("BAD fenced: is fenced", broker(0, true, 0));
  }

  @Test
  void aSilentBrokerIsAsItWasWhenItWasLastHeardOf() {
    NodeCondition silent =
        NodeCondition.ofBroker(node(14_000), image(false, false), Optional.empty(), 0, NOW_MS);
    assertEquals("up", silent.word());
    assertEquals(OptionalLong.of(NOW_MS - 14_000), silent.silentSinceMs());
    assertEquals(Optional.of("has not answered for 14\u00a0s"), silent.trouble());
    assertEquals("BAD no answer: has not answered for 14\u00a0s", broker(14_000, true, 0));
  }

  @Test
  void aShortPauseInTheReportsIsNoTrouble() {
    assertEquals("OK up: well", broker(2_000, false, 0));
  }

  @Test
  void aBrokerWithoutAnyReportIsNeitherWellNorInTrouble() {
    assertEquals("INFO no report yet: well", broker(-1, false, 0));
  }

  @Test
  void whatWasDoneOnPurposeCountsMost() {
    NodeCondition killed =
        NodeCondition.ofBroker(
            node(14_000), image(true, false), Optional.of("is killed"), 0, NOW_MS);
    assertEquals(Level.FAULT, killed.level());
    assertEquals(Optional.of("is killed"), killed.trouble());
  }

  @Test
  void aControllerThatAnswersTheLeaderIsUpEvenIfItsReportsAreLost() {
    NodeState lost = node(20_000);
    assertEquals(
        Level.OK,
        NodeCondition.ofController(lost, Optional.empty(), OptionalLong.of(100), NOW_MS).level());
    assertEquals(
        Optional.of("has not answered for 9\u00a0s"),
        NodeCondition.ofController(lost, Optional.empty(), OptionalLong.of(9_000), NOW_MS)
            .trouble());
  }
}
