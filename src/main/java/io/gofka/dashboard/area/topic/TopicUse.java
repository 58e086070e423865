package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.area.group.GroupFigures;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.ReportedProducers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Who writes to a topic and who reads it, while somebody looks. */
final class TopicUse {
  private static final int MAX_SHOWN = 12;

  private final Cluster cluster;
  private final String topic;
  private final GroupLags lags;
  private final AutoCloseable interest;

  TopicUse(Cluster cluster, GroupLags lags, String topic) {
    this.cluster = cluster;
    this.lags = lags;
    this.topic = topic;
    this.interest =
        cluster.interest(
            ReportedProducers.SECTION, new JsonObject().put("topics", new JsonArray().add(topic)));
  }

  void close() {
    try {
      interest.close();
    } catch (Exception impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The busiest clients, with the records that they write each second. */
  JsonObject writers() {
    Map<String, Double> rates = new TreeMap<>();
    ReportedProducers.of(cluster, topic)
        .forEach(
            (client, partitions) ->
                partitions.values().forEach(rate -> rates.merge(client, rate, Double::sum)));
    Map<String, Object> busiest = new LinkedHashMap<>();
    rates.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue(Comparator.reverseOrder()))
        .limit(MAX_SHOWN)
        .forEach(each -> busiest.put(each.getKey(), (double) Math.round(each.getValue())));
    return new JsonObject(busiest);
  }

  /** The groups that read it, the worst first: {@code {group: {records, seconds}}} behind. */
  JsonObject readers(Caller caller) {
    Map<String, Object> worst = new LinkedHashMap<>();
    for (GroupLag group : lags.readersOf(topic)) {
      if (worst.size() < MAX_SHOWN && caller.seesGroup(group.group())) {
        worst.put(group.group(), RecordJson.of(behind(group)));
      }
    }
    return new JsonObject(worst);
  }

  /** How many readers there are, with those that {@link #readers} leaves out. */
  long readerCount(Caller caller) {
    return lags.readersOf(topic).stream().filter(group -> caller.seesGroup(group.group())).count();
  }

  /** Only what is in this topic counts, not the group's other ones. */
  private Behind behind(GroupLag group) {
    long records = 0;
    long behindMs = 0;
    for (var each : group.partitions().entrySet()) {
      if (each.getKey().topic().equals(topic)) {
        records += each.getValue().records();
        behindMs = Math.max(behindMs, each.getValue().behindMs());
      }
    }
    return new Behind(
        GroupFigures.records(group, records), GroupFigures.age(group, behindMs / 1_000.0));
  }

  private record Behind(Optional<Long> records, Optional<Double> seconds) {}
}
