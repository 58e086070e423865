package io.gofka.system.backup;

import io.gofka.system.mirror.Side;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The input of each {@link OrderCount}. The key is an order's id, and the value its customer. */
final class Orders {
  static final String TOPIC = "orders";
  static final int PARTITIONS = 3;

  /** No multiple of the partitions, so that each customer has orders in each partition. */
  private static final int CUSTOMERS = 7;

  private static final int PER_STEP = 10;

  private Orders() {}

  static void createTopic(Side cluster) throws Exception {
    cluster.createTopic(TOPIC, PARTITIONS, Map.of());
  }

  static List<ProducerRecord<String, String>> ofStep(int step) {
    return IntStream.range(step * PER_STEP, (step + 1) * PER_STEP)
        .mapToObj(number -> order("order ", number))
        .toList();
  }

  /**
   * An order of each customer in each partition. An application that has processed these orders has
   * passed all earlier orders.
   */
  static List<ProducerRecord<String, String>> last() {
    return IntStream.range(0, CUSTOMERS * PARTITIONS)
        .mapToObj(number -> order("last order ", number))
        .toList();
  }

  private static ProducerRecord<String, String> order(String prefix, int number) {
    return new ProducerRecord<>(
        TOPIC, number % PARTITIONS, prefix + number, "customer " + number % CUSTOMERS);
  }
}
