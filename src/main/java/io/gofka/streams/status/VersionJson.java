package io.gofka.streams.status;

import static io.gofka.streams.status.Fields.array;

import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.NameKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The value of a record {@code version/HASH}. */
final class VersionJson {
  /** Of each list. A record of 1 MB has no room for more. */
  private static final int MAX_ENTRIES = 20_000;

  private static final int MAX_PARTITIONS = 1_000_000;
  private static final int MAX_SHOWN_VERTICES = 2_000;
  private static final int MAX_SHOWN_INPUTS = 8;

  /** {@link Graph#lines} recurses this deep. */
  private static final int MAX_SHOWN_DEPTH = 200;

  private VersionJson() {}

  static JsonObject of(AppVersion version) {
    // The codecs are no part of the hash, so a program has the same hash in all releases.
    return of(version.graph())
        .put(
            "names",
            array(
                version.graph().names(),
                name -> of(name).put("codecs", new JsonArray(name.codecs()))))
        .put(
            "topics",
            array(
                version.partitions().entrySet(),
                topic -> JsonObject.of("name", topic.getKey(), "partitions", topic.getValue())))
        .put(
            "subtopologies",
            array(
                version.parts(), part -> JsonObject.of("name", part.name(), "tasks", part.tasks())))
        .put("timed", new JsonArray(version.timed()));
  }

  static JsonObject of(Graph graph) {
    return new JsonObject()
        .put("vertices", array(graph.vertices(), VersionJson::of))
        .put("names", array(graph.names(), VersionJson::of))
        .put("globalTables", new JsonArray(graph.globalTables()));
  }

  private static JsonObject of(Graph.Vertex vertex) {
    return new JsonObject()
        .put("id", vertex.id())
        .put("subtopology", vertex.subtopology())
        .put("label", vertex.label())
        .put("inputs", new JsonArray(vertex.inputs()))
        .put("reads", vertex.reads())
        .put("writes", vertex.writes())
        .put("changelog", vertex.changelog());
  }

  private static JsonObject of(Graph.Name name) {
    return new JsonObject()
        .put("name", name.name())
        .put("kind", name.kind().name())
        .put("windows", name.windows())
        .put("follows", new JsonArray(name.follows()));
  }

  static AppVersion read(String application, String hash, Fields version) {
    List<AppVersion.Part> parts =
        version.objects(
            "subtopologies",
            MAX_ENTRIES,
            part -> new AppVersion.Part(part.text("name"), part.upTo("tasks", MAX_PARTITIONS)));
    List<Graph.Vertex> vertices = version.objects("vertices", MAX_ENTRIES, VersionJson::vertex);
    Map<String, Integer> partitions = new TreeMap<>();
    for (Fields topic : version.objects("topics", MAX_ENTRIES, topic -> topic)) {
      partitions.put(topic.text("name"), topic.upTo("partitions", MAX_PARTITIONS));
    }
    Graph graph =
        new Graph(
            application,
            canBeShown(vertices, parts.size()) ? vertices : List.of(),
            version.objects("names", MAX_ENTRIES, VersionJson::name),
            version.texts("globalTables", MAX_ENTRIES));
    return new AppVersion(hash, graph, partitions, parts, version.ids("timed", MAX_ENTRIES));
  }

  private static Graph.Vertex vertex(Fields vertex) {
    return new Graph.Vertex(
        vertex.upTo("id", Integer.MAX_VALUE),
        vertex.upTo("subtopology", Integer.MAX_VALUE),
        vertex.text("label"),
        vertex.ids("inputs", MAX_ENTRIES),
        vertex.text("reads"),
        vertex.text("writes"),
        vertex.text("changelog"));
  }

  private static Graph.Name name(Fields name) {
    return new Graph.Name(
        name.text("name"),
        NameKind.valueOf(name.text("kind")),
        name.text("windows"),
        name.texts("follows", MAX_ENTRIES),
        name.optional("codecs", field -> name.texts(field, MAX_ENTRIES)).orElse(List.of()));
  }

  /** Whether it is within the bounds, and each vertex comes once and after its inputs. */
  private static boolean canBeShown(List<Graph.Vertex> vertices, int parts) {
    Map<Integer, Integer> depths = new HashMap<>();
    for (Graph.Vertex vertex : vertices) {
      int depth =
          1
              + vertex.inputs().stream()
                  .mapToInt(input -> depths.getOrDefault(input, MAX_SHOWN_DEPTH))
                  .max()
                  .orElse(0);
      if (depth > MAX_SHOWN_DEPTH
          || vertex.inputs().size() > MAX_SHOWN_INPUTS
          || vertex.subtopology() >= parts
          || depths.put(vertex.id(), depth) != null) {
        return false;
      }
    }
    return vertices.size() <= MAX_SHOWN_VERTICES;
  }
}
