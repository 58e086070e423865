package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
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
  private static final Measure STOP =
      Measure.forInformation("Stop of all nodes at once, with kill -9 after a minute", "ms");
  private static final Measure UNCLEAN =
      Measure.forInformation("Share of the nodes that end as if killed in that stop", "%");
  private static final Measure RESTART =
      Measure.forInformation("Their start to all replicas in sync", "ms");

  private static final String LATE_STOP = "did not stop within";

  /** A Kafka broker waits for minutes when the other nodes have taken the quorum with them. */
  private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

  private static final int TOPICS_PER_REQUEST = 10;

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (var cluster = nodes(settings, process)) {
      cluster.start();
      int victim = cluster.activeController() % ReplicatedTopic.NODES + 1;
      String witness = cluster.node(victim % ReplicatedTopic.NODES + 1).bootstrap();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", witness))) {
        results.putAll(createAndFill(admin, witness));

        long begin = System.nanoTime();
        cluster.node(victim).kill();
        awaitAll(admin, partition -> isLedByOther(partition.leader(), victim));
        results.put(MOVE, Figures.sinceMs(begin));
        topics.fill(witness);

        begin = System.nanoTime();
        cluster.start();
        awaitInSync(admin);
        results.put(RETURN, Figures.sinceMs(begin));
        topics.awaitEnds(admin, 2);
      }
      results.putAll(Footprint.largest(cluster.nodes()).measures("of a node with them"));
      results.putAll(restart(cluster, 2));
    }
    return results;
  }

  /** Without the death of a broker. */
  Map<Measure, Double> runRestart(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (var cluster = nodes(settings, process)) {
      cluster.start();
      try (Admin admin = ReplicatedTopic.admin(cluster)) {
        results.putAll(createAndFill(admin, cluster.bootstrap()));
        topics.awaitEnds(admin, 1);
      }
      results.putAll(restart(cluster, 1));
    }
    return results;
  }

  private static Cluster nodes(BrokerSettings settings, Function<BrokerSettings, Broker> process) {
    BrokerSettings patient = settings.allowingInLog(LATE_STOP); // The table shows it.
    return TestHosts.cluster(patient, process);
  }

  private Map<Measure, Double> createAndFill(Admin admin, String bootstrap) throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    long begin = System.nanoTime();
    topics.create(admin, ReplicatedTopic.NODES, TOPICS_PER_REQUEST);
    awaitInSync(admin);
    topics.awaitEnds(admin, 0); // A new partition's ISR is full before any broker has its log.
    String title = "Creating " + topics.inWords() + ", three replicas in sync";
    results.put(Measure.forInformation(title, "ms"), Figures.sinceMs(begin));
    results.put(FIRST, topics.fill(bootstrap));
    return results;
  }

  /** The start ends when the leader of each partition has answered with its end offset. */
  private Map<Measure, Double> restart(Cluster cluster, long endOffset) throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    long begin = System.nanoTime();
    int unclean = stop(cluster);
    results.put(STOP, Figures.sinceMs(begin));
    results.put(UNCLEAN, 100.0 * unclean / ReplicatedTopic.NODES);

    begin = System.nanoTime();
    cluster.start();
    try (Admin admin = ReplicatedTopic.admin(cluster)) {
      awaitInSync(admin);
      topics.awaitEnds(admin, endOffset);
      results.put(RESTART, Figures.sinceMs(begin));
    }
    return results;
  }

  /** Kills the nodes that are late, and returns how many nodes have not stopped cleanly. */
  private static int stop(Cluster cluster) {
    long endNanos = System.nanoTime() + STOP_LIMIT.toNanos();
    cluster.nodes().forEach(Broker::terminate);
    Await.until(
        "the nodes have ended",
        () ->
            System.nanoTime() > endNanos || cluster.nodes().stream().noneMatch(Broker::isRunning));
    int unclean = 0;
    for (Broker node : cluster.nodes()) {
      if (node.isRunning()) {
        node.kill();
        unclean++;
      } else {
        node.stop(); // Checks the exit code.
        unclean += node.log().contains(LATE_STOP) ? 1 : 0;
      }
    }
    return unclean;
  }

  private void awaitInSync(Admin admin) {
    awaitAll(admin, ReplicatedTopic::hasFullIsr);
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
