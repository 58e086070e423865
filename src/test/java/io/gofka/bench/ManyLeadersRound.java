package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Many partitions with three replicas each, and what becomes of them when one broker dies. Fails
 * unless each has the record from before that and the one from the time without the broker, also
 * after a restart of all nodes.
 */
record ManyLeadersRound(ManyTopics topics) implements Round {
  private static final Measure FIRST = Measure.forInformation("First records to each", "records/s");
  private static final Measure MOVE =
      Measure.forInformation(
          "kill -9 of a broker to the last of its partitions led by another", "ms");
  private static final Measure RETURN =
      Measure.forInformation("Its start to all replicas in sync again", "ms");
  private static final Measure STOP = Measure.forInformation("Stop of all nodes at once", "ms");
  private static final Measure RESTART =
      Measure.forInformation("Their start to all replicas in sync", "ms");

  private static final int TOPICS_PER_REQUEST = 10;

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    BrokerSettings patient = settings.allowingInLog("did not stop within"); // The table shows it.
    try (var cluster = Cluster.combined(ReplicatedTopic.NODES, patient, process)) {
      cluster.start();
      int victim = cluster.activeController() % ReplicatedTopic.NODES + 1;
      String witness = cluster.node(victim % ReplicatedTopic.NODES + 1).bootstrap();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", witness))) {
        long begin = System.nanoTime();
        topics.create(admin, ReplicatedTopic.NODES, TOPICS_PER_REQUEST);
        awaitAll(admin, partition -> partition.isr().size() == ReplicatedTopic.NODES);
        String title = "Creating " + topics.partitions() + " partitions, three replicas in sync";
        results.put(Measure.forInformation(title, "ms"), ReplicatedTopic.sinceMs(begin));
        results.put(FIRST, topics.fill(witness));

        begin = System.nanoTime();
        cluster.node(victim).kill();
        awaitAll(admin, partition -> isLedByOther(partition.leader(), victim));
        results.put(MOVE, ReplicatedTopic.sinceMs(begin));
        topics.fill(witness);

        begin = System.nanoTime();
        cluster.start();
        awaitAll(admin, partition -> partition.isr().size() == ReplicatedTopic.NODES);
        results.put(RETURN, ReplicatedTopic.sinceMs(begin));
        topics.awaitEnds(admin, 2);
      }
      results.putAll(Footprint.largest(cluster.nodes()).measures("of a node with them"));
      long begin = System.nanoTime();
      cluster.stop();
      results.put(STOP, ReplicatedTopic.sinceMs(begin));

      begin = System.nanoTime();
      cluster.start();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", witness))) {
        awaitAll(admin, partition -> partition.isr().size() == ReplicatedTopic.NODES);
        results.put(RESTART, ReplicatedTopic.sinceMs(begin));
        topics.awaitEnds(admin, 2);
      }
    }
    return results;
  }

  private static boolean isLedByOther(Node leader, int victim) {
    return leader != null && !leader.isEmpty() && leader.id() != victim;
  }

  private void awaitAll(Admin admin, Predicate<TopicPartitionInfo> condition) {
    List<String> names = topics.names();
    Await.until(
        "all partitions are as they should be",
        LONG_LIMIT,
        () ->
            admin.describeTopics(names).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(condition));
  }
}
