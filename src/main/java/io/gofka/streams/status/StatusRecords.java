package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.task.Doubt;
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
  static final String DOUBT = "doubt/";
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

  /**
   * @param strictness as far as the instance knows it. A strict stop keeps the application strict.
   */
  public EncodedRecord stop(LastStop stop, Strictness strictness) {
    JsonObject value =
        stop.toJson().put(Strictness.MAY_BE_LENIENT, strictness != Strictness.STRICT);
    return record(LastStop.KEY, value, stop.timestampMs());
  }

  public EncodedRecord strictness(Strictness strictness, long timestampMs) {
    return record(Strictness.KEY, strictness.toJson(), timestampMs);
  }

  public EncodedRecord doubt(Doubt doubt, long timestampMs) {
    return record(DOUBT + DoubtJson.idOf(doubt.subject()), DoubtJson.of(doubt), timestampMs);
  }

  /** The tombstone of a doubt. */
  public EncodedRecord answered(Doubt.Subject subject, long timestampMs) {
    return record(DOUBT + DoubtJson.idOf(subject), null, timestampMs);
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
