package io.gofka.tools.input;

import io.gofka.client.ConfigResource;
import io.gofka.client.NewRecord;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.TopicRisks;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the brokers would refuse in a topic, so that a row is named before anything is sent. */
public final class TopicRules {
  /** A batch with one record takes at least so much beside key, value and headers. */
  private static final int BATCH_OVERHEAD_BYTES = 68;

  private final Map<String, String> settings;
  private final int partitions;
  private final long maxBytes;
  private final boolean compacted;
  private final long maxBeforeMs;
  private final long maxAfterMs;

  /**
   * @param settings of the topic; a missing setting refuses nothing
   * @param maxRequestBytes of the client
   * @param compressed whether the client compresses, so that the size of a batch isn't known
   */
  public TopicRules(
      Map<String, String> settings, int partitions, int maxRequestBytes, boolean compressed) {
    this.settings = settings;
    this.partitions = partitions;
    maxBytes = compressed ? maxRequestBytes : Math.min(maxRequestBytes, limit("max.message.bytes"));
    compacted = settings.getOrDefault("cleanup.policy", "").contains("compact");
    boolean keepsTimes = keepsTimestamps(settings);
    maxBeforeMs = keepsTimes ? limit("message.timestamp.before.max.ms") : Long.MAX_VALUE;
    maxAfterMs = keepsTimes ? limit("message.timestamp.after.max.ms") : Long.MAX_VALUE;
  }

  static boolean keepsTimestamps(Map<String, String> settings) {
    return !"LogAppendTime".equals(settings.get("message.timestamp.type"));
  }

  public OldRecords oldRecords() {
    return OldRecords.sentTo(settings);
  }

  private long limit(String name) {
    return TopicRisks.limit(settings, name).orElse(Long.MAX_VALUE);
  }

  /** Empty on a failure: a user who may write to a topic may not always read its settings. */
  public static Uni<Map<String, String>> settingsOf(Tools tools, String topic, Duration limit) {
    return tools
        .admin()
        .settings(ConfigResource.topic(topic))
        .ifNoItem()
        .after(limit)
        .fail()
        .onFailure()
        .recoverWithItem(Map.of())
        .map(
            all -> {
              Map<String, String> values = new HashMap<>();
              all.forEach(
                  (name, setting) -> setting.value().ifPresent(text -> values.put(name, text)));
              return values;
            });
  }

  /** Whether the topic validates the key or value by a schema, but takes it without a schema id. */
  public boolean takesPlainJson(String part) {
    return validation(part).equals("json");
  }

  private String validation(String part) {
    return settings.getOrDefault("gofka." + part + ".schema.validation", "none");
  }

  public RecordInput applyTo(RecordInput input, Clock clock, RowOptions options) {
    List<String> doubts = doubts(options.schemas());
    return input.then(
        record -> {
          doubts.forEach(options.warnings());
          check(record, clock.timestampMs());
          return record;
        });
  }

  /** Why the brokers may refuse a row that has passed the check. */
  private List<String> doubts(LineSchemas schemas) {
    if (settings.isEmpty()) {
      return List.of(
          "the topic's settings can't be read, so the brokers may refuse a row that has passed the check");
    }
    return Stream.of("key", "value")
        .filter(part -> !validation(part).equals("none") && !schemas.encodes(part))
        .map(
            part ->
                "the topic validates each %1$s; set --%1$s-schema to find a bad %1$s before anything is sent"
                    .formatted(part))
        .toList();
  }

  private void check(NewRecord record, long timestampMs) throws BadLineException {
    EncodedRecord encoded = RecordInput.encoded(record, timestampMs);
    long bytes = (long) RecordInput.bytes(encoded) + BATCH_OVERHEAD_BYTES;
    if (bytes > maxBytes) {
      throw new BadLineException(
          "the record takes %s bytes, but %s is %s"
              .formatted(
                  Counts.text(bytes),
                  maxBytes == limit("max.message.bytes")
                      ? "the topic's max.message.bytes"
                      : "the limit for a request",
                  Counts.text(maxBytes)));
    }
    if (compacted && encoded.key() == null) {
      throw new BadLineException("no key, which a compacted topic needs; see --key-column");
    }
    if (encoded.partition() >= partitions) {
      throw new BadLineException(
          "names partition %s, but the topic has %s"
              .formatted(encoded.partition(), Counts.of(partitions, "partition")));
    }
    long ageMs = timestampMs - encoded.timestampMs();
    if (ageMs > maxBeforeMs || -ageMs > maxAfterMs) {
      throw new BadLineException(
          "the time %s is beyond the topic's message.timestamp.%s.max.ms"
              .formatted(
                  Instant.ofEpochMilli(encoded.timestampMs()), ageMs > 0 ? "before" : "after"));
    }
  }
}
