package io.gofka.system.backup;

import io.gofka.system.KafkaClients;
import io.gofka.system.mirror.Side;
import java.util.Collections;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** A large topic, for which a round with {@code --throttle} needs seconds. */
final class Bulk {
  static final String TOPIC = "photos";

  private static final int RECORDS_PER_MIB = 64;
  private static final String VALUE = "x".repeat((1 << 20) / RECORDS_PER_MIB);

  private Bulk() {}

  /** Each broker leads a partition. */
  static void createTopic(Side cluster) throws Exception {
    cluster.createTopic(TOPIC, cluster.nodes().size(), Map.of());
  }

  static void write(Side cluster, int sizeMib) throws Exception {
    int partitions = cluster.nodes().size();
    var values = Collections.nCopies(sizeMib * RECORDS_PER_MIB / partitions, VALUE);
    try (var producer = cluster.producer(Map.of())) {
      for (int partition = 0; partition < partitions; partition++) {
        KafkaClients.send(producer, new TopicPartition(TOPIC, partition), values);
      }
    }
  }
}
