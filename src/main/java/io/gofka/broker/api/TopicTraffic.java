package io.gofka.broker.api;

import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Counts what clients produce and fetch on one data loop, for each topic. Confined to that loop.
 * Only the first request for a topic or with an error code allocates anything. Topics are counted
 * by their ids, which the caller takes from the image and never from the request.
 */
public final class TopicTraffic {
  /** The requests that are counted. */
  public enum Api {
    PRODUCE,
    FETCH
  }

  /** The counters of one topic. An error is a partition of a request that got an error code. */
  public record Totals(
      long producedBytes,
      long producedRecords,
      long fetchedBytes,
      long produceErrors,
      long fetchErrors) {
    public Totals plus(Totals other) {
      return new Totals(
          producedBytes + other.producedBytes,
          producedRecords + other.producedRecords,
          fetchedBytes + other.fetchedBytes,
          produceErrors + other.produceErrors,
          fetchErrors + other.fetchErrors);
    }
  }

  /**
   * What was counted since the start.
   *
   * @param errors of all topics, also of those that don't exist
   */
  public record Counted(Map<UUID, Totals> topics, Map<Api, Map<ErrorCode, Long>> errors) {}

  private static final class Counters {
    private long producedBytes;
    private long producedRecords;
    private long fetchedBytes;
    private long produceErrors;
    private long fetchErrors;

    Totals totals() {
      return new Totals(producedBytes, producedRecords, fetchedBytes, produceErrors, fetchErrors);
    }
  }

  private final Map<UUID, Counters> topics = new HashMap<>();
  private final Map<Api, Map<ErrorCode, long[]>> errors =
      Map.of(
          Api.PRODUCE, new EnumMap<>(ErrorCode.class), Api.FETCH, new EnumMap<>(ErrorCode.class));

  public void onProduced(UUID topicId, int bytes, long records) {
    Counters counters = of(topicId);
    counters.producedBytes += bytes;
    counters.producedRecords += records;
  }

  public void onFetched(UUID topicId, int bytes) {
    of(topicId).fetchedBytes += bytes;
  }

  /** A partition of an existing topic is answered with an error. */
  public void onError(Api api, UUID topicId, ErrorCode error) {
    if (api == Api.PRODUCE) {
      of(topicId).produceErrors++;
    } else {
      of(topicId).fetchErrors++;
    }
    onError(api, error);
  }

  /** The same, with the topic that {@link PartitionLookup#topic} has found, if any. */
  public void onError(Api api, Optional<TopicImage> topic, ErrorCode error) {
    if (topic.isPresent()) {
      onError(api, topic.get().id(), error);
    } else {
      onError(api, error);
    }
  }

  private void onError(Api api, ErrorCode error) {
    errors.get(api).computeIfAbsent(error, first -> new long[1])[0]++;
  }

  private Counters of(UUID topicId) {
    return topics.computeIfAbsent(topicId, first -> new Counters());
  }

  /** Forgets the topics that this image doesn't have. */
  public void retain(ClusterImage image) {
    topics.keySet().removeIf(id -> image.topic(id).isEmpty());
  }

  public Counted counted() {
    Map<UUID, Totals> totals = new HashMap<>();
    topics.forEach((id, counters) -> totals.put(id, counters.totals()));
    Map<Api, Map<ErrorCode, Long>> byCode = new EnumMap<>(Api.class);
    for (Api api : Api.values()) {
      byCode.put(api, new EnumMap<>(ErrorCode.class));
      errors.get(api).forEach((code, count) -> byCode.get(api).put(code, count[0]));
    }
    return new Counted(totals, byCode);
  }
}
