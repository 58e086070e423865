package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The section {@code stories} of this node's report: the stories that it writes. */
final class StorySource implements ReportSource<JsonObject> {
  private static final Section<JsonObject> SECTION = new Section<>("stories") {};

  private final StoriesShell stories;

  StorySource(StoriesShell stories) {
    this.stories = stories;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    stories.tick();
    return Future.succeededFuture(stories.report());
  }

  /** The stories of all nodes by id, the latest first. */
  static Map<String, JsonObject> all(Collection<NodeState> nodes) {
    Map<String, JsonObject> all = new LinkedHashMap<>();
    nodes.stream()
        .flatMap(node -> node.section(SECTION).stream())
        .filter(entry -> entry.getValue() instanceof JsonObject)
        .sorted(
            Comparator.comparingLong(entry -> -((JsonObject) entry.getValue()).getLong("at", 0L)))
        .limit(StoriesShell.MAX_STORIES)
        .forEach(entry -> all.put(entry.getKey(), (JsonObject) entry.getValue()));
    return all;
  }
}
