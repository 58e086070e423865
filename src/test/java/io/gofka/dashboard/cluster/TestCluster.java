package io.gofka.dashboard.cluster;

import io.gofka.common.Role;
import io.gofka.dashboard.call.Refused;
import io.gofka.metadata.image.ClusterImage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A cluster as a test makes it up, for views and calls. */
public final class TestCluster implements Cluster {
  public long nowMs = 1_000_000;
  public ClusterImage image = ClusterImage.EMPTY;
  public final SortedMap<String, NodeState> nodes = new TreeMap<>();
  public final List<ClusterEvent> events = new ArrayList<>();

  /** Details that were asked for, by section. */
  public final Map<String, JsonObject> interests = new HashMap<>();

  /** What {@link #ask} was called with, as {@code node call request}. */
  public final List<String> asked = new ArrayList<>();

  /** What {@link #ask} answers, by the call's name. */
  public final Map<String, JsonObject> answers = new HashMap<>();

  /** With what {@link #ask} fails, by the node's name. */
  public final Map<String, Refused> refusals = new HashMap<>();

  /** Whether {@link #ask} never gets an answer. */
  public boolean isSilent;

  public final Map<Gap.Part, Gap> gaps = new HashMap<>();
  public Optional<Map<String, String>> topicDefaults = Optional.empty();

  @Override
  public Optional<Gap> gap(Gap.Part part) {
    return Optional.ofNullable(gaps.get(part));
  }

  @Override
  public boolean knowsSettings(String topic) {
    return !gaps.containsKey(Gap.Part.SETTINGS);
  }

  @Override
  public Optional<Map<String, String>> topicDefaults() {
    return topicDefaults;
  }

  /** A node that has just reported. */
  public TestCluster node(String nodeId, int id, Set<Role> roles, JsonObject report) {
    nodes.put(
        nodeId,
        new NodeState(
            nodeId, id, roles, Optional.empty(), nowMs, Optional.empty(), new Report(report)));
    return this;
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public String selfNodeId() {
    return nodes.isEmpty() ? "gofka-1" : nodes.firstKey();
  }

  @Override
  public ClusterImage image() {
    return image;
  }

  @Override
  public SortedMap<String, NodeState> nodes() {
    return nodes;
  }

  @Override
  public List<ClusterEvent> events() {
    return events;
  }

  @Override
  public void tell(
      ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    events.add(new ClusterEvent(events.size() + 1, nowMs, type, level, text, about));
  }

  @Override
  public ClusterImage imageAt(long atMs) {
    return image;
  }

  /** What happens each second; a test runs it. */
  public final List<Runnable> everySecond = new ArrayList<>();

  @Override
  public void eachSecond(Runnable action) {
    everySecond.add(action);
  }

  @Override
  public AutoCloseable interest(Section<?> section, JsonObject details) {
    interests.put(section.name(), details);
    return () -> interests.remove(section.name());
  }

  @Override
  public AutoCloseable watch() {
    return () -> {};
  }

  @Override
  public Future<JsonObject> ask(String nodeId, String call, JsonObject request) {
    asked.add(nodeId + " " + call + " " + request.encode());
    if (isSilent) {
      return Future.future(never -> {});
    }
    if (refusals.containsKey(nodeId)) {
      return Future.failedFuture(refusals.get(nodeId));
    }
    JsonObject answer = answers.get(call);
    return answer == null
        ? Future.failedFuture(new Refused("nobody answers " + call))
        : Future.succeededFuture(answer);
  }
}
