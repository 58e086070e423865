package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.decision.TopicProtection;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.tiered.ReportedTier;
import io.gofka.tools.tiered.TieredTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One topic with a page of its partitions.
 *
 * <p>{@code {name, internal, protected, level, words, leaderless, underReplicated, partitions,
 * replicas, page, pages, records, size, rate, busiest: {partition, times}, keptMs, byKey,
 * minInSync, brokers: [id], order: [partition], rows: {partition: {leader, replicas, inSync,
 * moving, start, end, size, rate, localStart, lastUploaded, bucketBytes}}, writers: {client: rate},
 * readers: {group: {records, seconds}}, mirror, tiered, restore, validation}}. Figures that no
 * leader has reported yet are missing. {@code nodes} has the names of the brokers by id, if the
 * caller may open their pages. Of a topic that doesn't exist there is only its {@code name}.
 */
final class TopicView implements View {
  private static final int MAX_BROKER_COLUMNS = 6;

  private final Cluster cluster;
  private final Caller caller;
  private final TopicDefaults defaults;
  private final String name;
  private final PartitionOrder order;
  private final TopicUse use;

  TopicView(
      Cluster cluster,
      GroupLags lags,
      TopicDefaults defaults,
      String name,
      PartitionOrder order,
      Caller caller) {
    this.caller = caller;
    this.cluster = cluster;
    this.defaults = defaults;
    this.name = name;
    this.order = order;
    this.use = new TopicUse(cluster, lags, name);
  }

  @Override
  public JsonObject show() {
    JsonObject state = new JsonObject().put("name", name);
    cluster.image().topic(name).ifPresent(topic -> show(topic, state));
    return state;
  }

  @Override
  public void close() {
    use.close();
  }

  private void show(TopicImage topic, JsonObject state) {
    LeaderReports reports = new LeaderReports(cluster);
    TopicRow sums = TopicRow.of(cluster, topic, reports);
    TopicConfig config = defaults.topic(cluster.image().overrides(ConfigResource.topic(name)));
    state
        .put("internal", topic.internal())
        .put("protected", TopicProtection.in(cluster.image()).covers(name))
        .put("level", sums.health().level())
        .put("words", sums.health().words())
        .put("leaderless", sums.health().leaderless())
        .put("underReplicated", sums.health().behind())
        .put("partitions", topic.partitions().size())
        .put("replicas", sums.replicas().getMin())
        .put("page", Math.min(order.page(), PartitionOrder.pages(topic)))
        .put("pages", PartitionOrder.pages(topic))
        .put("writers", caller.mayOnCluster(Operation.DESCRIBE) ? use.writers() : new JsonObject())
        .put("readerCount", use.readerCount(caller))
        .put("readers", use.readers(caller));
    if (caller.may(Operation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name)
        && cluster.knowsSettings(name)) {
      state
          .put("keptMs", config.deletes() ? config.get(TopicConfigs.RETENTION_MS) : -1)
          .put("byKey", config.compacts())
          .put("minInSync", config.get(TopicConfigs.MIN_INSYNC_REPLICAS));
      config
          .validation()
          .map(settings -> ValidatedTopic.of(cluster, topic, settings))
          .ifPresent(it -> state.put("validation", RecordJson.of(it)));
    }
    sums.mirrored().ifPresent(it -> state.put("mirror", it.shown(caller)));
    if (sums.known() > 0) {
      state
          .put("records", sums.records())
          .put("partial", sums.known() < topic.partitions().size())
          .put("size", sums.sizeBytes())
          .put("rate", rounded(sums.recordsPerSecond()));
      if (sums.skew() > TopicRow.SKEWED) {
        state.put(
            "busiest",
            new JsonObject().put("partition", sums.busiest()).put("times", rounded(sums.skew())));
      }
    }
    rows(sums, reports, sums.withoutUnknown(state));
  }

  private void rows(TopicRow sums, LeaderReports reports, JsonObject state) {
    TopicImage topic = sums.topic();
    Optional<TieredTopic> tiered = TieredTopics.of(cluster, topic);
    tiered.ifPresent(it -> state.put("tiered", TieredTopics.shown(it, caller)));
    RestoreOutlook.of(cluster.image(), topic, reports)
        .filter(it -> caller.mayOnCluster(Operation.DESCRIBE))
        .ifPresent(it -> state.put("restore", RecordJson.of(it)));
    List<Integer> onPage = order.onPage(topic, reports);
    JsonObject rows = new JsonObject();
    SortedSet<Integer> brokers = new TreeSet<>();
    for (int partition : onPage) {
      PartitionImage image = topic.partitions().get(partition);
      brokers.addAll(image.replicas());
      JsonObject row = sums.withoutUnknown(row(image, reports.of(topic, partition)));
      tiered.map(it -> it.led().get(partition)).ifPresent(it -> addTier(it, row));
      rows.put(Integer.toString(partition), row);
    }
    state.put("order", new JsonArray(List.copyOf(onPage))).put("rows", rows);
    if (caller.seesEverything()) {
      JsonObject nodes = new JsonObject();
      brokers.forEach(
          id -> cluster.image().broker(id).ifPresent(it -> nodes.put(id.toString(), it.nodeId())));
      state.put("nodes", nodes);
    }
    if (brokers.size() <= MAX_BROKER_COLUMNS) {
      state.put("brokers", new JsonArray(List.copyOf(brokers)));
    }
  }

  private static JsonObject row(PartitionImage partition, Optional<ReportedPartition> figures) {
    JsonObject row =
        new JsonObject()
            .put("leader", partition.leader())
            .put("replicas", new JsonArray(partition.replicas()))
            .put("inSync", new JsonArray(partition.isr()))
            .put("moving", partition.isReassigning());
    figures.ifPresent(
        known ->
            row.put("start", known.startOffset())
                .put("end", known.endOffset())
                .put("size", known.sizeBytes())
                .put("rate", rounded(known.recordsPerSecond())));
    return row;
  }

  private static void addTier(ReportedTier tier, JsonObject row) {
    row.put("localStart", tier.localStartOffset());
    tier.knownBucketBytes().ifPresent(bytes -> row.put("bucketBytes", bytes));
    tier.lastUploaded().ifPresent(offset -> row.put("lastUploaded", offset));
  }

  private static double rounded(double value) {
    return Math.round(10 * value) / 10.0;
  }
}
