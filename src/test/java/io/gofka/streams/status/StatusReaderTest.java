package io.gofka.streams.status;

import static io.gofka.streams.status.Shop.NOW_MS;
import static io.gofka.streams.status.Shop.RECORDS;
import static io.gofka.streams.status.Shop.VERSION;
import static io.gofka.streams.status.Shop.readerOf;
import static io.gofka.streams.status.Shop.report;
import static io.gofka.streams.status.Shop.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.NameKind;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusReaderTest {
  private static Application with(List<Graph.Vertex> vertices, List<Graph.Name> names) {
    Graph graph = new Graph("shop", vertices, names, List.of());
    var version = new AppVersion("other", graph, VERSION.partitions(), VERSION.parts(), List.of());
    return readerOf(RECORDS.version(version, NOW_MS)).application();
  }

  private static Graph.Vertex vertex(int id, int subtopology, Integer... inputs) {
    return new Graph.Vertex(id, subtopology, "v", List.of(inputs), "", "", "state");
  }

  @Test
  void firstIdentityAndLastReportsCount() {
    var last =
        new InstanceReport(
            "a",
            VERSION.hash(),
            NOW_MS,
            List.of(
                task("orders-0", Phase.STUCK, 7, 100), task("orders-1", Phase.RESTORING, 9, -1)),
            List.of(new InstanceReport.Operator(3, 40, 2, 1.25)));
    Application app =
        readerOf(
                RECORDS.identity(new UUID(0, 0), NOW_MS),
                RECORDS.report(report("a", 5_000)),
                RECORDS.report(report("b", 0)),
                RECORDS.report(last),
                RECORDS.gone("b", NOW_MS))
            .application();
    assertEquals(
        new Application(
            "shop",
            Optional.of(Shop.ID),
            List.of(VERSION),
            List.of(last),
            Optional.empty(),
            List.of(),
            List.of()),
        app);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "7",
        "{",
        "{}",
        "{\"format\":2}",
        "{\"format\":1}",
        "{\"format\":1,\"version\":3,\"subtopologies\":[null]}"
      })
  void valueThatCannotBeReadIsNamedAndTheRestIsKept(String value) {
    StatusReader reader = readerOf();
    reader.add("version/x".getBytes(UTF_8), value.getBytes(UTF_8));
    reader.add("instance/y".getBytes(UTF_8), value.getBytes(UTF_8));
    reader.add("instance/z".getBytes(UTF_8), ("{\"a\":" + "[".repeat(500_000)).getBytes(UTF_8));
    reader.add(null, null);
    Application app = reader.application();
    assertEquals(List.of(VERSION), app.versions());
    assertTrue(app.unreadVersions().get(0).startsWith("version/x: "));
    assertEquals(2, app.unreadReports().size());
  }

  @Test
  void graphThatCannotBeShownKeepsItsNames() {
    List<Graph.Name> names = VERSION.graph().names();
    List<Graph.Vertex> deep =
        IntStream.range(0, 1_500)
            .mapToObj(i -> i == 0 ? vertex(0, 0) : vertex(i, 0, i - 1))
            .toList();
    for (var vertices :
        List.of(
            deep,
            List.of(vertex(0, 0), vertex(1, 0, 0, 1)),
            List.of(vertex(0, 0), vertex(0, 0, 0)),
            List.of(vertex(0, 2)))) {
      assertEquals(
          new Graph("shop", List.of(), names, List.of()),
          with(vertices, names).versions().get(1).graph());
    }
  }

  @Test
  void onlyTheNewestOfTooManyReportsAreKept() {
    StatusReader reader = readerOf();
    IntStream.range(0, 1_500).forEach(i -> Shop.add(reader, RECORDS.report(report("i" + i, 0))));
    Application app = reader.application();
    assertEquals("i500", app.reports().get(0).id());
    assertEquals(1, app.unreadReports().size());
  }

  @Test
  void reportOfVeryManyTasksFitsIntoARecord() {
    var tasks = IntStream.range(0, 20_000).mapToObj(i -> task("orders-" + i, Phase.STUCK, i, i));
    var record = RECORDS.report(report("a", 0, tasks.toArray(InstanceReport.Task[]::new)));
    assertTrue(record.value().length < 1_000_000);
    assertTrue(readerOf(record).application().reports().get(0).tasks().size() > 1_000);
  }

  @Test
  void topicOfSomebodyElseIsNotReadToItsEnd() {
    StatusReader other = new StatusReader("video");
    StatusReader ours = readerOf();
    for (int i = 0; i < 2_000; i++) {
      other.add("id/7".getBytes(UTF_8), new byte[1]);
      ours.add("id/7".getBytes(UTF_8), new byte[1]);
    }
    assertTrue(other.isOtherTopic());
    assertFalse(other.application().exists());
    assertFalse(ours.isOtherTopic());
  }

  @Test
  void resetDeletesTheTopicsOfAllVersionsAndNoOthers() {
    List<Graph.Name> names =
        List.of("old", "eu.counts", "", "x".repeat(300)).stream()
            .map(name -> new Graph.Name(name, NameKind.AGGREGATE, "", List.of()))
            .toList();
    assertEquals(
        List.of(
            "shop.by-customer.repartition",
            "shop.dropcounts",
            "shop.queries",
            "shop.hourly.changelog",
            "shop.old.changelog",
            "shop.streams"),
        Reset.topicsOf(
            with(List.of(new Graph.Vertex(0, 0, "v", List.of(), "a", "shop.out", "b")), names)));
  }

  @Test
  void resetDeletesTheTableOfATopicWithDots() {
    var table = new Graph.Name("db.addresses", NameKind.TABLE, "", List.of());
    List<String> topics = Reset.topicsOf(with(List.of(), List.of(table)));
    assertTrue(
        topics.containsAll(List.of("shop.db.addresses.changelog", "shop.db.addresses.fillstate")),
        topics::toString);
  }
}
