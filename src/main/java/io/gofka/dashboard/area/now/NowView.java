package io.gofka.dashboard.area.now;

import io.gofka.common.DiskHealth;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.node.CurrentPlacement;
import io.gofka.dashboard.area.node.LatestEvents;
import io.gofka.dashboard.area.node.Members;
import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.area.node.NodeCondition;
import io.gofka.dashboard.area.node.NodeName;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.area.node.Placement;
import io.gofka.dashboard.area.node.Placement.Copies;
import io.gofka.dashboard.area.node.Quorum;
import io.gofka.dashboard.area.now.Health.Situation;
import io.gofka.dashboard.area.topic.MirroredTopic;
import io.gofka.dashboard.area.topic.TieredTopics;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.ReportedDamage;
import io.gofka.dashboard.report.ReportedStall;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.tools.tiered.TieredTopic;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Health, topology, traffic, who is behind, and what has changed. */
final class NowView implements View {
  private static final int EVENTS = 12;

  private final Cluster cluster;
  private final Function<Cluster, OnPurpose> onPurpose;
  private final GroupLags lags;
  private final TrafficMinute minute;
  private final CurrentPlacement placements;
  private final Map<Integer, JsonObject> topicsByBroker = new HashMap<>();
  private Placement placement = Placement.of(ClusterImage.EMPTY);
  private Topology topology = new Topology(placement);
  private OnPurpose faults;
  private JsonObject traffic = new JsonObject();
  private Map<String, JsonObject> rates = Map.of();
  private long trafficSecond;

  NowView(
      Cluster cluster,
      Function<Cluster, OnPurpose> onPurpose,
      GroupLags lags,
      TrafficMinute minute) {
    this.cluster = cluster;
    this.onPurpose = onPurpose;
    this.lags = lags;
    this.minute = minute;
    this.placements = new CurrentPlacement(cluster);
    this.faults = onPurpose.apply(cluster);
  }

  @Override
  public JsonObject show() {
    long nowMs = cluster.nowMs();
    Collection<NodeState> nodes = cluster.nodes().values();
    place();
    measure(nodes, nowMs);
    Quorum quorum = Quorum.of(nodes);
    faults = onPurpose.apply(cluster);
    Members members = Members.of(nodes, placement, quorum, faults, nowMs);
    JsonObject brokers = new JsonObject();
    members.brokers().forEach(one -> brokers.put(Integer.toString(one.node().id()), broker(one)));
    JsonObject controllers = new JsonObject();
    members
        .controllers()
        .forEach(
            one -> controllers.put(Integer.toString(one.node().id()), controller(one, quorum)));
    List<GroupLag> all = lags.all();
    BehindGroups behind = BehindGroups.of(all);
    Health health =
        Health.of(
            new Situation(
                placement,
                members.brokers().size(),
                !quorum.known() || quorum.leader().isPresent(),
                members.troubles(),
                members.recovering(),
                behind.first()));
    return new JsonObject()
        .put("health", show(withDisks(health, nodes), all))
        .put("detail", topology.detail().name().toLowerCase(Locale.ROOT))
        .put("topics", placement.topics())
        .put("moreTopics", topology.moreTopics())
        .put("partitions", placement.partitions())
        .put("copies", placement.copies())
        .put("term", quorum.term())
        .put("brokers", brokers)
        .put("controllers", controllers)
        .put("traffic", traffic)
        .put("groups", behind.show())
        .put("allGroups", all.size())
        .put("events", LatestEvents.of(cluster, EVENTS));
  }

  /** Adds the worst disk and the damaged records. The last report of a lost node is no news. */
  private static Health withDisks(Health health, Collection<NodeState> nodes) {
    List<NodeState> heard = nodes.stream().filter(node -> node.lost().isEmpty()).toList();
    List<String> damaged =
        heard.stream()
            .filter(node -> node.section(ReportedDamage.SECTION).replicas() > 0)
            .map(NowView::name)
            .toList();
    return heard.stream()
        .max(Comparator.comparing(NowView::disk))
        .map(node -> health.withDisk(name(node), disk(node)))
        .orElse(health)
        .withDamage(damaged);
  }

  private static DiskHealth disk(NodeState node) {
    return node.section(ReportedStall.SECTION).health();
  }

  private static String name(NodeState node) {
    return NodeName.of(node).toLowerCase(Locale.ROOT);
  }

  private void place() {
    Placement next = placements.get();
    if (next != placement) {
      placement = next;
      topology = new Topology(placement);
      topicsByBroker.clear();
    }
  }

  /** Rates change once a second. */
  private void measure(Collection<NodeState> nodes, long nowMs) {
    if (nowMs / 1_000 != trafficSecond) {
      trafficSecond = nowMs / 1_000;
      traffic = minute.add(nodes, nowMs);
      Map<String, JsonObject> next = new HashMap<>();
      for (NodeState node : nodes) {
        ReportedTraffic reported = node.section(ReportedTraffic.SECTION);
        if (node.lost().isEmpty() && reported.in().isPresent()) {
          next.put(
              node.nodeId(),
              new JsonObject()
                  .put("in", Math.round(reported.in().get()))
                  .put("out", Math.round(reported.out().orElse(0.0))));
        }
      }
      rates = next;
    }
  }

  private JsonObject broker(Member broker) {
    NodeState node = broker.node();
    Copies copies = placement.on(node.id());
    return show(broker)
        .put("address", address(node))
        .mergeIn(rates.getOrDefault(node.nodeId(), new JsonObject()))
        .put("leads", copies.leads())
        .put("follows", copies.follows() + copies.behind())
        .put("topics", topicsByBroker.computeIfAbsent(node.id(), topology::on));
  }

  private JsonObject controller(Member controller, Quorum quorum) {
    NodeState node = controller.node();
    boolean leads =
        quorum.known()
            ? quorum.leader().equals(Optional.of(node.nodeId()))
            : cluster.image().controllerId() == node.id();
    JsonObject shown = show(controller).put("leads", leads);
    quorum.behind(node.nodeId()).ifPresent(entries -> shown.put("behind", entries));
    return shown;
  }

  private JsonObject show(Member member) {
    NodeCondition condition = member.condition();
    JsonObject shown =
        new JsonObject()
            .put("node", member.node().nodeId())
            .put("level", condition.level().word())
            .put("word", condition.word());
    condition.silentSinceMs().ifPresent(since -> shown.put("since", since));
    if (faults.canKill(member.node())) {
      shown.put("owned", true);
    }
    return shown;
  }

  /** Where Kafka clients reach a broker; a missing host is that of the page. */
  private String address(NodeState node) {
    return placement.image().broker(node.id()).map(BrokerImage::endpoints).stream()
        .flatMap(List::stream)
        .findFirst()
        .map(endpoint -> endpoint.host().orElse("") + ":" + endpoint.port())
        .orElse("");
  }

  /** A stopped mirror weighs more than a group that leaves records unread; other mirrors less. */
  private JsonObject show(Health ofNodes, List<GroupLag> groups) {
    ClusterImage image = cluster.image();
    List<TieredTopic> failing =
        image.tiers().topics().keySet().stream()
            .flatMap(id -> image.topic(id).flatMap(it -> TieredTopics.of(cluster, it)).stream())
            .filter(TieredTopic::fails)
            .toList();
    Health own = ofNodes.withTiered(failing).withBucket(image.tiers().ownership());
    List<MirroredTopic> needy =
        image.mirrors().topics().keySet().stream()
            .flatMap(id -> image.topic(id).flatMap(it -> MirroredTopic.of(cluster, it)).stream())
            .filter(topic -> topic.weight() > 0)
            .sorted(Comparator.comparingInt(topic -> -topic.weight()))
            .toList();
    if (needy.isEmpty()) {
      JsonObject shown = show(own.with(groups));
      return failing.isEmpty() ? shown : shown.put("topic", failing.get(0).name());
    }
    MirroredTopic worst = needy.get(0);
    int more = needy.size() - 1;
    Health health =
        worst.state().isStopped()
            ? own.with(worst, more).with(groups)
            : own.with(groups).with(worst, more);
    return show(health).put("topic", worst.topic().name());
  }

  private JsonObject show(Health known) {
    Health health =
        known
            .withSingleReplicas(placement)
            .withGaps(cluster.gap(Gap.Part.METADATA), cluster.gap(Gap.Part.QUORUM));
    JsonObject shown =
        new JsonObject()
            .put("level", health.level().word())
            .put("said", health.said())
            .put("rest", health.rest());
    health.group().ifPresent(group -> shown.put("group", group));
    health.manual().ifPresent(section -> shown.put("manual", section));
    return shown;
  }
}
