package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.SteadyInput;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.share.ShareWorker.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Members and three nodes are killed or paused while a share group works through a topic. */
class ShareFailoverIT {
  private static final BrokerSettings NODE =
      ShareQueue.quick(BrokerSettings.ofCluster("share-failover", "256m"))
          .with("default.replication.factor", "3")
          .with("min.insync.replicas", "2")
          // A partition that only a killed member has stands still for this time.
          .with("group.share.min.session.timeout.ms", "6000")
          .with("group.share.session.timeout.ms", "6000")
          .with("offsets.topic.num.partitions", "3")
          .with("share.coordinator.state.topic.num.partitions", "1"); // One node to kill.

  private static final int NODES = 3;
  private static final int PARTITIONS = 3;
  private static final int DELIVERY_LIMIT = 6;
  private static final int POISON_EVERY = 7;
  private static final int FEW_COMMITS = 5;

  private final Cluster cluster = Cluster.combined(NODES, NODE, Broker::create);
  private final String bootstrap = cluster.bootstrap();
  private final List<ShareWorker> workers = new ArrayList<>();
  private final List<Delivery> ofKilledMembers = new ArrayList<>();
  private ShareQueue queue;

  @BeforeEach
  void start() throws Exception {
    cluster.start();
    queue = new ShareQueue(bootstrap);
    queue
        .set("share.auto.offset.reset", "earliest")
        .set("share.record.lock.duration.ms", "15000")
        .set("share.delivery.count.limit", "" + DELIVERY_LIMIT);
    get(
        queue
            .admin
            .createTopics(List.of(new NewTopic(queue.name, PARTITIONS, (short) NODES)))
            .all());
  }

  @AfterEach
  void stop() {
    try (cluster) {
      workers.forEach(ShareWorker::close);
      if (queue != null) {
        queue.close();
      }
    }
  }

  @Test
  @InLongRuns
  void promisesHoldWhenTheShareCoordinatorIsKilled() throws Throwable {
    assertPromisesHold(() -> {}, () -> killAndRestart(() -> leaderOf("__share_group_state")));
  }

  @InLongRuns
  @Test
  void noRecordIsLostOrDeliveredBeyondItsLimitOrAfterAConfirmedAccept() throws Throwable {
    assertPromisesHold(
        this::killMember,
        () -> {
          killAndRestart(() -> leaderOf(queue.name));
          killAndRestart(() -> leaderOf("__share_group_state"));
          killAndRestart(this::groupCoordinator);
          pauseUntilReplaced(queue.name);
          pauseUntilReplaced("__share_group_state");
          killMember();
          cluster.nodes().forEach(Broker::kill);
          cluster.start();
          awaitCommits();
        });
  }

  private void assertPromisesHold(Runnable atFirst, Executable faults) throws Throwable {
    int steps;
    try (var input = new SteadyInput(bootstrap, step -> List.of(recordOf(step)))) {
      atFirst.run();
      workers.add(new ShareWorker(bootstrap, queue.name, ShareFailoverIT::isPoison));
      workers.add(new ShareWorker(bootstrap, queue.name, ShareFailoverIT::isPoison));
      awaitCommits();

      faults.execute();
      steps = input.finish();
    }
    awaitAllDone();
    for (ShareWorker worker : workers) {
      worker.finish();
      assertEquals(List.of(), List.copyOf(worker.failures));
    }
    assertPromises(steps);
  }

  private void assertPromises(int steps) {
    var processed = countsByValue(workers.stream().flatMap(worker -> worker.delivered.stream()));
    var accepted = countsByValue(workers.stream().flatMap(worker -> worker.confirmed.stream()));
    var unprocessed = countsByValue(ofKilledMembers.stream());
    for (int step = 0; step < steps; step++) {
      String value = recordOf(step).value();
      assertTrue(processed.containsKey(value), value + " is lost");
      var counts = new ArrayList<>(processed.get(value));
      counts.addAll(unprocessed.getOrDefault(value, List.of()));
      String story = value + " came as " + counts + ", accepted as " + accepted.get(value);
      // Each count is stored before its delivery, so it shows the order of the deliveries.
      assertEquals(counts.size(), Set.copyOf(counts).size(), story);
      int last = Collections.max(counts);
      assertTrue(last <= DELIVERY_LIMIT, story);
      if (accepted.containsKey(value)) {
        assertEquals(List.of(last), accepted.get(value), story);
      }
    }
    assertTrue(accepted.size() > steps / 2, "most accepts were confirmed");
    assertTrue(
        processed.values().stream().anyMatch(counts -> counts.size() == DELIVERY_LIMIT),
        "some record has reached the limit");
  }

  private static Map<String, List<Integer>> countsByValue(Stream<Delivery> deliveries) {
    return deliveries.collect(
        Collectors.groupingBy(
            Delivery::value, Collectors.mapping(Delivery::count, Collectors.toList())));
  }

  private ProducerRecord<String, String> recordOf(int step) {
    String value = (step % POISON_EVERY == 0 ? "poison" : "job") + step;
    return new ProducerRecord<>(queue.name, step % PARTITIONS, null, value);
  }

  private static boolean isPoison(String value) {
    return value.startsWith("poison");
  }

  private void killMember() {
    HoldingMember.takeAndDie(bootstrap, queue.name)
        .forEach(held -> ofKilledMembers.add(Delivery.parse(held)));
  }

  /** The group must go on while the node is away. */
  private void killAndRestart(Callable<Integer> which) throws Exception {
    awaitAllReplicasInSync();
    Broker node = cluster.node(which.call());
    node.kill();
    awaitCommits();
    node.start();
    awaitCommits();
  }

  /** The leader wakes up with requests and locks that its successor knows nothing of. */
  private void pauseUntilReplaced(String topic) throws Exception {
    awaitAllReplicasInSync();
    int id = leaderOf(topic);
    cluster.node(id).pause();
    try {
      Await.until(topic + " has another leader", () -> isLedByAnother(topic, id));
    } finally {
      cluster.node(id).resume();
    }
    awaitCommits();
  }

  /** With a client of its own and little patience, since it may ask the paused node. */
  private boolean isLedByAnother(String topic, int id) throws Exception {
    Admin admin = KafkaClients.admin(cluster.node(id % NODES + 1).bootstrap());
    try {
      var described = admin.describeTopics(List.of(topic)).allTopicNames().get(2, TimeUnit.SECONDS);
      return described.get(topic).partitions().get(0).leader().id() != id;
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private void awaitCommits() {
    for (int index = 0; index < PARTITIONS; index++) {
      int partition = index;
      int enough = commits(partition) + FEW_COMMITS;
      Await.until(
          () ->
              "records of partition "
                  + partition
                  + " are acknowledged; failures: "
                  + workers.stream().map(worker -> worker.failures).toList(),
          () -> commits(partition) >= enough);
    }
  }

  private int commits(int partition) {
    return workers.stream().mapToInt(worker -> worker.commits.getOrDefault(partition, 0)).sum();
  }

  private void awaitAllDone() throws Exception {
    var latest = new HashMap<TopicPartition, OffsetSpec>();
    TopicReader.partitionsOf(queue.name, PARTITIONS)
        .forEach(partition -> latest.put(partition, OffsetSpec.latest()));
    var ends = new TreeMap<Integer, Long>();
    get(queue.admin.listOffsets(latest).all())
        .forEach((partition, end) -> ends.put(partition.partition(), end.offset()));
    Await.until("the start offsets are " + ends, () -> queue.startOffsets().equals(ends));
  }

  private void awaitAllReplicasInSync() {
    var internalToo = new ListTopicsOptions().listInternal(true);
    Await.until(
        "all replicas are in sync",
        () ->
            describe(get(queue.admin.listTopics(internalToo).names())).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.isr().size() == NODES));
  }

  private Map<String, TopicDescription> describe(Set<String> topics) throws Exception {
    return get(queue.admin.describeTopics(topics).allTopicNames());
  }

  private int leaderOf(String topic) throws Exception {
    return describe(Set.of(topic)).get(topic).partitions().get(0).leader().id();
  }

  private int groupCoordinator() throws Exception {
    var described = get(queue.admin.describeShareGroups(List.of(queue.name)).all());
    return described.get(queue.name).coordinator().id();
  }
}
