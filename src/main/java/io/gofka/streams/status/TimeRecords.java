package io.gofka.streams.status;

import io.gofka.client.Header;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.task.OutputTime;
import io.gofka.streams.task.TimeHeader;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Makes the records of {@code APP.streams} that {@link TimeReader} reads. */
public record TimeRecords(String application) {
  static final String TIMES = "times";
  static final String COMPLETE = "complete";
  static final String WRITER = "writer/";

  /** Shows that the instance of this report publishes the times of its tasks. */
  public static EncodedRecord publishing(EncodedRecord report) {
    return report.withHeaders(List.of(new Header(TimeHeader.NAME, new byte[0])));
  }

  public EncodedRecord times(OutputTimes times, long timestampMs) {
    return record(TIMES, times.toJson(), timestampMs);
  }

  /** The inputs have all records before a time. The last such record counts. */
  public EncodedRecord complete(long untilMs, long timestampMs) {
    return record(COMPLETE, JsonObject.of("untilMs", untilMs), timestampMs);
  }

  /** An instance has read this header in an input. */
  public EncodedRecord writer(String topic, TimeHeader header, long timestampMs) {
    JsonObject value =
        OutputTimes.json(OutputTime.at(header.floorMs()))
            .put("upstream", new JsonArray(header.upstream()));
    return record(writerKey(topic, header.application()), value, timestampMs);
  }

  /** No window waits for this writer any more. */
  public EncodedRecord writerGone(String topic, String writer, long timestampMs) {
    return record(writerKey(topic, writer), null, timestampMs);
  }

  private static String writerKey(String topic, String writer) {
    return WRITER + topic + "/" + writer;
  }

  private EncodedRecord record(String key, JsonObject value, long timestampMs) {
    return new StatusRecords(application).record(key, value, timestampMs);
  }
}
