package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.decision.TopicProtection;
import io.gofka.metadata.image.PartitionCount;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.streams.ApplicationTopics;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * One page of the list of topics, and the sums of all.
 *
 * <p>{@code {topics, own, found, page, pages, rate, most: {name, share}, skewed: {name, partition,
 * times}, leaderless, behind, order: [name], rows: {name: row}}}. Figures that no leader has
 * reported yet are missing; a row is {@code partial} if they are for some of its partitions.
 */
final class TopicsView implements View {
  private static final int MAX_BARS = 24;

  private final Cluster cluster;
  private final Caller caller;
  private final TopicIndex index;
  private final TopicDefaults defaults;
  private final TopicOrder order;

  TopicsView(
      Cluster cluster, TopicIndex index, TopicDefaults defaults, TopicOrder order, Caller caller) {
    this.caller = caller;
    this.cluster = cluster;
    this.index = index;
    this.defaults = defaults;
    this.order = order;
  }

  @Override
  public JsonObject show() {
    List<TopicRow> all = index.rows().stream().filter(row -> caller.seesTopic(row.name())).toList();
    List<ListEntry> matching =
        ListEntry.of(order.matching(all), this::foldedInto, order.unfolded());
    LeaderReports reports = new LeaderReports(cluster);
    TopicProtection protection = TopicProtection.in(cluster.image());
    JsonArray names = new JsonArray();
    JsonObject rows = new JsonObject();
    for (ListEntry entry : order.onPage(matching)) {
      switch (entry) {
        case ListEntry.Application application -> {
          names.add(application.key());
          rows.put(application.key(), application.shown());
        }
        case ListEntry.Topic topic -> {
          TopicRow row = topic.row();
          JsonObject shown = row.withoutUnknown(row(row, reports));
          if (protection.covers(row.name())) {
            shown.put("protected", true);
          }
          topic.application().ifPresent(name -> shown.put("below", name));
          names.add(row.name());
          rows.put(row.name(), shown);
        }
      }
    }
    int pages = TopicOrder.pages(matching.size());
    return sums(all)
        .put("found", matching.size())
        .put("page", Math.min(order.page(), pages))
        .put("pages", pages)
        .put("order", names)
        .put("rows", rows);
  }

  /** A search folds nothing. A topic whose line may have a warning keeps that line. */
  private Optional<String> foldedInto(TopicRow row) {
    if (!order.folds()
        || !order.filter().isEmpty()
        || row.health().weight() > 0
        || row.mirrored().isPresent()) {
      return Optional.empty();
    }
    return new ApplicationTopics(
            group -> index.readers().hasGroup(group) && caller.seesGroup(group),
            topic -> cluster.image().topic(topic).isPresent())
        .applicationOf(row.name())
        .filter(any -> TieredTopics.of(cluster, row.topic()).isEmpty());
  }

  private JsonObject sums(List<TopicRow> all) {
    int topics = 0;
    PartitionCount leaderless = PartitionCount.NONE;
    PartitionCount behind = PartitionCount.NONE;
    double rate = 0;
    Optional<TopicRow> most = Optional.empty();
    Optional<TopicRow> skewed = Optional.empty();
    for (TopicRow row : all) {
      leaderless = leaderless.plus(PartitionCount.of(row.name(), row.health().leaderless()));
      behind = behind.plus(PartitionCount.of(row.name(), row.health().behind()));
      if (!row.topic().internal()) {
        topics++;
        rate += row.recordsPerSecond();
        if (row.recordsPerSecond() > most.map(TopicRow::recordsPerSecond).orElse(0.0)) {
          most = Optional.of(row);
        }
        if (row.skew() > skewed.map(TopicRow::skew).orElse(TopicRow.SKEWED)) {
          skewed = Optional.of(row);
        }
      }
    }
    JsonObject sums =
        new JsonObject()
            .put("topics", topics)
            .put("own", all.size() - topics)
            .put("rate", (double) Math.round(rate))
            .put("leaderless", leaderless.all())
            .put("leaderlessText", leaderless.text())
            .put("behind", behind.all())
            .put("behindText", behind.text());
    if (cluster.gap(Gap.Part.RATES).or(() -> cluster.gap(Gap.Part.OFFSETS)).isPresent()
        || !all.stream().allMatch(TopicRow::hasRate)) {
      sums.remove("rate");
      return sums;
    }
    double whole = rate;
    most.ifPresent(
        row ->
            sums.put(
                "most",
                new JsonObject()
                    .put("name", row.name())
                    .put("share", Math.round(100 * row.recordsPerSecond() / whole))));
    skewed.ifPresent(row -> sums.put("skewed", skew(row)));
    return sums;
  }

  private static JsonObject skew(TopicRow row) {
    return new JsonObject()
        .put("name", row.name())
        .put("partition", row.busiest())
        .put("times", Math.round(10 * row.skew()) / 10.0);
  }

  private JsonObject row(TopicRow row, LeaderReports reports) {
    TopicImage topic = row.topic();
    TopicConfig config =
        defaults.topic(cluster.image().overrides(ConfigResource.topic(topic.name())));
    JsonObject shown =
        new JsonObject()
            .put("partitions", topic.partitions().size())
            .put("replicas", row.replicas().getMin())
            .put("mostReplicas", row.replicas().getMax())
            .put(
                "level",
                row.isEmpty() && row.health().weight() == 0 ? "info" : row.health().level())
            .put(
                "words",
                row.isEmpty() && row.health().weight() == 0 ? "empty" : row.health().words())
            .put("internal", topic.internal())
            .put("readers", index.readers().shown(topic.name(), caller));
    if (caller.may(Operation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name())
        && cluster.knowsSettings(topic.name())) {
      shown
          .put("keptMs", config.deletes() ? config.get(TopicConfigs.RETENTION_MS) : -1)
          .put("byKey", config.compacts());
    }
    row.mirrored().ifPresent(it -> shown.put("mirror", it.brief()));
    TieredTopics.of(cluster, topic).ifPresent(it -> shown.put("tiered", TieredTopics.brief(it)));
    if (row.known() > 0) {
      shown
          .put("rate", (double) Math.round(row.recordsPerSecond()))
          .put("records", row.records())
          .put("partial", row.known() < topic.partitions().size())
          .put("size", row.sizeBytes())
          .put("bars", bars(topic, reports));
    }
    return shown;
  }

  /** Sizes of the first partitions, as shares of the largest one. */
  private static JsonArray bars(TopicImage topic, LeaderReports reports) {
    int count = Math.min(MAX_BARS, topic.partitions().size());
    long[] sizes = new long[count];
    long largest = 1;
    for (int partition = 0; partition < count; partition++) {
      sizes[partition] = reports.of(topic, partition).map(ReportedPartition::sizeBytes).orElse(0L);
      largest = Math.max(largest, sizes[partition]);
    }
    JsonArray bars = new JsonArray();
    for (long size : sizes) {
      bars.add(Math.round(100.0 * size / largest) / 100.0);
    }
    return bars;
  }
}
