package io.gofka.dashboard.remote;

import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.client.admin.RecordTimes;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.dashboard.report.RecordTime.Place;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Answers the call {@code record-times} in the place of the leaders, by fetching the records. */
final class RecordTimeAnswers {
  private RecordTimeAnswers() {}

  static Future<JsonObject> answer(Source source, LeaderReports leaders, JsonObject request) {
    Map<String, Range> ranges = new HashMap<>();
    for (String record : request.getString("records").split(",", -1)) {
      Place place = Place.parse(record);
      leaders
          .log(place.partition())
          .filter(log -> place.offset() < log.end())
          .ifPresent(
              log -> ranges.put(record, new Range(place.partition(), place.offset(), log.end())));
    }
    return source
        .read(parts -> new RecordTimes(parts.calls().cluster()).find(List.of(ranges.values())))
        .map(found -> answer(ranges, found));
  }

  private static JsonObject answer(Map<String, Range> ranges, Found found) {
    Map<String, RecordTime> answer = new LinkedHashMap<>();
    ranges.forEach(
        (record, range) -> {
          if (found.empty().contains(range)) {
            answer.put(record, RecordTime.none(range.end()));
          } else if (found.timesMs().containsKey(range)) {
            answer.put(record, RecordTime.of(range.from(), found.timesMs().get(range)));
          }
        });
    return RecordJson.of(answer);
  }
}
