package io.gofka.dashboard.area.transaction;

import io.gofka.client.OpenTransaction.State;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.dashboard.area.node.NodeName;
import io.gofka.dashboard.area.transaction.ShownTransaction.Coordinated;
import io.gofka.dashboard.area.transaction.ShownTransaction.Part;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The open transactions of the whole cluster, from the reports of its brokers.
 *
 * <p>Reports are read at different moments, so a partition may still report a transaction that its
 * coordinator has finished. It is shown as orphaned only when that has lasted {@link #CONFIRM_MS}.
 */
final class OpenTransactions {
  /** More than two reports of each node. */
  static final long CONFIRM_MS = 2_500;

  /** After a longer time without a look, what was seen before says nothing. */
  private static final long MAX_GAP_MS = 5_000;

  /**
   * @param open hanging ones first, then the oldest
   * @param count of open ones, with those that were left out of the reports
   * @param ended as reported, the latest first
   * @param silent names of brokers whose transactions are missing
   * @param unconfirmed whether something is left out that may turn out to be orphaned
   */
  record Picture(
      List<ShownTransaction> open,
      int count,
      List<JsonObject> ended,
      List<String> silent,
      boolean unconfirmed) {}

  private final Cluster cluster;
  private Map<String, Long> unownedSinceMs = Map.of();
  private long lookedMs;

  OpenTransactions(Cluster cluster) {
    this.cluster = cluster;
  }

  Picture look() {
    long nowMs = cluster.nowMs();
    Map<Integer, JsonObject> coordinators = new TreeMap<>();
    Map<String, Part> parts = new HashMap<>();
    List<String> silent = new ArrayList<>();
    for (NodeState node : cluster.nodes().values()) {
      JsonObject section =
          node.lost().isEmpty() ? node.section(TransactionReport.SECTION) : new JsonObject();
      for (var reported : section.getJsonObject("partitions", new JsonObject())) {
        parts.put(reported.getKey(), Part.read((JsonObject) reported.getValue()));
      }
      if (section.containsKey("coordinator")) {
        coordinators.put(node.id(), section.getJsonObject("coordinator"));
      } else if (cluster.image().broker(node.id()).filter(it -> it.isActive()).isPresent()) {
        silent.add(NodeName.of(node));
      }
    }
    Map<Long, List<Part>> unowned =
        parts.values().stream()
            .sorted(Comparator.comparingLong(Part::beganMs).thenComparing(Part::partition))
            .collect(Collectors.groupingBy(Part::producerId));
    Map<String, ShownTransaction> open = new HashMap<>();
    int leftOut = 0;
    long cutAtMs = Long.MAX_VALUE;
    for (JsonObject coordinator : coordinators.values()) {
      JsonObject listed = coordinator.getJsonObject("open", new JsonObject());
      for (String id : listed.fieldNames()) {
        // While it moves, two coordinators may report it.
        open.computeIfAbsent(id, first -> claim(id, listed.getJsonObject(id), unowned));
      }
      leftOut += coordinator.getInteger("count", 0) - listed.size();
      cutAtMs = Math.min(cutAtMs, coordinator.getLong("cutAt", Long.MAX_VALUE));
    }
    boolean complete = coordinators.keySet().containsAll(coordinatorIds(cluster.image()));
    List<ShownTransaction> all = new ArrayList<>(open.values());
    all.addAll(confirmed(unowned, cutAtMs, complete ? State.ORPHANED : State.UNKNOWN, nowMs));
    all.sort(
        Comparator.comparing((ShownTransaction each) -> !each.isHanging(nowMs))
            .thenComparingLong(ShownTransaction::beganMs)
            .thenComparing(ShownTransaction::key));
    boolean unconfirmed = unownedSinceMs.values().stream().anyMatch(at -> nowMs - at < CONFIRM_MS);
    return new Picture(all, all.size() + leftOut, ended(coordinators), silent, unconfirmed);
  }

  /** With a negative id when a partition of the state topic has no leader. */
  private static Set<Integer> coordinatorIds(ClusterImage image) {
    return image.topic(TopicImage.TRANSACTION_STATE).stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(PartitionImage::leader)
        .collect(Collectors.toSet());
  }

  /** Takes the parts that belong to this transaction out of {@code unowned}. */
  private ShownTransaction claim(String id, JsonObject reported, Map<Long, List<Part>> unowned) {
    long producerId = reported.getLong("producer");
    State state = state(reported.getString("state"));
    JsonArray named = reported.getJsonArray("partitions", new JsonArray());
    int count = reported.getInteger("count");
    boolean namesAll = state == State.ONGOING && named.size() == count;
    Map<Boolean, List<Part>> owned =
        unowned.getOrDefault(producerId, List.of()).stream()
            .collect(
                Collectors.partitioningBy(
                    part -> !namesAll || named.contains(part.partition().toString())));
    unowned.put(producerId, owned.get(false));
    long beganMs = reported.getLong("began");
    return new ShownTransaction(
        Optional.of(
            new Coordinated(
                id, reported.getInteger("timeout"), reported.getString("client", ""), count)),
        producerId,
        reported.getInteger("epoch"),
        state,
        beganMs < 0 ? cluster.nowMs() : beganMs,
        owned.get(true));
  }

  private static State state(String name) {
    return switch (TransactionState.named(name).orElse(TransactionState.PREPARE_ABORT)) {
      case ONGOING -> State.ONGOING;
      case PREPARE_COMMIT -> State.COMMITTING;
      default -> State.ABORTING;
    };
  }

  /**
   * @param cutAtMs a transaction that began later may be known to a coordinator that has left it
   *     out
   */
  private List<ShownTransaction> confirmed(
      Map<Long, List<Part>> unowned, long cutAtMs, State state, long nowMs) {
    Map<String, Long> before = nowMs - lookedMs > MAX_GAP_MS ? Map.of() : unownedSinceMs;
    Map<String, Long> since = new HashMap<>();
    List<ShownTransaction> found = new ArrayList<>();
    unowned.forEach(
        (producerId, parts) -> {
          List<Part> lasting = new ArrayList<>();
          for (Part part : parts) {
            if (part.beganMs() < cutAtMs - CONFIRM_MS) {
              long sinceMs = before.getOrDefault(part.key(), nowMs);
              since.put(part.key(), sinceMs);
              if (nowMs - sinceMs >= CONFIRM_MS) {
                lasting.add(part);
              }
            }
          }
          if (!lasting.isEmpty()) {
            Part first = lasting.get(0);
            found.add(
                new ShownTransaction(
                    Optional.empty(), producerId, first.epoch(), state, first.beganMs(), lasting));
          }
        });
    unownedSinceMs = since;
    lookedMs = nowMs;
    return found;
  }

  private static List<JsonObject> ended(Map<Integer, JsonObject> coordinators) {
    return coordinators.values().stream()
        .flatMap(each -> each.getJsonArray("ended", new JsonArray()).stream())
        .map(JsonObject.class::cast)
        .sorted(Comparator.comparing((JsonObject each) -> each.getLong("at")).reversed())
        .limit(TransactionReport.MOST_ENDED)
        .toList();
  }
}
