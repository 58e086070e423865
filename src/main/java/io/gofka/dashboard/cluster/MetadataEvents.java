package io.gofka.dashboard.cluster;

import static io.gofka.dashboard.cluster.ClusterEvent.Type.MIRROR_CHANGED;

import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.metadata.controller.LostLogs;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.StoredMinIsr;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/** Turns changes of the metadata into events with sentences for people. */
final class MetadataEvents {
  /** More topics at once are only counted. */
  private static final int MOST_BY_NAME = 3;

  private static final ConfigResource BALANCING = ConfigResource.topic(BalancingImage.NAME);

  private final EventLog log;
  private final PartitionMoves moves;

  /** Brokers that have registered for the first time and are not active yet. */
  private final Set<Integer> joining = new HashSet<>();

  private int lastController = -1;

  MetadataEvents(EventLog log) {
    this.log = log;
    this.moves = new PartitionMoves(log);
  }

  /** The state from which on changes are told. */
  void begin(ClusterImage image) {
    lastController = image.controllerId();
  }

  void onChange(ClusterImage before, ImageChange change, long atMs) {
    controller(before, change.image(), atMs);
    change.changedBrokers().stream()
        .sorted()
        .forEach(
            id -> {
              broker(id, before.brokers().get(id), change.image(), atMs);
              lostData(id, before, change.image(), atMs);
            });
    for (String name : change.changedMirrors()) {
      mirror(name, before.mirrors().mirror(name), change.image().mirrors().mirror(name), atMs);
    }
    topics(before, change, atMs);
    moves.onChange(before, change, atMs);
    if (!change.changedMirroredTopics().isEmpty()) {
      mirroredTopics(before, change, atMs);
    }
    for (ConfigResource resource : change.changedConfigs()) {
      settings(before, change, resource, atMs);
    }
    if (change.changedConfigs().contains(BALANCING)) {
      balancing(before, change.image(), atMs);
    }
  }

  private void balancing(ClusterImage before, ClusterImage after, long atMs) {
    Optional<BalancingImage.Event> event = BalancingImage.in(after).event();
    if (event.isPresent() && !event.equals(BalancingImage.in(before).event())) {
      Level level = event.get().warning() ? Level.WARN : Level.INFO;
      log.add(atMs, ClusterEvent.Type.BALANCING, level, event.get().text(), new JsonObject());
    }
  }

  private void controller(ClusterImage before, ClusterImage after, long atMs) {
    int id = after.controllerId();
    if (id == before.controllerId()) {
      return;
    }
    if (id < 0) {
      log.add(
          atMs,
          ClusterEvent.Type.CONTROLLER_LOST,
          Level.WARN,
          "Controller " + before.controllerId() + " is no longer active; an election is under way.",
          new JsonObject().put("controller", before.controllerId()));
    } else {
      log.add(
          atMs,
          ClusterEvent.Type.CONTROLLER_ELECTED,
          lastController < 0 || lastController == id ? Level.INFO : Level.OK,
          "Controller "
              + id
              + " was elected"
              + (lastController < 0 || lastController == id
                  ? "."
                  : ", after controller " + lastController + "."),
          new JsonObject().put("controller", id));
      lastController = id;
    }
  }

  private void broker(int id, BrokerImage was, ClusterImage image, long atMs) {
    BrokerImage is = image.brokers().get(id);
    if (is == null) {
      joining.remove(id);
      tell(atMs, ClusterEvent.Type.BROKER_LEFT, Level.INFO, id, "has left the cluster.");
    } else if (was == null && is.fenced()) {
      joining.add(id);
    } else if (was == null || (was.fenced() && !is.fenced() && joining.remove(id))) {
      tell(atMs, ClusterEvent.Type.BROKER_REGISTERED, Level.INFO, id, "is new in the cluster.");
    } else if (was.fenced() && !is.fenced()) {
      tell(atMs, ClusterEvent.Type.BROKER_BACK, Level.OK, id, "is back.");
    } else if (!was.fenced() && is.fenced()) {
      if (was.inControlledShutdown()) {
        tell(atMs, ClusterEvent.Type.BROKER_FENCED, Level.INFO, id, "has stopped.");
      } else if (is.epoch() < 0) { // A polled cluster tells neither epochs nor the reason.
        tell(atMs, ClusterEvent.Type.BROKER_FENCED, Level.WARN, id, "has stopped, or was fenced.");
      } else if (was.epoch() != is.epoch()) {
        tell(atMs, ClusterEvent.Type.BROKER_FENCED, Level.WARN, id, "has restarted.");
      } else {
        tell(
            atMs,
            ClusterEvent.Type.BROKER_FENCED,
            Level.WARN,
            id,
            "was fenced: it sent no heartbeats, or its disk is stalled.");
      }
    }
  }

  private void lostData(int id, ClusterImage before, ClusterImage after, long atMs) {
    BrokerImage was = before.brokers().get(id);
    BrokerImage is = after.brokers().get(id);
    if (was != null && is != null && was.epoch() != is.epoch()) {
      JsonObject about = new JsonObject().put("broker", id);
      LostLogs.of(before, was, is.logDirs())
          .filter(LostLogs::isLoss)
          .ifPresent(
              lost -> log.add(atMs, ClusterEvent.Type.DATA_LOST, Level.WARN, lost + ".", about));
    }
  }

  private void tell(long atMs, ClusterEvent.Type type, Level level, int broker, String what) {
    log.add(
        atMs, type, level, "Broker " + broker + ' ' + what, new JsonObject().put("broker", broker));
  }

  private void topics(ClusterImage before, ImageChange change, long atMs) {
    List<TopicImage> created = new ArrayList<>();
    for (TopicImage topic : change.changedTopics()) {
      TopicImage old = before.topicsById().get(topic.id());
      if (old == null && !topic.internal()) {
        created.add(topic);
      } else if (old != null && old.partitions().size() != topic.partitions().size()) {
        log.add(
            atMs,
            ClusterEvent.Type.TOPIC_CHANGED,
            Level.INFO,
            String.format(
                Locale.ROOT,
                "%s has %,d partitions instead of %,d.",
                topic.name(),
                topic.partitions().size(),
                old.partitions().size()),
            new JsonObject().put("topic", topic.name()));
      }
    }
    several(
        created,
        ClusterEvent.Type.TOPIC_CREATED,
        Level.INFO,
        "created",
        topic ->
            topic.partitions().size() == 1
                ? " with one partition"
                : String.format(Locale.ROOT, " with %,d partitions", topic.partitions().size()),
        atMs);
    several(
        change.deletedTopics(),
        ClusterEvent.Type.TOPIC_DELETED,
        Level.INFO,
        "deleted",
        topic -> "",
        atMs);
  }

  private void mirror(String name, Optional<MirrorImage> was, Optional<MirrorImage> is, long atMs) {
    if (was.isPresent() != is.isPresent()) {
      String done = is.map(it -> "created. It copies from " + it.source()).orElse("removed");
      String text = "Mirror " + name + " was " + done + ".";
      log.add(atMs, MIRROR_CHANGED, Level.INFO, text, new JsonObject().put("mirror", name));
    }
  }

  private void mirroredTopics(ClusterImage before, ImageChange change, long atMs) {
    ClusterImage after = change.image();
    List<TopicImage> stopped = new ArrayList<>();
    List<TopicImage> promoted = new ArrayList<>();
    for (UUID id : change.changedMirroredTopics()) {
      State was = before.mirrors().topic(id).map(MirroredTopicImage::state).orElse(null);
      State is = after.mirrors().topic(id).map(MirroredTopicImage::state).orElse(was);
      if (is != was && (is == State.STOPPED || is == State.PROMOTED)) {
        (is == State.STOPPED ? stopped : promoted).add(after.topicsById().get(id));
      }
    }
    several(stopped, MIRROR_CHANGED, Level.BAD, "stopped by the mirror", topic -> "", atMs);
    several(promoted, MIRROR_CHANGED, Level.OK, "promoted", topic -> " and accepts writes", atMs);
  }

  private void several(
      List<TopicImage> topics,
      ClusterEvent.Type type,
      Level level,
      String done,
      Function<TopicImage, String> detail,
      long atMs) {
    if (topics.size() > MOST_BY_NAME) {
      log.add(
          atMs,
          type,
          level,
          String.format(Locale.ROOT, "%,d topics were %s.", topics.size(), done),
          new JsonObject().put("topics", topics.size()));
      return;
    }
    for (TopicImage topic : topics) {
      log.add(
          atMs,
          type,
          level,
          topic.name() + " was " + done + detail.apply(topic) + ".",
          new JsonObject().put("topic", topic.name()));
    }
  }

  /** Values are told of topics only: those of brokers may be secret. */
  private void settings(
      ClusterImage before, ImageChange change, ConfigResource resource, long atMs) {
    ClusterImage after = change.image();
    boolean ofTopic = resource.type() == ConfigResource.Type.TOPIC;
    if (ofTopic
        && (before.topic(resource.name()).isEmpty() || after.topic(resource.name()).isEmpty())) {
      return; // Part of creating or deleting it.
    }
    Map<String, String> old = before.overrides(resource);
    Map<String, String> now = after.overrides(resource);
    Set<String> names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    names.removeIf(name -> Objects.equals(old.get(name), now.get(name)));
    // The controller, and nobody else, stores and removes the defaults of min.insync.replicas.
    names.removeIf(name -> StoredMinIsr.isDefault(name, now.getOrDefault(name, old.get(name))));
    // A reassignment changes these lists for each topic, which would bury other events.
    names.removeIf(name -> name.endsWith(".replication.throttled.replicas"));
    if (change.changedConfigs().contains(BALANCING)) { // Its throttles belong to its own events.
      names.removeIf(name -> name.contains(".replication.throttled."));
    }
    if (names.isEmpty()) {
      return;
    }
    String first = names.iterator().next();
    String what =
        names.size() > 1
            ? names.size() + " settings"
            : !ofTopic
                ? first
                : now.containsKey(first)
                    ? first + " to " + now.get(first)
                    : first + " back to the default";
    JsonObject about = new JsonObject().put("settings", String.join(", ", names));
    if (ofTopic) {
      about.put("topic", resource.name());
    }
    log.add(
        atMs,
        ClusterEvent.Type.SETTINGS_CHANGED,
        Level.INFO,
        "Somebody set " + what + " for " + owner(resource) + ".",
        about);
  }

  private static String owner(ConfigResource resource) {
    return switch (resource.type()) {
      case TOPIC -> resource.name();
      case BROKER, BROKER_LOGGER ->
          resource.name().isEmpty() ? "all brokers" : "broker " + resource.name();
      case GROUP -> "the group " + resource.name();
      default -> resource.name();
    };
  }
}
