package io.gofka.dashboard.area.flow;

import io.gofka.common.Role;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupFigures;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.DemoClients;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.dashboard.report.ReportedProducers;
import io.gofka.dashboard.report.ReportedSample;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One topic: who writes, its partitions on their brokers, and who reads.
 *
 * <p>{@code {topic, mirrored, topics: [name], partitions, rate, perMark, order: [partition], lanes:
 * {partition: {leader, copies: {broker: ms}, start, end, hw, committedMs, rate, groups: {group:
 * {offset, at, behind}}}}, brokers: {id: {level, words}}, writers, readers, samples}}. The last
 * three are those of {@link FlowClients} and {@link FlowSamples}. Without {@code partitions} there
 * is no such topic; without {@code topic} there is none at all.
 */
final class FlowView implements View {
  private static final int MAX_TOPICS = 200;

  /** The rate of a topic is the sum of all its partitions, which can be very many. */
  private static final long SUM_MS = 1_000;

  /** A view may be opened before the nodes have reported their demo producers. */
  private static final long CHOOSING_MS = 2_000;

  private final Cluster cluster;
  private final GroupLags lags;
  private final Optional<String> wanted;
  private final boolean withKeys;
  private final long openedMs;
  private final FlowLanes lanes = new FlowLanes();
  private final CopyDelays delays = new CopyDelays();
  private FlowSamples samples;
  private Optional<Followed> followed = Optional.empty();
  private double rate;
  private long summedMs;

  /** What belongs to the topic that is shown. */
  private record Followed(String topic, FlowClients clients, List<AutoCloseable> interests) {}

  /**
   * @param wanted empty for the topic with most demo producers, or else the busiest topic
   * @param withKeys whether samples have their keys
   */
  FlowView(Cluster cluster, GroupLags lags, Optional<String> wanted, boolean withKeys) {
    this.cluster = cluster;
    this.lags = lags;
    this.wanted = wanted;
    this.withKeys = withKeys;
    this.openedMs = cluster.nowMs();
  }

  @Override
  public JsonObject show() {
    LeaderReports leaders = new LeaderReports(cluster);
    if (followed.isEmpty()) {
      wanted.or(this::withMostDemoProducers).or(() -> busiest(leaders)).ifPresent(this::follow);
    } else if (wanted.isEmpty() && cluster.nowMs() - openedMs < CHOOSING_MS) {
      withMostDemoProducers()
          .filter(topic -> !topic.equals(followed.get().topic))
          .ifPresent(this::follow);
    }
    JsonArray topics = new JsonArray();
    cluster.image().topicsByName().values().stream()
        .filter(topic -> !topic.internal())
        .limit(MAX_TOPICS)
        .forEach(topic -> topics.add(topic.name()));
    JsonObject shown = new JsonObject().put("topics", topics);
    followed.ifPresent(
        current -> {
          shown.put("topic", current.topic);
          cluster.image().mirrored(current.topic).ifPresent(it -> shown.put("mirrored", true));
          cluster.image().topic(current.topic).ifPresent(topic -> show(topic, leaders, shown));
        });
    return shown;
  }

  /** The rates would favour the topics that the demo's Streams application writes. */
  private Optional<String> withMostDemoProducers() {
    Map<String, Integer> producers = new TreeMap<>();
    for (NodeState node : cluster.nodes().values()) {
      for (DemoClients.Producer producer :
          node.section(DemoClients.SECTION).producersById().values()) {
        producers.merge(producer.topic(), 1, Integer::sum);
      }
    }
    return producers.keySet().stream()
        .filter(topic -> cluster.image().topic(topic).isPresent())
        .max(Comparator.comparing(producers::get));
  }

  private Optional<String> busiest(LeaderReports leaders) {
    String busiest = null;
    double most = -1;
    for (TopicImage topic : cluster.image().topicsByName().values()) {
      boolean skipped = topic.internal() || topic.name().equals(TopicImage.SCHEMAS);
      double rate = skipped ? -1 : rate(topic, leaders);
      if (rate > most) {
        most = rate;
        busiest = topic.name();
      }
    }
    return Optional.ofNullable(busiest);
  }

  private static double rate(TopicImage topic, LeaderReports leaders) {
    double rate = 0;
    for (int partition = 0; partition < topic.partitions().size(); partition++) {
      rate +=
          leaders
              .log(new TopicPartition(topic.name(), partition))
              .map(LogState::recordsPerSecond)
              .orElse(0.0);
    }
    return rate;
  }

  private void follow(String topic) {
    close();
    samples = new FlowSamples(withKeys);
    JsonObject only = new JsonObject().put("topics", new JsonArray().add(topic));
    followed =
        Optional.of(
            new Followed(
                topic,
                new FlowClients(cluster, topic),
                List.of(
                    cluster.interest(ReportedProducers.SECTION, only),
                    cluster.interest(ReportedSample.SECTION, only))));
  }

  private void show(TopicImage topic, LeaderReports leaders, JsonObject shown) {
    long nowMs = cluster.nowMs();
    List<GroupLag> readers = lags.readersOf(topic.name());
    List<Integer> chosen = lanes.choose(topic, leaders, readers, nowMs);
    FlowClients clients = followed.orElseThrow().clients;
    JsonObject writers = clients.writers(chosen);
    JsonObject reading = clients.readers(readers);
    JsonObject shownLanes = new JsonObject();
    Set<Integer> brokers = new TreeSet<>();
    for (int partition : chosen) {
      PartitionImage state = topic.partitions().get(partition);
      brokers.addAll(state.replicas());
      shownLanes.put(
          Integer.toString(partition),
          lane(
              new TopicPartition(topic.name(), partition),
              state,
              leaders,
              readers,
              reading.getJsonObject("of")));
    }
    takeSamples(topic.name(), chosen, nowMs);
    if (nowMs >= summedMs + SUM_MS || nowMs < summedMs) {
      summedMs = nowMs;
      rate = rate(topic, leaders);
    }
    shown
        .put("partitions", topic.partitions().size())
        .put("rate", Math.round(rate))
        .put("perMark", samples.recordsPerMark(rateOf(shownLanes), nowMs))
        .put("order", new JsonArray(chosen))
        .put("lanes", shownLanes)
        .put("brokers", brokers(brokers))
        .put("writers", writers)
        .put("readers", reading)
        .put("samples", samples.shown(nowMs));
  }

  private static double rateOf(JsonObject lanes) {
    return lanes.stream()
        .mapToDouble(lane -> ((JsonObject) lane.getValue()).getDouble("rate", 0.0))
        .sum();
  }

  private JsonObject lane(
      TopicPartition partition,
      PartitionImage state,
      LeaderReports leaders,
      List<GroupLag> readers,
      JsonObject shownReaders) {
    JsonObject lane = new JsonObject().put("leader", state.leader());
    JsonObject copies = new JsonObject();
    Optional<LogState> log = leaders.log(partition);
    for (int broker : state.replicas()) {
      if (broker != state.leader()) {
        copies.put(
            Integer.toString(broker),
            log.map(known -> copyDelay(partition, broker, known)).orElse(0.0));
      }
    }
    log.ifPresent(
        known ->
            lane.put("start", known.start())
                .put("end", known.logEnd())
                .put("hw", known.end())
                .put("rate", Math.round(known.recordsPerSecond() * 10) / 10.0)
                .put(
                    "committedMs",
                    delays.add(
                        partition + " committed",
                        known.logEnd() - known.end(),
                        known.recordsPerSecond())));
    JsonObject groups = new JsonObject();
    for (GroupLag reader : readers) {
      PartitionLag lag = reader.partitions().get(partition);
      if (lag != null && shownReaders.containsKey(reader.group())) {
        groups.put(
            reader.group(),
            new JsonObject()
                .put("offset", lag.offset())
                .put("at", lag.committedMs())
                .put("behind", GroupFigures.seconds(lag.behindMs())));
      }
    }
    return lane.put("copies", copies).put("groups", groups);
  }

  private double copyDelay(TopicPartition partition, int broker, LogState log) {
    long missing = Math.max(0, log.logEnd() - log.followers().getOrDefault(broker, log.logEnd()));
    return delays.add(partition + " " + broker, missing, log.recordsPerSecond());
  }

  private void takeSamples(String topic, List<Integer> chosen, long nowMs) {
    for (NodeState node : cluster.nodes().values()) {
      Map<Integer, List<ReportedSample>> reported =
          node.section(ReportedSample.SECTION).getOrDefault(topic, Map.of());
      for (int partition : chosen) {
        samples.add(partition, reported.getOrDefault(partition, List.of()), nowMs);
      }
    }
  }

  private JsonObject brokers(Set<Integer> ids) {
    JsonObject brokers = new JsonObject();
    for (NodeState node : cluster.nodes().values()) {
      if (node.roles().contains(Role.BROKER) && ids.contains(node.id())) {
        boolean active = cluster.image().isActive(node.id());
        boolean silent = node.lost().isPresent() && node.heardAtMs() > 0;
        brokers.put(
            Integer.toString(node.id()),
            new JsonObject()
                .put("level", !active ? "bad" : silent ? "warn" : "ok")
                .put("words", !active ? "down" : silent ? "no news" : "up"));
      }
    }
    return brokers;
  }

  @Override
  public void close() {
    for (AutoCloseable interest : followed.map(Followed::interests).orElse(List.of())) {
      try {
        interest.close();
      } catch (Exception impossible) {
        throw new IllegalStateException(impossible);
      }
    }
  }
}
