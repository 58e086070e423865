package io.gofka.dashboard.report;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the call {@code record-times} answers for one {@link Place}.
 *
 * @param offset of the first record from that place on; without a record, where to go on
 * @param at the record's timestamp
 */
public record RecordTime(long offset, Optional<Long> at) {
  public static final String CALL = "record-times";

  /** In requests and answers, a place has the form {@code topic/partition/offset}. */
  public record Place(TopicPartition partition, long offset) {
    /**
     * @throws Refused if the text has another form
     */
    public static Place parse(String text) {
      String[] parts = text.split("/", -1);
      if (parts.length != 3 || !parts[1].matches("\\d{1,9}") || !parts[2].matches("\\d{1,18}")) {
        throw new Refused("“" + text + "” is not of the form topic/partition/offset.");
      }
      return new Place(
          new TopicPartition(parts[0], Integer.parseInt(parts[1])), Long.parseLong(parts[2]));
    }

    private String text() {
      return partition.topic() + "/" + partition.partition() + "/" + offset;
    }
  }

  public static RecordTime of(long offset, long timestampMs) {
    return new RecordTime(offset, Optional.of(timestampMs));
  }

  public static RecordTime none(long nextOffset) {
    return new RecordTime(nextOffset, Optional.empty());
  }

  /** The answer lacks the places of partitions that the node doesn't lead. */
  public static Future<Map<Place, RecordTime>> ask(
      Cluster cluster, String leader, Collection<Place> places) {
    String records = places.stream().map(Place::text).collect(Collectors.joining(","));
    return cluster
        .ask(leader, CALL, JsonObject.of("records", records))
        .map(
            answer -> {
              Map<Place, RecordTime> times = new HashMap<>();
              for (Place place : places) {
                Optional.ofNullable(answer.getJsonObject(place.text()))
                    .ifPresent(time -> times.put(place, RecordJson.read(time, RecordTime.class)));
              }
              return times;
            });
  }
}
