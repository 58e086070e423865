package io.gofka.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gofka.common.HostPort;
import io.gofka.dashboard.cluster.Section.Mapped;
import io.gofka.dashboard.feed.MergePatch;
import io.gofka.dashboard.report.ReportedConnection;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.dashboard.report.ReportedProcess;
import io.gofka.dashboard.report.ReportedProducers;
import io.gofka.dashboard.report.ReportedPush;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedSample;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.dashboard.report.ReportedTransactions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes of different releases read each other's reports. The file has shortened reports of a demo
 * cluster of release 0.1.0, with entries added for the fields that the demo did not have.
 */
class ReleasedReportTest {
  private static final List<Section<?>> SECTIONS =
      List.of(
          ReportedProcess.SECTION,
          ReportedDisk.SECTION,
          ReportedTraffic.SECTION,
          ReportedRequests.SECTION,
          ReportedConnection.SECTION,
          ReportedPush.SECTION,
          ReportedProducers.SECTION,
          ReportedSample.SECTION,
          ReportedPartition.SECTION,
          ReportedGroup.SECTION,
          ReportedTransactions.SECTION,
          ReportedRaft.SECTION,
          VisualizerSource.SECTION,
          ReportedEvents.SECTION);

  private static JsonObject released(String node) throws IOException {
    try (InputStream file =
        ReleasedReportTest.class.getResourceAsStream("/dashboard/reports-0.1.0.json")) {
      return new JsonObject(Buffer.buffer(file.readAllBytes())).getJsonObject(node);
    }
  }

  private static NodeState node(Report report) {
    return new NodeState("gofka-1", 1, Set.of(), Optional.empty(), 1, Optional.empty(), report);
  }

  private static NodeState node(String report) {
    return node(new Report(new JsonObject(report)));
  }

  private static <T> Object writtenAgain(Report report, Section<T> section) {
    return section.write(report.find(section).orElseThrow(), Mapped.NONE).json();
  }

  @ParameterizedTest
  @ValueSource(strings = {"broker", "leader", "follower"})
  void whatWasReadIsWrittenAsTheSameText(String node) throws IOException {
    JsonObject released = released(node);
    Report report = new Report(released);
    JsonObject written = new JsonObject();
    for (String name : released.fieldNames()) {
      Section<?> section =
          SECTIONS.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
      written.put(name, writtenAgain(report, section));
    }
    assertEquals(released.encodePrettily(), written.encodePrettily());
  }

  @Test
  void renamedFieldsHaveTheirValues() {
    NodeState node =
        node(
            """
        {"partitions": {"orders": {"4":
           {"start": 1, "end": 2, "hw": 3, "size": 4, "in": 5.5, "records": 6.5, "followers": {"7": 8}}}},
         "transactions": {"partitions": {"orders-4 1": {"topic": "orders", "partition": 4,
           "producer": 1, "epoch": 2, "first": 3, "held": 5, "began": 6, "wrote": 7}}}}""");
    assertEquals(
        new ReportedPartition(1, 2, 3, 4, 5.5, 6.5, Map.of(7, 8L)),
        node.section(ReportedPartition.SECTION).get("orders").get(4));
    assertEquals(
        new ReportedTransactions.Part("orders", 4, 1, 2, 3, 5, 6, 7),
        node.section(ReportedTransactions.SECTION).partitions().get("orders-4 1"));
  }

  @Test
  void whatIsUnknownIsIgnoredAndWhatIsMissingIsEmpty() {
    NodeState node =
        node(
            """
        {"weather": {"sun": true}, "groups": {"billing": {"colour": ["red"]}}, "raft": {"term": 3}}""");
    assertEquals(Map.of("billing", ReportedGroup.UNKNOWN), node.section(ReportedGroup.SECTION));
    assertEquals(
        new ReportedRaft("", 3, "", 0, 0, 0, 0, Map.of(), List.of(), Map.of()),
        node.section(ReportedRaft.SECTION));
    assertEquals(Optional.empty(), node.find(ReportedTraffic.SECTION));
    assertEquals(Optional.empty(), node.section(ReportedTraffic.SECTION).in());
    assertEquals(Map.of(), node.section(ReportedPartition.SECTION));
  }

  @Test
  void whatCannotBeReadIsLeftOutAndTheRestCounts() {
    NodeState node =
        node(
            """
        {"raft": {"term": "three"},
         "partitions": {"clicks": 7, "orders": {"first": {}, "1": {"end": [2]}, "2": {"end": 9}}},
         "visualizers": {"one": "nowhere", "two": "127.0.0.1:9"}}""");
    assertEquals(Optional.empty(), node.find(ReportedRaft.SECTION));
    assertEquals(List.of(), node.section(ReportedRaft.SECTION).elections());
    assertEquals(
        Map.of("orders", Map.of(2, new ReportedPartition(0, 9, 0, 0, 0, 0, Map.of()))),
        node.section(ReportedPartition.SECTION));
    assertEquals(
        Map.of("two", new HostPort("127.0.0.1", 9)), VisualizerSource.in(Stream.of(node.report())));
  }

  @Test
  void onlyWhatHasChangedIsReadAgain() {
    Report first =
        new Report(
            new JsonObject(
                """
        {"raft": {"term": 3}, "partitions": {"clicks": {"0": {}}, "orders": {"0": {}, "1": {}}}}"""));
    ReportedRaft raft = node(first).section(ReportedRaft.SECTION);
    var before = node(first).section(ReportedPartition.SECTION);
    JsonObject change = new JsonObject("{\"partitions\": {\"orders\": {\"1\": {\"end\": 9}}}}");
    NodeState later = node(first.next(MergePatch.merged(first.json(), change)));
    var after = later.section(ReportedPartition.SECTION);
    assertSame(raft, later.section(ReportedRaft.SECTION));
    assertSame(before.get("clicks"), after.get("clicks"));
    assertSame(before.get("orders").get(0), after.get("orders").get(0));
    assertEquals(9, after.get("orders").get(1).endOffset());
  }

  @Test
  void onlyWhatHasChangedIsWrittenAgain() {
    var idle = new ReportedPartition(0, 1, 1, 0, 0, 0, Map.of());
    var busy = new ReportedPartition(0, 2, 1, 0, 0, 0, Map.of());
    Mapped before =
        ReportedPartition.SECTION.write(
            Map.of("clicks", Map.of(0, idle), "orders", Map.of(0, idle, 1, idle)), Mapped.NONE);
    Mapped after =
        ReportedPartition.SECTION.write(
            Map.of("clicks", Map.of(0, idle), "orders", Map.of(1, busy)), before);
    JsonObject sent =
        Report.of(Map.of(ReportedPartition.SECTION, before)).json().getJsonObject("partitions");
    JsonObject next =
        Report.of(Map.of(ReportedPartition.SECTION, after)).json().getJsonObject("partitions");
    assertSame(sent.getJsonObject("clicks").getMap(), next.getJsonObject("clicks").getMap());
    assertEquals(
        "{\"orders\":{\"1\":{\"end\":2},\"0\":null}}", MergePatch.between(sent, next).encode());
  }
}
