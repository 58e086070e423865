package io.gofka.dashboard.area.event;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.feed.View;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The events, and the traffic during them. */
final class EventView implements View {
  private static final int BARS = 150;

  private final Cluster cluster;
  private final RecordSeries records;
  private final Moments moments;
  private final long reachMs;

  /** Written once, so that they are recognised as unchanged. */
  private Map<ClusterEvent, JsonObject> shown = Map.of();

  /**
   * @param reachMs how far back the traffic goes
   */
  EventView(Cluster cluster, RecordSeries records, Moments moments, long reachMs) {
    this.cluster = cluster;
    this.records = records;
    this.moments = moments;
    this.reachMs = reachMs;
  }

  /**
   * {@code {width, bars: {number: records per second}, events: {number: event}, now: picture}}; a
   * bar's number is its time since 1970 divided by {@code width}.
   */
  @Override
  public JsonObject show() {
    long pieces = Math.max(1, reachMs / BARS / RecordSeries.PIECE_MS);
    long widthMs = pieces * RecordSeries.PIECE_MS;
    JsonObject bars = new JsonObject();
    records
        .means(cluster.nowMs() - reachMs, widthMs)
        .forEach((number, mean) -> bars.put(number.toString(), mean));
    Map<ClusterEvent, JsonObject> next = new LinkedHashMap<>();
    JsonObject events = new JsonObject();
    for (ClusterEvent event : cluster.events()) {
      JsonObject written = shown.containsKey(event) ? shown.get(event) : show(event);
      next.put(event, written);
      events.put(Long.toString(event.number()), written);
    }
    shown = next;
    return new JsonObject()
        .put("width", widthMs)
        .put("bars", bars)
        .put("events", events)
        .put("now", moments.last());
  }

  private static JsonObject show(ClusterEvent event) {
    return new JsonObject()
        .put("at", event.atMs())
        .put("level", event.level().name().toLowerCase(Locale.ROOT))
        .put("type", event.type().name().toLowerCase(Locale.ROOT))
        .put("subject", subject(event.type()))
        .put("text", event.text())
        .put("about", event.about());
  }

  /** What the list can be filtered by. */
  private static String subject(ClusterEvent.Type type) {
    return switch (type) {
      case FAULT_BEGUN, FAULT_ENDED -> "faults";
      case LEADERS_MOVED, LEADERS_LOST, COPIES_BEHIND, COPIES_IN_SYNC, BALANCING -> "partitions";
      case GROUP_CHANGED, TRANSACTION_HANGS -> "clients";
      case TOPIC_CREATED, TOPIC_CHANGED, TOPIC_DELETED, SETTINGS_CHANGED, MIRROR_CHANGED ->
          "settings";
      default -> "nodes";
    };
  }
}
