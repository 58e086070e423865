package io.gofka.chaos.area;

import io.gofka.chaos.story.Moment;
import io.gofka.chaos.story.Moment.Check;
import io.gofka.chaos.story.Moment.Partitions;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NoReport;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.DemoClients.Group;
import io.gofka.dashboard.report.ReportedDamage;
import io.gofka.dashboard.report.ReportedProcess;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionCount;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Takes moments for a story from the metadata and the reports of all nodes. The partitions are
 * counted only when the metadata has changed.
 */
final class MomentReader {
  /** When the dashboard's producers pause for so long, the records of all clients are counted. */
  private static final long PAUSE_MS = 2_000;

  private final Cluster cluster;
  private final Map<String, Long> ackedByNode = new HashMap<>();
  private long countedOffset;
  private int countedController;
  private Partitions partitions;
  private double records;
  private long lastMs;
  private long sendingUntilMs;

  MomentReader(Cluster cluster) {
    this.cluster = cluster;
  }

  Moment read() {
    long nowMs = cluster.nowMs();
    double seconds = lastMs == 0 ? 0 : Math.max(0, nowMs - lastMs) / 1_000.0;
    lastMs = nowMs;
    OptionalDouble p99 = OptionalDouble.empty();
    Map<String, Check> checks = new HashMap<>();
    List<String> silent = new ArrayList<>();
    double stored = 0;
    long acked = 0;
    int damaged = 0;
    Map<String, NodeState> nodes = cluster.nodes();
    for (NodeState node : nodes.values()) {
      checkOf(node).ifPresent(check -> checks.put(checkerOf(node), check));
      if (isSilent(node)) {
        silent.add(NodeNames.of(nodes, node.nodeId()));
      }
      if (node.lost().isPresent()) {
        continue; // Its last report is no news.
      }
      damaged += node.section(ReportedDamage.SECTION).replicas();
      ReportedTraffic traffic = node.section(ReportedTraffic.SECTION);
      stored += traffic.recordsIn().orElse(0.0) * seconds;
      double slowest = traffic.produceP99().orElse(0.0);
      if (slowest > 0) {
        p99 = OptionalDouble.of(Math.max(slowest, p99.orElse(0)));
      }
      DemoClients clients = node.section(DemoClients.SECTION);
      if (clients.checker().isPresent()) {
        DemoClients.Check checker = clients.checker().get();
        acked += newlyAcked(node.nodeId(), checker.acked());
        double latency = (double) checker.p99();
        if (latency > 0) {
          p99 = OptionalDouble.of(Math.max(latency, p99.orElse(0)));
        }
      }
    }
    if (acked > 0 || checks.values().stream().anyMatch(check -> check.pendingMs() > 0)) {
      sendingUntilMs = nowMs + PAUSE_MS;
    }
    records += nowMs < sendingUntilMs ? acked : stored;
    return new Moment(nowMs, partitions(), records, p99, checks, damaged, silent);
  }

  private long newlyAcked(String node, long acked) {
    Long before = ackedByNode.put(node, acked);
    return before == null ? 0 : Math.max(0, acked - before);
  }

  /** A checker lives as long as the process of its node. */
  private static String checkerOf(NodeState node) {
    return node.nodeId() + " " + node.section(ReportedProcess.SECTION).startedAt();
  }

  /** A report says nothing about the records that were acknowledged after it was sent. */
  private static Optional<Check> checkOf(NodeState node) {
    if (node.lost().filter(lost -> lost.kind() == NoReport.Kind.GONE).isPresent()) {
      return Optional.empty();
    }
    DemoClients clients = node.section(DemoClients.SECTION);
    long stuck =
        clients.groupsById().values().stream().filter(it -> it.state().equals("failing")).count();
    return clients
        .checker()
        .map(
            checker ->
                new Check(
                    checker.acked(),
                    checker.lost(),
                    node.heardAtMs() - checker.behind(),
                    checker.pending(),
                    (int) stuck));
  }

  /** Whether a broker or controller should report, and doesn't. */
  static boolean isSilent(NodeState node) {
    return node.lost().isPresent() && !node.roles().equals(Set.of(Role.VISUALIZER));
  }

  /**
   * A consumer group that reads, with its topics.
   *
   * @throws Refused when there is none
   */
  static Map.Entry<String, List<String>> readingGroup(Cluster cluster) {
    for (NodeState node : cluster.nodes().values()) {
      for (Map.Entry<String, Group> group :
          node.section(DemoClients.SECTION).groupsById().entrySet()) {
        if (group.getValue().state().equals("reading")) {
          return Map.entry(group.getKey(), group.getValue().topics());
        }
      }
    }
    throw new Refused(
        "No consumer crashed: the dashboard runs no consumer group. Add one on the page Flow.");
  }

  private Partitions partitions() {
    ClusterImage image = cluster.image();
    if (partitions == null
        || image.metadataOffset() != countedOffset
        || image.controllerId() != countedController) {
      countedOffset = image.metadataOffset();
      countedController = image.controllerId();
      partitions = count(image);
    }
    return partitions;
  }

  static Partitions count(ClusterImage image) {
    int leaderless = 0;
    int behind = 0;
    Map<Integer, PartitionCount> led = new HashMap<>();
    Map<Integer, PartitionCount> displaced = new HashMap<>();
    for (TopicImage topic : image.topicsByName().values()) {
      PartitionCount one = PartitionCount.one(topic.name());
      for (PartitionImage partition : topic.partitions()) {
        if (partition.hasLeader()) {
          led.merge(partition.leader(), one, PartitionCount::plus);
        } else {
          leaderless++;
        }
        if (partition.leader() != partition.preferredLeader()) {
          displaced.merge(partition.preferredLeader(), one, PartitionCount::plus);
        }
        behind += partition.isUnderReplicated() ? 1 : 0;
      }
    }
    int fenced = (int) image.brokers().values().stream().filter(BrokerImage::fenced).count();
    return new Partitions(leaderless, behind, fenced, image.controllerId() >= 0, led, displaced);
  }
}
