package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Three brokers with replicated logs, of which broker 1 shares one sync at its stop. */
final class StoppingReplicas {
  static final String SHORT_VALUE = "value";

  /** Its log gets an index at the stop. */
  static final String LONG_VALUE = "v".repeat(33 * 1024);

  final ReplicatedShards cluster = new ReplicatedShards(3);
  final Broker broker = cluster.broker(1);
  final List<TopicIdPartition> partitions;

  /**
   * @param disk through which broker 1 reaches its files
   * @param values one for each log. Broker 1 leads the first log, and follows the other logs.
   */
  StoppingReplicas(Function<Broker, Disk> disk, String... values) throws IOException {
    broker.use(disk.apply(broker));
    broker.host().manyLogs = values.length;
    cluster.start();
    var created = new TopicIdPartition[values.length];
    for (int i = 0; i < values.length; i++) {
      created[i] = cluster.lead("t" + i, i == 0 ? 1 : 2, 0, 1, 2, 3);
    }
    partitions = List.of(created);
    cluster.connect(2, 3);
    connect();
    for (int i = 0; i < values.length; i++) {
      cluster.append(created[i], -1, values[i]);
    }
    cluster.advance(1_000);
  }

  void connect() {
    cluster.connect(1, 2);
    cluster.connect(1, 3);
    cluster.advance(100);
  }

  void isolate() {
    cluster.cut(1, 2);
    cluster.cut(1, 3);
  }

  /** As in a controlled shutdown. */
  void handOver() {
    partitions.forEach(partition -> cluster.lead(partition.topic(), 2, 1, 2, 3));
    cluster.settle();
  }

  boolean stopsCleanly() {
    isolate();
    boolean[] stopped = new boolean[1];
    broker.shard().stop(() -> stopped[0] = true);
    broker.host().runAll();
    assertTrue(stopped[0]);
    return broker.shard().isAllDurable();
  }
}
