package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the consumers and readers of our own client begin, while topics come, grow and go. */
@InLongRuns
class ClientStartingPointsIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("client-starting-points")
              .with("auto.create.topics.enable", "false")
              .with("group.initial.rebalance.delay.ms", "0")
              .with("group.consumer.min.heartbeat.interval.ms", "200")
              .with("group.consumer.heartbeat.interval.ms", "200"));

  private static Admin admin;

  private final String topic = fresh("orders") + ".a";
  private final String other = topic.replace(".a", ".b");
  private final String group = fresh("billing");
  private final Set<String> handled = ConcurrentHashMap.newKeySet();
  private Gofka kafka;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterAll
  static void disconnect() {
    admin.close();
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  /** As a new process, which knows nothing of the cluster. */
  private void restart(boolean classic) {
    if (kafka != null) {
      kafka.close();
    }
    Map<String, Object> settings = classic ? Map.of("session.timeout.ms", 10_000) : Map.of();
    kafka = Gofka.builder(FIXTURE.bootstrap()).properties(settings).connect();
  }

  private RunningConsumer start(ConsumerBuilder<KafkaRecord<String, String>> consumer) {
    return consumer.group(group, latest()).startBlocking(record -> handled.add(record.value()));
  }

  private ConsumerBuilder<KafkaRecord<String, String>> oneTopic() {
    return kafka.consume(Topic.ofStrings(topic));
  }

  private ConsumerBuilder<KafkaRecord<String, String>> bothTopics() {
    Pattern names = Pattern.compile(Pattern.quote(topic) + "|" + Pattern.quote(other));
    return kafka.consume(names, Codec.string(), Codec.string());
  }

  private static void send(String to, int partition, String... values) throws Exception {
    KafkaClients.send(FIXTURE.bootstrap(), new TopicPartition(to, partition), List.of(values));
  }

  private Map<TopicPartition, OffsetAndMetadata> committed() throws Exception {
    return get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
  }

  /** Waits until the group is at these offsets of the topic's partitions. */
  private void awaitCommitted(String name, long... offsets) {
    Await.until(
        () -> "the offsets of " + name + " are committed; handled: " + handled,
        () -> {
          var now = committed();
          for (int i = 0; i < offsets.length; i++) {
            OffsetAndMetadata stored = now.get(new TopicPartition(name, i));
            if (stored == null || stored.offset() != offsets[i]) {
              return false;
            }
          }
          return true;
        });
  }

  private void createAgain() throws Exception {
    get(admin.deleteTopics(List.of(topic)).all());
    Await.until("the topic is gone", () -> !get(admin.listTopics().names()).contains(topic));
    createTopic(admin, topic, 1, Map.of());
  }

  /** The group begins behind one record, which it must never handle. */
  private void beginWithOneTopic(boolean classic) throws Exception {
    createTopic(admin, topic, 1, Map.of());
    send(topic, 0, "history");
    restart(classic);
  }

  private void awaitMember() {
    Await.until(
        "the member has its partitions",
        () ->
            get(admin.describeConsumerGroups(List.of(group)).all()).get(group).members().stream()
                .anyMatch(member -> !member.assignment().topicPartitions().isEmpty()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void topicOfAPatternThatIsCreatedDuringARestartIsReadWhole(boolean classic) throws Exception {
    beginWithOneTopic(classic);
    start(bothTopics());
    awaitCommitted(topic, 1);
    awaitMember();
    restart(classic);
    createTopic(admin, other, 1, Map.of());
    send(other, 0, "new");

    start(bothTopics());

    awaitCommitted(other, 1);
    assertEquals(Set.of("new"), handled);
  }

  @Test
  void topicThatAWiderPatternAddsBeginsAtItsEnd() throws Exception {
    beginWithOneTopic(false);
    createTopic(admin, other, 1, Map.of());
    send(other, 0, "history");
    start(oneTopic());
    awaitCommitted(topic, 1);
    awaitMember();
    restart(false);

    start(bothTopics());

    awaitCommitted(other, 1);
    assertEquals(Set.of(), handled);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void topicThatIsCreatedAgainDuringARestartIsReadWhole(boolean classic) throws Exception {
    beginWithOneTopic(classic);
    start(oneTopic());
    awaitCommitted(topic, 1);
    awaitMember();
    restart(classic);
    createAgain();
    send(topic, 0, "new 1", "new 2");

    start(oneTopic());

    awaitCommitted(topic, 2);
    assertEquals(Set.of("new 1", "new 2"), handled);
  }

  /** Its slow handler keeps the member from noticing before the new records are there. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void topicThatIsCreatedAgainWhileItIsConsumedIsReadWhole(boolean classic) throws Exception {
    beginWithOneTopic(classic);
    var slow = new CompletableFuture<Void>();
    oneTopic()
        .group(group, latest())
        .start(
            record -> {
              handled.add(record.value());
              return Uni.createFrom().completionStage(slow);
            });
    awaitCommitted(topic, 1);
    send(topic, 0, "old");
    Await.until("the handler runs", () -> handled.contains("old"));

    createAgain();
    send(topic, 0, "new 1", "new 2", "new 3");
    slow.complete(null);

    awaitCommitted(topic, 3);
    assertEquals(Set.of("old", "new 1", "new 2", "new 3"), handled);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void classicGroupCommitsNoOldOffsetForATopicThatWasCreatedAgain(boolean transactional)
      throws Exception {
    createTopic(admin, topic, 1, Map.of());
    // More than is fetched ahead, so that no request for records finds out what happens.
    send(topic, 0, "old", "x".repeat(100_000), "x".repeat(100_000));
    restart(true);
    var slow = new CompletableFuture<Void>();
    Function<KafkaRecord<String, String>, Uni<Void>> handler =
        record -> {
          handled.add(record.value());
          return Uni.createFrom().completionStage(slow);
        };
    var described = oneTopic().group(group, earliest());
    RunningConsumer consumer =
        transactional
            ? described.startTransactional((record, tx) -> handler.apply(record))
            : described.start(handler);
    Await.until("the handler runs", () -> handled.contains("old"));
    createAgain();
    send(topic, 0, "new 1", "new 2", "new 3");

    // On an event loop, closing doesn't wait for the handler.
    kafka
        .admin()
        .brokers()
        .invoke(consumer::close)
        .invoke(() -> slow.complete(null))
        .chain(consumer::closed)
        .await()
        .atMost(LIMIT);

    committed().values().forEach(stored -> assertEquals(0, stored.offset()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void partitionsThatAnotherClientLeftWithoutOffsetsBeginAtTheirEnd(boolean classic)
      throws Exception {
    createTopic(admin, topic, 2, Map.of());
    send(topic, 0, "done", "open");
    send(topic, 1, "history");
    try (var java = KafkaClients.consumer(FIXTURE.bootstrap(), Map.of("group.id", group))) {
      var offset = new OffsetAndMetadata(1, Optional.of(0), "");
      java.commitSync(Map.of(new TopicPartition(topic, 0), offset));
    }
    restart(classic);

    start(oneTopic());

    awaitCommitted(topic, 2, 1);
    assertEquals(Set.of("open"), handled);
  }

  /** Kafka's client commits the same: each of its partitions, with an epoch and no metadata. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatIsAddedBehindTheOffsetsOfAnEarlierReleaseIsReadWhole(boolean classic) throws Exception {
    beginWithOneTopic(classic);
    try (var java = KafkaClients.consumer(FIXTURE.bootstrap(), Map.of("group.id", group))) {
      java.subscribe(List.of(topic));
      KafkaClients.read(java, 1);
      java.commitSync();
    }
    get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all());
    createTopic(admin, other, 1, Map.of());
    send(topic, 1, "new partition");
    send(other, 0, "new topic");

    start(bothTopics());

    awaitCommitted(topic, 1, 1);
    awaitCommitted(other, 1);
    assertEquals(Set.of("new partition", "new topic"), handled);
  }

  @Test
  void rangeIncludesPartitionsThatOthersHaveAdded() throws Exception {
    beginWithOneTopic(false);
    var all = kafka.read(Topic.ofStrings(topic), earliest(), latest()).map(KafkaRecord::value);
    assertEquals(List.of("history"), all.collect().asList().await().atMost(LIMIT));

    get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all());
    send(topic, 1, "added");

    assertEquals(Set.of("history", "added"), all.collect().asSet().await().atMost(LIMIT));
  }

  /** KIP-320: with a later epoch, the next owner would not notice that the log was truncated. */
  @Test
  void commitsCarryTheLeaderEpochOfTheLastRecord() throws Exception {
    var partition = new TopicPartition(topic, 0);
    try (var cluster = GofkaCluster.builder().nodes(3).topic(topic, 1).start()) {
      cluster.send(topic, null, "first leader");
      cluster.kill(cluster.leader(topic, 0));
      cluster.send(topic, null, "second leader");
      kafka = Gofka.connect(cluster.bootstrap());

      oneTopic().group("plain", earliest()).start(ClientStartingPointsIT::onlyFirst);
      oneTopic().group("atomic", earliest()).startTransactional((record, tx) -> onlyFirst(record));

      try (var java = KafkaClients.admin(cluster.bootstrap())) {
        for (String name : List.of("plain", "atomic")) {
          Callable<Optional<OffsetAndMetadata>> stored =
              () ->
                  Optional.ofNullable(
                      get(java.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata())
                          .get(partition));
          Await.until(
              "the first record is committed",
              () -> stored.call().filter(offset -> offset.offset() == 1).isPresent());
          assertEquals(Optional.of(0), stored.call().orElseThrow().leaderEpoch(), name);
        }
      }
      kafka.close();
    }
  }

  private static Uni<Void> onlyFirst(KafkaRecord<String, String> record) {
    return record.offset() == 0
        ? Uni.createFrom().voidItem()
        : Uni.createFrom().failure(new IllegalStateException("not yet"));
  }
}
