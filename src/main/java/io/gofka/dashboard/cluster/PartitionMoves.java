package io.gofka.dashboard.cluster;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.PartitionCount;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Events about leaders and copies of partitions. What concerns many partitions in a short time is
 * one event, also when the controller changes them in several steps.
 */
final class PartitionMoves {
  /** What happened to which broker; {@link PartitionImage#NO_LEADER} for none. */
  private record Kind(ClusterEvent.Type type, int broker) {}

  /** The partitions of one event. */
  private static final class Movement {
    private final long number;
    private final long firstMs;
    private final SortedSet<Integer> to = new TreeSet<>();
    private TopicPartition first;
    private PartitionCount partitions = PartitionCount.NONE;
    private long lastMs;

    Movement(long number, long firstMs) {
      this.number = number;
      this.firstMs = firstMs;
    }
  }

  private final EventLog log;
  private final Map<Kind, Movement> open = new LinkedHashMap<>();

  PartitionMoves(EventLog log) {
    this.log = log;
  }

  void onChange(ClusterImage before, ImageChange change, long atMs) {
    open.values().removeIf(movement -> atMs - movement.lastMs > ClusterEvent.GROWS_MS);
    Map<Kind, Movement> touched = new LinkedHashMap<>();
    for (TopicImage topic : change.changedTopics()) {
      TopicImage old = before.topicsById().get(topic.id());
      if (old != null) {
        int common = Math.min(old.partitions().size(), topic.partitions().size());
        for (int index = 0; index < common; index++) {
          PartitionImage was = old.partitions().get(index);
          PartitionImage is = topic.partitions().get(index);
          if (was.partitionEpoch() != is.partitionEpoch()) {
            compare(new TopicPartition(topic.name(), index), was, is, atMs, touched);
          }
        }
      }
    }
    touched.forEach((kind, movement) -> write(change.image(), kind, movement));
  }

  private void compare(
      TopicPartition name,
      PartitionImage was,
      PartitionImage is,
      long atMs,
      Map<Kind, Movement> touched) {
    if (was.leader() != is.leader()) {
      Kind kind =
          is.hasLeader()
              ? new Kind(ClusterEvent.Type.LEADERS_MOVED, was.leader())
              : new Kind(ClusterEvent.Type.LEADERS_LOST, PartitionImage.NO_LEADER);
      Movement movement = add(kind, name, atMs, touched);
      if (is.hasLeader()) {
        movement.to.add(is.leader());
      }
    }
    for (int broker : was.isr()) {
      if (is.isOutOfSync(broker)) {
        add(new Kind(ClusterEvent.Type.COPIES_BEHIND, broker), name, atMs, touched);
      }
    }
    for (int broker : is.isr()) {
      if (was.isOutOfSync(broker)) {
        add(new Kind(ClusterEvent.Type.COPIES_IN_SYNC, broker), name, atMs, touched);
      }
    }
  }

  private Movement add(Kind kind, TopicPartition name, long atMs, Map<Kind, Movement> touched) {
    Movement movement =
        open.computeIfAbsent(
            kind,
            same ->
                new Movement(log.add(atMs, kind.type(), Level.INFO, "", new JsonObject()), atMs));
    if (movement.partitions.all() == 0) {
      movement.first = name;
    }
    movement.partitions = movement.partitions.plus(PartitionCount.one(name.topic()));
    movement.lastMs = atMs;
    touched.put(kind, movement);
    return movement;
  }

  private void write(ClusterImage image, Kind kind, Movement movement) {
    String what =
        movement.partitions.all() == 1 ? movement.first.toString() : movement.partitions.text();
    JsonObject about = new JsonObject().put("partitions", movement.partitions.all());
    if (movement.partitions.internal() > 0) {
      about.put("internal", movement.partitions.internal());
    }
    if (movement.lastMs > movement.firstMs) {
      about.put("lastAt", movement.lastMs);
    }
    if (kind.broker() != PartitionImage.NO_LEADER) {
      about.put("broker", kind.broker());
    }
    if (movement.partitions.all() == 1) {
      about.put("topic", movement.first.topic()).put("partition", movement.first.partition());
    }
    boolean one = movement.partitions.all() == 1;
    switch (kind.type()) {
      case LEADERS_LOST ->
          log.update(
              movement.number, Level.BAD, what + (one ? " has" : " have") + " no leader.", about);
      case LEADERS_MOVED -> {
        boolean found = kind.broker() == PartitionImage.NO_LEADER;
        log.update(
            movement.number,
            found || !image.isActive(kind.broker()) ? Level.OK : Level.INFO,
            brokers(movement.to)
                + (movement.to.size() == 1 ? " leads " : " lead ")
                + what
                + (found
                    ? (one ? ", which" : " that") + " had no leader."
                    : (one ? ", which" : " that") + " broker " + kind.broker() + " led."),
            about);
      }
      case COPIES_BEHIND ->
          log.update(
              movement.number,
              Level.WARN,
              "Broker " + kind.broker() + " is no longer in sync for " + what + ".",
              about);
      default ->
          log.update(
              movement.number,
              Level.OK,
              "Broker " + kind.broker() + " is in sync again for " + what + ".",
              about);
    }
  }

  private static String brokers(SortedSet<Integer> ids) {
    if (ids.size() == 1) {
      return "Broker " + ids.first();
    }
    if (ids.size() > 4) {
      return ids.size() + " brokers";
    }
    String first =
        ids.headSet(ids.last()).stream().map(String::valueOf).collect(Collectors.joining(", "));
    return "Brokers " + first + " and " + ids.last();
  }
}
