package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.client.Gofka;
import io.gofka.common.Counts;
import io.gofka.common.Printable;
import io.gofka.protocol.StoppedPartition;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.queue.QueueAdmin;
import io.gofka.tools.queue.QueueSettings;
import io.smallrye.mutiny.Multi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Shows the settings of a share group, and the partitions that its key order has stopped.
 *
 * @param settings empty if the user may not see them
 */
record QueueReport(Optional<QueueSettings> settings, List<Stop> stopped) {
  private static final int MAX_KEY_CHARACTERS = 200;
  private static final int KEYS_AT_ONCE = 16;

  /**
   * @param key of the record that holds the partition; empty if it has none, or can't be read
   */
  record Stop(StoppedPartition at, Optional<String> key) {
    String line() {
      return "Warning: %s delivers no further keys. Offset %s%s holds back %s, after %s."
          .formatted(
              at.partition(),
              at.offset(),
              key.map(text -> " with the key '" + Printable.of(shortened(text)) + "'").orElse(""),
              Counts.of(at.waitingRecords(), "record"),
              at.deliveryCount() == 1 ? "1 delivery" : at.deliveryCount() + " deliveries");
    }

    private static String shortened(String key) {
      return key.length() > MAX_KEY_CHARACTERS ? key.substring(0, MAX_KEY_CHARACTERS) + "..." : key;
    }

    JsonObject json() {
      return new JsonObject()
          .put("topic", at.partition().topic())
          .put("partition", at.partition().partition())
          .put("offset", at.offset())
          .put("key", key.orElse(null))
          .put("deliveryCount", at.deliveryCount())
          .put("waitingRecords", at.waitingRecords());
    }
  }

  static QueueReport read(ClientConnection connection, Gofka kafka, String group) {
    QueueAdmin admin = new QueueAdmin(kafka);
    QueueAdmin.Status status = connection.await(admin.status(group));
    var stops =
        Multi.createFrom()
            .iterable(status.stopped())
            .onItem()
            .transformToUni(
                at -> admin.key(at).map(key -> new Stop(at, key.flatMap(DataFormat.AUTO::print))))
            .merge(KEYS_AT_ONCE);
    List<Stop> stopped = new ArrayList<>(connection.await(stops.collect().asList()));
    stopped.sort(Comparator.comparing(stop -> stop.at.partition()));
    return new QueueReport(status.settings(), stopped);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    settings.ifPresent(
        known ->
            known
                .inWords()
                .forEach((label, value) -> lines.add("%-14s%s".formatted(label + ":", value))));
    stopped.forEach(stop -> lines.add(stop.line()));
    return lines;
  }

  JsonObject json() {
    return new JsonObject()
        .put("settings", settings.map(QueueReport::json).orElse(null))
        .put("stopped", new JsonArray(stopped.stream().map(Stop::json).toList()));
  }

  static JsonObject json(QueueSettings settings) {
    return new JsonObject()
        .put("start", settings.start())
        .put("keyOrder", settings.keyOrder())
        .put("backoffMs", settings.backoffMs())
        .put("maxBackoffMs", settings.maxBackoffMs())
        .put("deliveryLimit", settings.deliveryLimit().orElse(null))
        .put("deadLetterTopic", settings.deadLetterTopic().orElse(null))
        .put("deadLetterProblem", settings.deadLetterProblem().orElse(null))
        .put("copiesDeadLetters", settings.copiesDeadLetters());
  }
}
