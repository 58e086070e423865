package io.gofka.dashboard.area.flow;

import io.gofka.dashboard.area.group.GroupFigures;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.DemoClients.Client;
import io.gofka.dashboard.report.ReportedProducers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Who writes to a topic and who reads it. Clients that nodes run for a demo have a {@code state},
 * and can be started and stopped; they are shown also while they are stopped.
 */
final class FlowClients {
  /** On each side of the picture. */
  static final int MAX = 6;

  private final Cluster cluster;
  private final String topic;

  /** Clients stay where they are while others come. */
  private final List<String> writerOrder = new ArrayList<>();

  private final List<String> readerOrder = new ArrayList<>();

  FlowClients(Cluster cluster, String topic) {
    this.cluster = cluster;
    this.topic = topic;
  }

  private Map<String, Client> demo(Function<DemoClients, Map<String, ? extends Client>> kind) {
    Map<String, Client> found = new HashMap<>();
    for (NodeState node : cluster.nodes().values()) {
      kind.apply(node.section(DemoClients.SECTION))
          .forEach(
              (id, client) -> {
                if (client.uses(topic)) {
                  found.put(id, client);
                }
              });
    }
    return found;
  }

  /**
   * {@code {order: [client], more, of: {client: {rate, lanes: {partition: rate}, state, why}}}}.
   */
  JsonObject writers(List<Integer> lanes) {
    Map<String, Map<Integer, Double>> rates = ReportedProducers.of(cluster, topic);
    Map<String, Client> demo = demo(DemoClients::producersById);
    demo.keySet().forEach(id -> rates.computeIfAbsent(id, first -> new TreeMap<>()));
    Comparator<String> busiest = Comparator.comparingDouble(client -> -sum(rates.get(client)));
    JsonObject of = new JsonObject();
    for (String client : order(writerOrder, rates.keySet(), busiest)) {
      JsonObject shares = new JsonObject();
      rates
          .get(client)
          .forEach(
              (partition, rate) -> {
                if (lanes.contains(partition)) {
                  shares.put(partition.toString(), Math.round(rate * 10) / 10.0);
                }
              });
      of.put(
          client,
          withState(
              new JsonObject().put("rate", Math.round(sum(rates.get(client)))).put("lanes", shares),
              demo.get(client)));
    }
    return side(writerOrder, of, rates.size());
  }

  private static double sum(Map<Integer, Double> rates) {
    return rates.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** {@code {order: [group], more, of: {group: {level, words, behind, exact, reads, state}}}}. */
  JsonObject readers(List<GroupLag> groups) {
    Map<String, GroupLag> byName = new HashMap<>();
    groups.forEach(group -> byName.put(group.group(), group));
    Map<String, Client> demo = demo(DemoClients::groupsById);
    Set<String> names = new HashSet<>(byName.keySet());
    names.addAll(demo.keySet());
    Comparator<String> worst =
        Comparator.comparingLong(
            name -> byName.containsKey(name) ? -byName.get(name).steadyMs() : 0);
    // Groups that were left long ago are the furthest behind, and must not hide those that read.
    Comparator<String> unusedLast =
        Comparator.comparing(name -> !demo.containsKey(name) && byName.get(name).members() == 0);
    JsonObject of = new JsonObject();
    for (String name : order(readerOrder, names, unusedLast.thenComparing(worst))) {
      GroupLag group = byName.get(name);
      JsonObject shown =
          group == null
              ? new JsonObject().put("level", "info").put("words", "has read nothing yet")
              : RecordJson.of(GroupFigures.of(group))
                  .put("reads", Math.round(group.readsPerSecond()));
      of.put(name, withState(shown, demo.get(name)));
    }
    return side(readerOrder, of, names.size());
  }

  /** Those that are shown stay in their places; free places go to the first of the others. */
  private static List<String> order(List<String> shown, Set<String> all, Comparator<String> first) {
    shown.retainAll(all);
    all.stream()
        .filter(name -> !shown.contains(name))
        .sorted(first.thenComparing(Comparator.naturalOrder()))
        .limit(MAX - (long) shown.size())
        .forEach(shown::add);
    return shown;
  }

  private static JsonObject withState(JsonObject shown, Client demo) {
    if (demo != null) {
      shown.put("state", demo.state()).put("why", demo.why());
    }
    return shown;
  }

  private static JsonObject side(List<String> order, JsonObject of, int all) {
    return new JsonObject()
        .put("order", new JsonArray(List.copyOf(order)))
        .put("more", all - order.size())
        .put("of", of);
  }
}
