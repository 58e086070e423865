package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.SteadyInput;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.share.ShareWorker.Delivery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Eight of Kafka's share consumers work on one partition of three nodes, while jobs fail, and
 * leaders and a member are killed. Apache Kafka is the control: there, the same check must find
 * jobs out of order.
 */
@InLongRuns
class KeyOrderIT {
  private static final BrokerSettings NODE =
      ShareQueue.quick(BrokerSettings.ofCluster("key-order", "256m"))
          .with("default.replication.factor", "3")
          .with("min.insync.replicas", "2")
          .with("offsets.topic.num.partitions", "1")
          .with("group.share.max.delivery.count.limit", "25")
          .with("share.coordinator.state.topic.num.partitions", "1");

  private static final String STATE_TOPIC = "__share_group_state";
  private static final int NODES = 3;
  private static final int WORKERS = 8;
  private static final int KEYS = 20;
  private static final int FIRST_JOBS = 1_000;
  private static final int JOBS_PER_STEP = 5;
  private static final int FAILING_EVERY = 7;
  private static final int FEW_COMMITS = 20;

  private final List<ShareWorker> workers = new ArrayList<>();
  private Cluster cluster;
  private String bootstrap;
  private ShareQueue queue;

  private void start(Cluster nodes) throws Exception {
    cluster = nodes;
    bootstrap = cluster.bootstrap();
    cluster.start();
    queue = new ShareQueue(bootstrap);
    queue
        .set("share.auto.offset.reset", "earliest")
        .set("share.record.lock.duration.ms", "15000")
        .set("share.delivery.count.limit", "25");
    get(queue.admin.createTopics(List.of(new NewTopic(queue.name, 1, (short) NODES))).all());
  }

  @AfterEach
  void stop() {
    try (Cluster _ = cluster) {
      workers.forEach(ShareWorker::close);
      if (queue != null) {
        queue.close();
      }
    }
  }

  @Test
  void eachKeyStaysInOrderWhenAMemberAndTheLeaderAreKilled() throws Throwable {
    assertOrderHolds(this::killLeader);
  }

  @Test
  void apacheKafkaReordersTheSameJobs() throws Throwable {
    start(Cluster.combined(NODES, NODE, ApacheKafkaProcess::new));
    int jobs = doAllJobs(this::killLeader);
    assertNotEquals(List.of(), outOfOrder(jobs));
  }

  @Test
  void eachKeyStaysInOrderWhenMembersLeadersAndAllNodesAreKilled() throws Throwable {
    assertOrderHolds(this::killLeadersMembersAndAllNodes);
  }

  private void killLeader() throws Exception {
    awaitInSync(queue.name);
    cluster.node(partitionOf(queue.name).leader().id()).kill();
    awaitCommits();
  }

  private void killLeadersMembersAndAllNodes() throws Exception {
    for (String topic : List.of(queue.name, STATE_TOPIC, queue.name)) {
      List.of(queue.name, STATE_TOPIC, "__consumer_offsets").forEach(this::awaitInSync);
      Broker leader = cluster.node(partitionOf(topic).leader().id());
      leader.kill();
      awaitCommits();
      leader.start();
      HoldingMember.takeAndDie(bootstrap, queue.name);
    }
    cluster.nodes().forEach(Broker::kill);
    cluster.start();
    awaitCommits();
  }

  private void assertOrderHolds(Executable faults) throws Throwable {
    start(Cluster.combined(NODES, NODE));
    queue.set("gofka.share.key.order", "true");
    int jobs = doAllJobs(faults);
    queue.awaitStartOffset(jobs);
    assertEquals(List.of(), outOfOrder(jobs));
    workers.forEach(worker -> assertEquals(List.of(), List.copyOf(worker.failures)));
  }

  /** Returns the number of jobs. */
  private int doAllJobs(Executable faults) throws Throwable {
    var oneBatch = Map.of("compression.type", "lz4", "linger.ms", "10000", "batch.size", "500000");
    try (var producer = KafkaClients.producer(bootstrap, oneBatch)) {
      var sent = jobs(0, FIRST_JOBS).stream().map(producer::send).toList();
      producer.flush();
      for (var each : sent) {
        each.get();
      }
    }
    HoldingMember.takeAndDie(bootstrap, queue.name);
    int jobs;
    try (var input =
        new SteadyInput(
            bootstrap, step -> jobs(FIRST_JOBS + step * JOBS_PER_STEP, JOBS_PER_STEP))) {
      for (int i = 0; i < WORKERS; i++) {
        // Half of the workers fetch in each acquire mode.
        var settings = i % 2 == 0 ? ShareQueue.atMost(3) : ShareQueue.EXPLICIT;
        workers.add(new ShareWorker(bootstrap, queue.name, settings, KeyOrderIT::fails));
      }
      awaitCommits();
      faults.execute();
      jobs = FIRST_JOBS + input.finish() * JOBS_PER_STEP;
    }
    Await.until(
        () -> doneJobs().size() + " of " + jobs + " jobs are done",
        () -> doneJobs().size() == jobs);
    return jobs;
  }

  /** Stops the workers, and returns the jobs that were accepted after a later job of their key. */
  private List<String> outOfOrder(int jobs) throws InterruptedException {
    for (ShareWorker worker : workers) {
      worker.finish();
    }
    List<Delivery> accepts =
        workers.stream()
            .flatMap(worker -> worker.confirmed.stream())
            .sorted(Comparator.comparingLong(Delivery::turn))
            .toList();
    assertTrue(accepts.size() > jobs / 2, "most accepts were confirmed");
    List<String> late = new ArrayList<>();
    Map<Integer, Integer> latestByKey = new HashMap<>();
    for (Delivery accept : accepts) {
      int job = Integer.parseInt(accept.value());
      Integer before = latestByKey.put(job % KEYS, job);
      if (before != null && before >= job) {
        late.add(job + " after " + before);
      }
    }
    System.out.println(late.size() + " of " + accepts.size() + " accepts are out of order");
    return late;
  }

  private List<ProducerRecord<String, String>> jobs(int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(job -> new ProducerRecord<>(queue.name, "customer-" + job % KEYS, "" + job))
        .toList();
  }

  private static boolean fails(Delivery delivery) {
    return Integer.parseInt(delivery.value()) % FAILING_EVERY == 0 && delivery.count() <= 2;
  }

  private Set<String> doneJobs() {
    return workers.stream()
        .flatMap(worker -> worker.delivered.stream())
        .filter(delivery -> !fails(delivery))
        .map(Delivery::value)
        .collect(Collectors.toSet());
  }

  private void awaitCommits() {
    int enough = commits() + FEW_COMMITS;
    Await.until(
        () ->
            "jobs are acknowledged; failures: " + workers.stream().map(it -> it.failures).toList(),
        () -> commits() >= enough);
  }

  private int commits() {
    return workers.stream().mapToInt(worker -> worker.commits.getOrDefault(0, 0)).sum();
  }

  private void awaitInSync(String topic) {
    Await.until(
        topic + " has all replicas in sync", () -> partitionOf(topic).isr().size() == NODES);
  }

  private TopicPartitionInfo partitionOf(String topic) throws Exception {
    return get(queue.admin.describeTopics(List.of(topic)).allTopicNames())
        .get(topic)
        .partitions()
        .get(0);
  }
}
