package io.gofka.system.transaction;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.OpenTransactions;
import io.gofka.system.SteadyInput;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes are killed while producers consume, transform and produce in transactions. */
public class TransactionFailoverIT {
  public static final BrokerSettings NODE =
      BrokerSettings.ofCluster("transactions", "256m")
          .with("default.replication.factor", "3")
          .with("min.insync.replicas", "2")
          .with("group.initial.rebalance.delay.ms", "0")
          .with("offsets.topic.num.partitions", "3")
          .with("transaction.state.log.num.partitions", "3");

  private static final String FEATURE = "transaction.version";
  private static final String INPUT = "input";
  private static final List<String> OUTPUTS = List.of("left", "right");
  private static final int NODES = 3;
  private static final int PARTITIONS = 3;
  private static final int KEYS = 12;
  private static final int FEW_COMMITS = 5;

  /** What a client may be told when an outage lasts longer than one of its timeouts. */
  private static final Set<Class<?>> AFTER_TIMEOUTS =
      Set.of(
          TimeoutException.class,
          CommitFailedException.class,
          ProducerFencedException.class,
          InvalidProducerEpochException.class);

  private final Cluster cluster = Cluster.combined(NODES, NODE, Broker::create);
  private final String bootstrap = cluster.bootstrap();
  private final List<TransactionalCopier> copiers = new ArrayList<>();
  private Admin admin;

  @BeforeEach
  void start() throws Exception {
    cluster.start();
    admin = KafkaClients.admin(bootstrap);
    var topics =
        Stream.concat(Stream.of(INPUT), OUTPUTS.stream())
            .map(name -> new NewTopic(name, PARTITIONS, (short) NODES));
    get(admin.createTopics(topics.toList()).all());
  }

  @AfterEach
  void stop() {
    try (cluster) {
      copiers.forEach(TransactionalCopier::close);
      if (admin != null) {
        admin.close(Duration.ZERO);
      }
    }
  }

  @Test
  void eachInputIsInTheOutputsExactlyOnceWhenTheCoordinatorIsKilled() throws Throwable {
    assertExactlyOnce((short) 2, reader -> {});
  }

  @InLongRuns
  @ParameterizedTest(name = FEATURE + " {0}")
  @ValueSource(shorts = {2, 1})
  void eachInputIsInTheOutputsExactlyOnceWhateverIsKilled(short version) throws Throwable {
    assertExactlyOnce(
        version,
        reader -> {
          killAndRestart(groupCoordinator(), reader);
          killAndRestart(leaderOf(OUTPUTS.get(0)), reader);
          cluster.nodes().forEach(Broker::kill);
          cluster.start();
          awaitCommits(reader);
        });
  }

  private void assertExactlyOnce(short version, ThrowingConsumer<TopicReader> moreFaults)
      throws Throwable {
    useTransactionVersion(version);
    try (var input = new SteadyInput(bootstrap, step -> List.of(recordOf(step)));
        var left = TopicReader.committed(bootstrap, OUTPUTS.get(0), PARTITIONS);
        var right = TopicReader.committed(bootstrap, OUTPUTS.get(1), PARTITIONS)) {
      copiers.add(new TransactionalCopier(bootstrap, "first", INPUT, OUTPUTS));
      copiers.add(new TransactionalCopier(bootstrap, "second", INPUT, OUTPUTS));
      awaitCommits(left);
      // KIP-890: only version 2 gives each transaction an epoch of its own.
      assertEquals(version == 2, describe(copiers.get(0)).producerEpoch() >= FEW_COMMITS);

      killAndRestart(describe(copiers.get(0)).coordinatorId(), left);
      moreFaults.accept(left);

      int steps = input.finish();
      awaitAllInputConsumed();
      for (TransactionalCopier copier : copiers) {
        copier.finish();
        copier.failures().forEach(TransactionFailoverIT::assertCausedByTimeout);
      }
      OpenTransactions.awaitNone(admin);

      // One reader has followed the output through the faults, the other one begins now.
      assertEquals(expectedOutput(steps), left.valuesByKey());
      assertEquals(expectedOutput(steps), right.valuesByKey());
      try (var all = TopicReader.uncommitted(bootstrap, OUTPUTS.get(0), PARTITIONS)) {
        assertTrue(all.readToEnd().size() > steps, "the output has aborted records, too");
      }
    }
  }

  private void useTransactionVersion(short version) throws Exception {
    if (version < 2) {
      var update = new FeatureUpdate(version, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
      // An election on a busy machine leaves the outcome unknown, and Kafka's client doesn't retry.
      Await.until(
          FEATURE + " is lowered",
          () -> {
            get(admin.updateFeatures(Map.of(FEATURE, update), new UpdateFeaturesOptions()).all());
            return true;
          });
    }
    for (int id = 1; id <= NODES; id++) {
      var ofNode = new DescribeFeaturesOptions().nodeId(id);
      Await.until(
          "node " + id + " has " + FEATURE + " " + version,
          () -> {
            var features = get(admin.describeFeatures(ofNode).featureMetadata());
            return features.finalizedFeatures().get(FEATURE).maxVersionLevel() == version;
          });
    }
  }

  /** Transactions must go on while the node is away. */
  private void killAndRestart(int id, TopicReader reader) {
    awaitAllReplicasInSync();
    cluster.node(id).kill();
    awaitCommits(reader);
    cluster.node(id).start();
    awaitCommits(reader);
  }

  private void awaitCommits(TopicReader reader) {
    for (TransactionalCopier copier : copiers) {
      int enough = copier.commits() + FEW_COMMITS;
      Await.until(
          () -> copier.transactionalId() + " commits; its failures: " + copier.failures(),
          () -> {
            reader.poll();
            return copier.commits() >= enough;
          });
    }
  }

  private void awaitAllReplicasInSync() {
    var internalToo = new ListTopicsOptions().listInternal(true);
    Await.until(
        "all replicas are in sync",
        () ->
            get(admin.describeTopics(get(admin.listTopics(internalToo).names())).allTopicNames())
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.isr().size() == NODES));
  }

  private void awaitAllInputConsumed() throws Exception {
    var latest = new HashMap<TopicPartition, OffsetSpec>();
    TopicReader.partitionsOf(INPUT, PARTITIONS).forEach(p -> latest.put(p, OffsetSpec.latest()));
    var ends = get(admin.listOffsets(latest).all());
    Await.until(
        "the group's offsets are at " + ends,
        () -> {
          var offsets = admin.listConsumerGroupOffsets(TransactionalCopier.GROUP);
          var committed = get(offsets.partitionsToOffsetAndMetadata());
          return ends.keySet().stream()
              .allMatch(p -> committed.get(p).offset() == ends.get(p).offset());
        });
  }

  private TransactionDescription describe(TransactionalCopier copier) throws Exception {
    String id = copier.transactionalId();
    return get(admin.describeTransactions(List.of(id)).description(id));
  }

  private int groupCoordinator() throws Exception {
    String group = TransactionalCopier.GROUP;
    return get(admin.describeConsumerGroups(List.of(group)).all()).get(group).coordinator().id();
  }

  private int leaderOf(String topic) throws Exception {
    var description = get(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic);
    return description.partitions().get(0).leader().id();
  }

  private static void assertCausedByTimeout(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (AFTER_TIMEOUTS.contains(cause.getClass())) {
        System.err.println("A copier went on with new clients after " + cause);
        return;
      }
    }
    throw new AssertionError("a client got an error that no outage explains", failure);
  }

  private static ProducerRecord<String, String> recordOf(int step) {
    int key = step % KEYS;
    return new ProducerRecord<>(INPUT, key % PARTITIONS, "key" + key, "value" + step);
  }

  private static Map<String, List<String>> expectedOutput(int steps) {
    var expected = new TreeMap<String, List<String>>();
    for (int step = 0; step < steps; step++) {
      var record = recordOf(step);
      expected
          .computeIfAbsent(record.key(), key -> new ArrayList<>())
          .add(TransactionalCopier.transformed(record.value()));
    }
    return expected;
  }
}
