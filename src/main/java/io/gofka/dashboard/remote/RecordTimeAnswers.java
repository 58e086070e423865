package io.gofka.dashboard.remote;

import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.admin.RecordTimes;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.report.LeaderReports;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Answers the call {@code record-times} in the place of the leaders, by fetching the records. */
final class RecordTimeAnswers {
  static final String CALL = "record-times";

  private RecordTimeAnswers() {}

  static Future<JsonObject> answer(Source source, LeaderReports leaders, JsonObject request) {
    Map<String, Range> ranges = new HashMap<>();
    for (String record : request.getString("records").split(",", -1)) {
      String[] fields = record.split("/", -1);
      TopicPartition partition = new TopicPartition(fields[0], Integer.parseInt(fields[1]));
      long offset = Long.parseLong(fields[2]);
      leaders
          .log(partition)
          .filter(log -> offset < log.end())
          .ifPresent(log -> ranges.put(record, new Range(partition, offset, log.end())));
    }
    return source
        .read(parts -> new RecordTimes(parts.calls().cluster()).find(List.of(ranges.values())))
        .map(found -> answer(ranges, found));
  }

  private static JsonObject answer(Map<String, Range> ranges, Found found) {
    JsonObject answer = new JsonObject();
    ranges.forEach(
        (record, range) -> {
          if (found.empty().contains(range)) {
            answer.put(record, new JsonObject().put("offset", range.end()));
          } else if (found.timesMs().containsKey(range)) {
            answer.put(
                record,
                new JsonObject().put("offset", range.from()).put("at", found.timesMs().get(range)));
          }
        });
    return answer;
  }
}
