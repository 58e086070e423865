package io.gofka.chaos.area;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.story.Moment;
import io.gofka.chaos.story.Story;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.ReportedProcess;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A checker forgets its records when its node ends. Two nodes have a checker here. */
class RestartedCheckerTest {
  private final TestCluster cluster = new TestCluster();
  private final MomentReader reader = new MomentReader(cluster);
  private final Set<String> silent = new HashSet<>();
  private Story story = begin();

  private Story begin() {
    report("a", 1, 100, 0);
    report("b", 1, 100, 0);
    return kill();
  }

  private Story kill() {
    Story begun = new Story("s", "kill", cluster.nowMs, List.of(moment()));
    begun.onFault("f", "Broker 2 was killed", OptionalInt.empty(), "you", cluster.nowMs);
    return begun;
  }

  private void report(String node, long startedAt, long acked, long lost) {
    var clients =
        new DemoClients(
            Optional.empty(),
            Optional.empty(),
            Optional.of(new DemoClients.Check(acked, lost, 0, 0, 0, 0, 0)));
    cluster.node(
        node,
        node.charAt(0),
        Set.of(Role.BROKER),
        JsonObject.of(
            DemoClients.SECTION.name(),
            RecordJson.of(clients),
            ReportedProcess.SECTION.name(),
            RecordJson.of(new ReportedProcess("", 1, startedAt, 0, 0, 0, 0))));
  }

  /** What the checkers report, in a cluster that is whole. */
  private Moment moment() {
    cluster.nowMs += 250;
    cluster.nodes.replaceAll(
        (name, node) -> silent.contains(name) ? node : with(node, cluster.nowMs, Optional.empty()));
    Moment read = reader.read();
    var whole = new Moment.Partitions(0, 0, 0, true, Map.of(), Map.of());
    return new Moment(read.atMs(), whole, read.records(), read.p99(), read.checks(), 0, List.of());
  }

  private static NodeState with(NodeState node, long heardAtMs, Optional<NoReport> lost) {
    return new NodeState(
        node.nodeId(), node.id(), node.roles(), node.address(), heardAtMs, lost, node.report());
  }

  private void lose(String name, NoReport.Kind kind) {
    silent.add(name);
    NodeState node = cluster.nodes.get(name);
    cluster.nodes.put(name, with(node, node.heardAtMs(), Optional.of(new NoReport(kind, "lost"))));
  }

  private Story.Outcome outcome() {
    story.onFaultEnded("f", "Broker 2 is back", cluster.nowMs);
    while (!story.isOver()) {
      story.onMoment(moment());
    }
    return story.outcome();
  }

  @Test
  void restartedCheckerProvesNothingAlthoughItHasCountedMoreThanBefore() {
    report("b", 2, 500, 0);
    assertEquals(Story.Outcome.UNCHECKED, outcome());
    assertTrue(story.report().toString().contains("a node that checked them has stopped"));
  }

  @Test
  void checkerThatIsGoneIsNotMadeUpForByAnother() {
    cluster.nodes.remove("b");
    report("a", 1, 500, 0);
    assertEquals(Story.Outcome.UNCHECKED, outcome());
  }

  @Test
  void checkerThatWasOnlySilentStillCounts() {
    cluster.nodes.remove("b");
    story.onMoment(moment());
    report("b", 1, 500, 0);
    assertEquals(Story.Outcome.RECOVERED, outcome());
  }

  @Test
  void oldReportProvesNothingAboutLaterRecords() {
    report("b", 1, 500, 0);
    silent.add("b");
    assertEquals(Story.Outcome.UNCHECKED, outcome());
  }

  @Test
  void checkerThatIsSilentFromBeforeTheFaultIsMissed() {
    lose("b", NoReport.Kind.LATE);
    story = kill();
    report("a", 1, 500, 0);
    assertEquals(Story.Outcome.UNCHECKED, outcome());
  }

  @Test
  void checkerThatEndedBeforeTheFaultIsNotMissed() {
    lose("b", NoReport.Kind.GONE);
    story = kill();
    report("a", 1, 500, 0);
    assertEquals(Story.Outcome.RECOVERED, outcome());
  }

  @Test
  void lossStaysWhenItsCheckerEnds() {
    report("b", 1, 500, 3);
    story.onMoment(moment());
    lose("b", NoReport.Kind.GONE);
    assertEquals(Story.Outcome.LOST, outcome());
  }

  @Test
  void recordsThatReturnToOneCheckerHideNoLossOfAnother() {
    report("b", 1, 100, 3);
    story = kill();
    report("a", 1, 500, 3);
    report("b", 1, 500, 0);
    assertEquals(Story.Outcome.LOST, outcome());
  }

  @Test
  void lossIsToldAlthoughACheckerWasRestarted() {
    report("a", 1, 500, 3);
    report("b", 2, 10, 0);
    assertEquals(Story.Outcome.LOST, outcome());
  }
}
