package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.topology.InternalTopics;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Makes the records of {@code APP.streams}. Their values are JSON objects with a format number. */
public record StatusRecords(String application) {
  /** It has one partition. Short segments, because each reader reads all that isn't compacted. */
  public static final Map<String, String> TOPIC_SETTINGS =
      Map.of(
          "cleanup.policy", "compact",
          "segment.ms", "600000",
          "segment.bytes", "16777216",
          "min.cleanable.dirty.ratio", "0.1");

  static final String IDENTITY = "id/";
  static final String RESET = "reset/";
  static final String VERSION = "version/";
  static final String INSTANCE = "instance/";
  static final int FORMAT = 1;

  /** Of all that instances propose, the first in the topic counts. */
  public EncodedRecord identity(UUID id, long timestampMs) {
    return record(IDENTITY + id, new JsonObject(), timestampMs);
  }

  /** A reset has begun, and replaces the identity. Of several, the last in the topic counts. */
  EncodedRecord reset(UUID id, long timestampMs) {
    return record(RESET + id, new JsonObject(), timestampMs);
  }

  public EncodedRecord version(AppVersion version, long timestampMs) {
    return record(VERSION + version.hash(), VersionJson.of(version), timestampMs);
  }

  public EncodedRecord report(InstanceReport report) {
    return record(INSTANCE + report.id(), ReportJson.of(report), report.timestampMs());
  }

  /** The tombstone of an instance that stops, or of one of {@link Application#expired}. */
  public EncodedRecord gone(String instance, long timestampMs) {
    return record(INSTANCE + instance, null, timestampMs);
  }

  public EncodedRecord stop(LastStop stop) {
    return record(LastStop.KEY, stop.toJson(), stop.timestampMs());
  }

  /**
   * Only instances of release 0.5.0 read this record, and it must precede the first version.
   * Without it, they would go on where they can't tell whether their results are right.
   */
  public EncodedRecord strictness(long timestampMs) {
    return record("strictness", new JsonObject(), timestampMs);
  }

  /** The tombstone of the {@link LastStop}. */
  public EncodedRecord startedAgain(long timestampMs) {
    return record(LastStop.KEY, null, timestampMs);
  }

  EncodedRecord record(String key, JsonObject value, long timestampMs) {
    return new EncodedRecord(
        InternalTopics.streams(application),
        key.getBytes(UTF_8),
        value == null ? null : value.put("format", FORMAT).toBuffer().getBytes(),
        List.of(),
        0,
        Optional.empty(),
        timestampMs);
  }
}
