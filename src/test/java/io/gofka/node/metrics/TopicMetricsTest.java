package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.TopicTraffic;
import io.gofka.broker.api.TopicTraffic.Api;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopicMetricsTest {
  private static final TopicImage ORDERS = topic(1, "orders");

  static String example() {
    TopicTraffic one = new TopicTraffic();
    one.onProduced(ORDERS.id(), 100, 3);
    one.onError(Api.FETCH, Optional.of(ORDERS), ErrorCode.OFFSET_OUT_OF_RANGE);
    TopicTraffic other = new TopicTraffic();
    other.onProduced(ORDERS.id(), 50, 1);
    other.onFetched(ORDERS.id(), 70);
    other.onError(Api.PRODUCE, Optional.empty(), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    return TopicMetrics.text(
        List.of(one.counted(), other.counted()), Images.with(ClusterImage.EMPTY, ORDERS));
  }

  private static TopicImage topic(int id, String name) {
    return new TopicImage(
        new UUID(1, id), name, List.of(new PartitionImage(List.of(1), List.of(1), 1, 0, 0)));
  }

  @Test
  void loopsAreAddedUpAndUnknownTopicsGetNoSeries() {
    assertEquals(
        List.of(
            "gofka_topic_produced_records_total{topic=\"orders\"} 4",
            "gofka_topic_produced_bytes_total{topic=\"orders\"} 150",
            "gofka_topic_fetched_bytes_total{topic=\"orders\"} 70",
            "gofka_topic_errors_total{topic=\"orders\",api=\"Produce\"} 0",
            "gofka_topic_errors_total{topic=\"orders\",api=\"Fetch\"} 1",
            "gofka_metrics_omitted_topics 0",
            "gofka_partition_errors_total{api=\"Produce\",error=\"UNKNOWN_TOPIC_OR_PARTITION\"} 1",
            "gofka_partition_errors_total{api=\"Fetch\",error=\"OFFSET_OUT_OF_RANGE\"} 1"),
        example().lines().filter(line -> !line.startsWith("#")).toList());
  }

  @Test
  void topicOfTheSameNameDoesNotInheritTheCounters() {
    TopicTraffic loop = new TopicTraffic();
    loop.onProduced(ORDERS.id(), 100, 3);
    ClusterImage image = Images.with(ClusterImage.EMPTY, topic(2, "orders"));
    assertFalse(TopicMetrics.text(List.of(loop.counted()), image).contains("orders"));
    loop.retain(image);
    assertEquals(Map.of(), loop.counted().topics());
  }

  @Test
  void quietestTopicsAreLeftOutAndCounted() {
    TopicTraffic loop = new TopicTraffic();
    ClusterImage image = ClusterImage.EMPTY;
    for (int i = 0; i <= TopicMetrics.MAX_TOPICS; i++) {
      TopicImage topic = topic(i, "t" + i);
      image = Images.with(image, topic);
      loop.onFetched(topic.id(), i);
    }
    String text = TopicMetrics.text(List.of(loop.counted()), image);
    assertFalse(text.contains("\"t0\""));
    assertTrue(text.contains("\"t1\""));
    assertTrue(text.contains("gofka_metrics_omitted_topics 1\n"));
  }
}
