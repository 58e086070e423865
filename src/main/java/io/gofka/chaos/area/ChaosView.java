package io.gofka.chaos.area;

import io.gofka.chaos.story.StoryReport;
import io.gofka.common.Role;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.metadata.image.PartitionCount;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The page Chaos: what can be broken, and a story; the latest one unless another is asked for. */
final class ChaosView implements View {
  private final Cluster cluster;
  private final Supplier<Map<Integer, PartitionCount>> led;
  private final Optional<String> wanted;

  /**
   * @param led number of partitions that each broker leads
   */
  ChaosView(Cluster cluster, Supplier<Map<Integer, PartitionCount>> led, Query query) {
    this.cluster = cluster;
    this.led = led;
    this.wanted = query.text("story");
  }

  @Override
  public JsonObject show() {
    Map<String, NodeState> nodes = cluster.nodes();
    JsonObject targets = new JsonObject();
    Map<Integer, PartitionCount> leads = led.get();
    nodes.forEach(
        (name, node) -> {
          if (!node.roles().equals(Set.of(Role.VISUALIZER))) { // Not a part of the cluster.
            targets.put(name, target(node, leads, nodes));
          }
        });
    JsonObject earlier = new JsonObject();
    Map<String, StoryReport> stories = latestStories();
    stories.forEach(
        (id, story) ->
            earlier.put(
                id,
                new JsonObject()
                    .put("title", story.title())
                    .put("at", story.at())
                    .put("outcome", story.outcome())
                    .put("said", story.said())));
    JsonObject shown =
        new JsonObject()
            .put("allowed", Abilities.anyAllowed(cluster))
            .put("nodes", targets)
            .put("earlier", earlier);
    wanted
        .or(() -> stories.keySet().stream().findFirst())
        .filter(stories::containsKey)
        .ifPresent(id -> shown.put("story", RecordJson.of(stories.get(id)).put("id", id)));
    return shown;
  }

  /** Of all nodes, by id, the latest first. */
  private Map<String, StoryReport> latestStories() {
    Map<String, StoryReport> latest = new LinkedHashMap<>();
    cluster.nodes().values().stream()
        .flatMap(node -> node.section(StoriesShell.SECTION).entrySet().stream())
        .sorted(Comparator.comparingLong(story -> -story.getValue().at()))
        .limit(StoriesShell.MAX_STORIES)
        .forEach(story -> latest.put(story.getKey(), story.getValue()));
    return latest;
  }

  private JsonObject target(
      NodeState node, Map<Integer, PartitionCount> leads, Map<String, NodeState> nodes) {
    boolean broker = node.roles().contains(Role.BROKER);
    return new JsonObject()
        .put("id", node.id())
        .put("name", NodeNames.first(nodes, node.nodeId()))
        .put("role", (broker ? Role.BROKER : Role.CONTROLLER).name().toLowerCase(Locale.ROOT))
        .put("controller", node.roles().contains(Role.CONTROLLER))
        .put("active", node.id() == cluster.image().controllerId())
        .put("leads", leads.getOrDefault(node.id(), PartitionCount.NONE).own())
        .put("allowed", node.section(Abilities.SECTION).allowed())
        .put("processes", !Abilities.ownersOf(cluster, node.nodeId()).isEmpty())
        .put("silent", MomentReader.isSilent(node))
        .put("lost", node.lost().map(NoReport::why).orElse(""));
  }
}
