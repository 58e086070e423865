package io.gofka.streams.access;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.TopicShape;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The interfaces of this package on a client and a real node. */
@InCi
class ClientAccessTest {
  private static GofkaCluster node;

  private final String application = "app-" + UUID.randomUUID();
  private final String topic = node.createTopic(2);
  private final TopicPartition first = new TopicPartition(topic, 0);
  private final TopicPartition second = new TopicPartition(topic, 1);
  private final List<Instance> instances = new ArrayList<>();

  @BeforeAll
  static void startNode() {
    node = GofkaCluster.start();
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @AfterEach
  void closeClients() throws Exception {
    for (Instance instance : instances) {
      instance.ask(ClusterAccess::close);
      instance.client.close();
    }
  }

  @Test
  void recordOfTheLargestSizeIsTakenByProducerAndBroker() throws Exception {
    Instance instance = new Instance(Map.of("max.request.size", 50_000));
    String small = application + ".small";
    instance.ask(cluster -> cluster.create(small, 3, Map.of("max.message.bytes", "2000")));
    instance.ask(cluster -> cluster.create(small, 5, Map.of()));

    Map<String, TopicShape> shapes =
        instance.ask(cluster -> cluster.describe(List.of(small, topic, "missing")));

    assertEquals(
        Map.of(small, new TopicShape(3, 1_870, true), topic, new TopicShape(2, 49_822, true)),
        shapes);
    instance.ask(
        cluster ->
            cluster.send(
                List.of(record(new TopicPartition(small, 0), 1_870), record(first, 49_822))));
  }

  @Test
  void transactionLargerThanTheBufferIsCommittedWithTheTimeOfEachOffset() throws Exception {
    Instance instance = new Instance(Map.of("buffer.memory", 100_000)).join(Optional.empty());
    instance.awaitOwned(first, second);
    List<EncodedRecord> records = new ArrayList<>(Collections.nCopies(5_000, record(first, 200)));
    records.add(2_000, record(second, 1));
    var offsets =
        Map.of(first, new InputOffset(7, 1_000, false), second, new InputOffset(0, 2_000, true));

    assertEquals(Map.of(first, 4_999L, second, 0L), instance.commit(records, offsets));

    assertEquals(offsets, instance.ask(cluster -> cluster.committedOffsets(Set.of(first, second))));
    Reader reader = new Reader(instance);
    instance.run(() -> reader.reading.seek(first, 0));
    await("the marker is passed", () -> reader.position(first) == 5_001);
    assertEquals(LongStream.range(0, 5_000).boxed().toList(), reader.offsets(first));
    assertTrue(reader.answers.stream().allMatch(answer -> answer.records().size() <= 2_000));
    instance.ask(cluster -> cluster.deleteRecordsBefore(Map.of(first, 10L)));
    LogEnds ends = instance.ask(cluster -> cluster.ends(Set.of(first))).get(first);
    assertNotEquals(Uuids.ZERO, ends.topicId());
    assertEquals(new LogEnds(ends.topicId(), 10, 5_001, 5_001), ends);
    assertEquals(
        Map.of(first, 10L),
        instance.ask(cluster -> cluster.offsetsAt(Position.earliest(), Set.of(first))));
    instance.run(() -> reader.reading.seek(first, 3));
    await("the offset is refused", () -> reader.outOfRange.contains(first));
  }

  @Test
  void onlyRecentOffsetsAreToldWhileATransactionIsAboutToReplaceOne() throws Exception {
    Instance instance = new Instance(Map.of()).join(Optional.empty());
    instance.awaitOwned(first, second);
    var before = Map.of(first, new InputOffset(7, 1_000, false));
    instance.commit(List.of(), before);
    assertEquals(before, instance.ask(cluster -> cluster.committedOffsets(Set.of(first))));
    instance.ask(cluster -> instance.member.leave());
    Map<String, Object> settings =
        Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", application);

    try (var other =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      other.initTransactions();
      other.beginTransaction();
      other.sendOffsetsToTransaction(
          Map.of(new org.apache.kafka.common.TopicPartition(topic, 0), new OffsetAndMetadata(8)),
          outsideOf(application));
      Future<Map<TopicPartition, InputOffset>> stable =
          instance.ask(cluster -> Future.succeededFuture(cluster.committedOffsets(Set.of(first))));

      assertEquals(before, instance.ask(cluster -> cluster.recentOffsets(Set.of(first, second))));
      other.commitTransaction();
      assertEquals(Map.of(first, InputOffset.at(8)), TestLoop.await(stable));
    }
  }

  @SuppressWarnings("removal") // Only a member gets one in another way.
  private static ConsumerGroupMetadata outsideOf(String group) {
    return new ConsumerGroupMetadata(group);
  }

  @Test
  void endsOfATopicThatAnotherClientHasMadeAgainComeWithItsNewId() throws Exception {
    Instance instance = new Instance(Map.of());
    Instance other = new Instance(Map.of());
    UUID before = instance.ask(cluster -> cluster.ends(Set.of(first))).get(first).topicId();

    other.client.admin().planDeleteTopic(topic).chain(Plan::apply).await().atMost(LIMIT);
    other.ask(cluster -> cluster.create(topic, 2, Map.of()));

    assertNotEquals(
        before, instance.ask(cluster -> cluster.ends(Set.of(first))).get(first).topicId());
  }

  @Test
  void partitionWithoutRecordsIsAnsweredAgainAndAgain() throws Exception {
    Instance instance = new Instance(Map.of("fetch.max.wait.ms", 20));
    Reader reader = new Reader(instance);

    instance.run(() -> reader.reading.seek(first, 0));

    await("answers of a fetch session come", () -> reader.answers.size() >= 5);
    Fetched earlier = reader.answers.get(3);
    Fetched later = reader.answers.get(4);
    assertEquals(new Fetched(first, List.of(), 0, 0, 0, later.asked()), later);
    assertTrue(later.asked().nowMs() > earlier.asked().nowMs());
  }

  @Test
  void pausedPartitionThatFillsTheBufferKeepsNoOtherFromBeingFetched() throws Exception {
    Instance instance = new Instance(Map.of("fetch.max.bytes", 1_000, "fetch.max.wait.ms", 20));
    instance.ask(cluster -> cluster.send(List.of(record(first, 5_000))));
    Reader reader = new Reader(instance);
    instance.run(
        () -> {
          reader.reading.seek(first, 0);
          reader.reading.pause(first);
          reader.reading.seek(second, 0);
        });
    await("both were asked for", () -> reader.answers.size() >= 2);

    instance.ask(cluster -> cluster.send(List.of(record(second, 5_000))));

    await("the second is read", () -> reader.position(second) == 1);
    assertEquals(List.of(), reader.offsets(first));
    instance.run(() -> reader.reading.resume(first));
    await("the first is read", () -> reader.offsets(first).equals(List.of(0L)));
  }

  @Test
  void roundFailsOnlyTheCommitsOfPartitionsThatMove() throws Exception {
    Instance one = new Instance(Map.of()).join(Optional.empty());
    one.awaitOwned(first, second);
    Instance other = new Instance(Map.of()).join(Optional.empty());

    long start = System.nanoTime();
    for (int offset = 0; !other.owned.contains(second); offset++) {
      one.commit(List.of(record(first, 1)), Map.of(first, InputOffset.at(offset)));
      if (!one.revoked.isEmpty() && !one.released.future().isComplete()) {
        one.commit(List.of(), Map.of(second, InputOffset.at(42)));
        one.run(one.released::complete);
      }
      assertTrue(System.nanoTime() - start < LIMIT.toNanos(), "the second partition moves");
    }

    assertEquals(Set.of(second), one.revoked);
    assertEquals("from " + other.name, other.answer);
    assertThrows(
        GofkaException.Unavailable.class,
        () -> one.commit(List.of(record(second, 1)), Map.of(second, InputOffset.at(43))));
    one.ask(cluster -> one.commits.initialize());
    assertEquals(
        Map.of(second, InputOffset.at(42)),
        other.ask(cluster -> cluster.committedOffsets(Set.of(second))));
    assertEquals(
        List.of(), node.records(topic).stream().filter(each -> each.partition() == 1).toList());
  }

  @Test
  void staticMemberThatComesBackBeginsARoundOnlyForNewPartitions() throws Exception {
    Instance before = new Instance(Map.of()).join(Optional.of("a"));
    before.awaitOwned(first, second);
    before.ask(cluster -> before.member.leave());

    Instance back = new Instance(Map.of()).join(Optional.of("a"));
    back.awaitOwned(first, second);
    assertEquals("from " + before.name, back.answer);
    back.run(back.member::joinAgain);
    await("a round is over", () -> back.answer.equals("from " + back.name));
    back.ask(cluster -> back.member.leave());

    back.client.admin().ensurePartitions(topic, 3).await().atMost(LIMIT);
    new Instance(Map.of())
        .join(Optional.of("a"))
        .awaitOwned(first, second, new TopicPartition(topic, 2));
  }

  @Test
  void newPartitionBeginsARound() throws Exception {
    Instance instance = new Instance(Map.of()).join(Optional.empty());
    instance.awaitOwned(first, second);

    instance.client.admin().ensurePartitions(topic, 3).await().atMost(LIMIT);

    instance.awaitOwned(first, second, new TopicPartition(topic, 2));
  }

  @Test
  void fencedProducerIsReplacedUnlessAnotherProcessKeepsTakingItsId() throws Exception {
    Instance instance = new Instance(Map.of()).join(Optional.empty());
    instance.awaitOwned(first, second);
    Commits twin =
        instance.ask(
            cluster -> Future.succeededFuture(cluster.commits(instance.name, instance.member)));
    List<Class<?>> failures = new ArrayList<>();

    for (int i = 0; i < 6; i++) {
      instance.ask(cluster -> instance.commits.initialize());
      instance.commit(List.of(record(first, 1)), Map.of(first, InputOffset.at(i)));
      instance.ask(cluster -> twin.initialize());
      instance.ask(cluster -> twin.commit(List.of(record(second, 1)), Map.of()).otherwiseEmpty());
      instance.ask(cluster -> twin.initialize());
      failures.add(
          assertThrows(
                  GofkaException.class, () -> instance.commit(List.of(record(first, 1)), Map.of()))
              .getClass());
    }

    assertEquals(Collections.nCopies(5, GofkaException.Unavailable.class), failures.subList(0, 5));
    assertEquals(GofkaException.Fenced.class, failures.get(5));
  }

  @Test
  void groupOfOtherConsumersIsRefusedWithTheRemedy() throws Exception {
    Instance instance = new Instance(Map.of("group.protocol", "classic"));
    node.send(topic, "key", "value");
    instance
        .client
        .consume(Topic.ofStrings(topic))
        .group(application, Position.earliest())
        .startBlocking(record -> {});
    node.awaitConsumed(application, topic);

    instance.join(Optional.empty());

    await("it is refused", () -> instance.failure != null);
    assertInstanceOf(GofkaException.Refused.class, instance.failure);
    assertTrue(instance.failure.getMessage().contains("give the application another name"));
  }

  @Test
  void neitherLoopNorWorkersMayWait() throws Exception {
    Instance instance = new Instance(Map.of());
    Threads threads = instance.access.threads();

    assertTrue(threads.mayWait());
    assertFalse(instance.<Boolean>ask(cluster -> Future.succeededFuture(threads.mayWait())));
    assertFalse(instance.<Boolean>ask(cluster -> threads.onWorker(threads::mayWait)));
  }

  @Test
  void closingTheClientCommitsWhatItsInstanceHasProcessed() {
    Instance observer = new Instance(Map.of());
    String output = node.createTopic(1);
    Gofka client = Gofka.connect(node.bootstrap());
    AtomicInteger seen = new AtomicInteger();
    Streams app = Streams.named(application);
    app.stream(Topic.ofStrings(topic))
        .peek((key, value) -> seen.incrementAndGet())
        .to(Topic.ofStrings(output));
    InstanceBuilder builder = app.on(client).commitEvery(Duration.ofHours(1));
    builder.start();
    await(
        "the first commit is over",
        () -> !observer.ask(cluster -> cluster.committedOffsets(Set.of(first, second))).isEmpty());
    node.send(topic, "key", "value");
    await("it is processed", () -> seen.get() == 1);
    assertEquals(List.of(), node.records(output));

    client.close();

    assertEquals(1, node.awaitRecords(output, 1).size());
    assertThrows(IllegalStateException.class, builder::start);
  }

  @Test
  void instanceCallsOnTheContextOfItsVerticleAndEndsWithIt() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (Gofka client = Gofka.connect(node.bootstrap())) {
      Promise<Context> called = Promise.promise();
      Promise<RunningStreams> running = Promise.promise();
      Streams app = Streams.named(application);
      app.stream(Topic.ofStrings(topic))
          .mapAsync(1, value -> Uni.createFrom().item(called.tryComplete(Vertx.currentContext())));
      node.send(topic, "key", "value");
      String verticle =
          TestLoop.await(
              vertx.deployVerticle(
                  context -> {
                    running.complete(app.on(client).start());
                    return running.future();
                  }));
      assertEquals(verticle, TestLoop.await(called.future()).deploymentID());

      TestLoop.await(vertx.undeploy(verticle));

      assertTrue(running.future().result().closed().subscribeAsCompletionStage().isDone());
    } finally {
      TestLoop.await(vertx.close());
    }
  }

  private static EncodedRecord record(TopicPartition to, int bytes) {
    return new EncodedRecord(
        to.topic(),
        null,
        new byte[bytes],
        List.of(),
        to.partition(),
        Optional.empty(),
        System.currentTimeMillis());
  }

  private static void await(String what, Callable<Boolean> condition) {
    Await.until(what, condition);
  }

  /** Has its own client. Its assignor gives the second partition to the instance made last. */
  private final class Instance implements Member.Listener {
    final String name = application + "." + instances.size();
    final Gofka client;
    final ClientAccess access;
    final Promise<Void> released = Promise.promise();
    Member member;
    Commits commits;
    volatile Set<TopicPartition> owned = Set.of();
    volatile Set<TopicPartition> revoked = Set.of();
    volatile String answer;
    volatile Throwable failure;

    Instance(Map<String, ?> properties) {
      client = Gofka.builder(node.bootstrap()).properties(properties).connect();
      access = new ClientAccess(client, application);
      instances.add(this);
    }

    <T> T ask(Function<ClusterAccess, Future<T>> question) throws Exception {
      Promise<T> answered = Promise.promise();
      Supplier<Future<T>> asked = () -> Future.succeededFuture(access.cluster()).compose(question);
      access.threads().onLoop(() -> asked.get().onComplete(answered));
      return TestLoop.await(answered.future());
    }

    void run(Runnable action) throws Exception {
      ask(
          cluster -> {
            action.run();
            return Future.succeededFuture();
          });
    }

    Instance join(Optional<String> instanceId) throws Exception {
      run(
          () -> {
            member = access.cluster().join(Set.of(topic, "missing"), instanceId, this);
            commits = access.cluster().commits(name, member);
          });
      return this;
    }

    Map<TopicPartition, Long> commit(
        List<EncodedRecord> records, Map<TopicPartition, InputOffset> offsets) throws Exception {
      return ask(cluster -> commits.commit(records, offsets));
    }

    void awaitOwned(TopicPartition... partitions) {
      Await.until(
          () -> name + " has " + owned + ", failure: " + failure,
          () -> owned.equals(Set.of(partitions)));
    }

    @Override
    public byte[] userData() {
      return ("from " + name).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Map<String, Member.Assigned> assign(
        List<Member.Joined> members, Map<String, Integer> partitions) {
      List<Member.Joined> sorted = new ArrayList<>(members);
      sorted.sort(
          Comparator.comparing(each -> new String(each.userData(), StandardCharsets.UTF_8)));
      Map<String, Member.Assigned> shares = new HashMap<>();
      sorted.forEach(
          each ->
              shares.put(each.memberId(), new Member.Assigned(new HashSet<>(), each.userData())));
      for (int i = 0; i < partitions.get(topic); i++) {
        var partition = new TopicPartition(topic, i);
        Member.Joined target = sorted.get(i == 1 ? sorted.size() - 1 : 0);
        if (sorted.stream()
            .noneMatch(each -> !each.equals(target) && each.owned().contains(partition))) {
          shares.get(target.memberId()).partitions().add(partition);
        }
      }
      return shares;
    }

    @Override
    public void onAssigned(Member.Assigned assigned) {
      answer = new String(assigned.userData(), StandardCharsets.UTF_8);
      owned = assigned.partitions();
    }

    @Override
    public Future<Void> onRevoked(Set<TopicPartition> partitions) {
      revoked = partitions;
      return released.future();
    }

    @Override
    public void onLost(Set<TopicPartition> partitions) {
      owned = Set.of();
    }

    @Override
    public void onFailure(Throwable cause) {
      failure = cause;
    }
  }

  private static final class Reader implements Reading.Listener {
    final List<Fetched> answers = new CopyOnWriteArrayList<>();
    final List<TopicPartition> outOfRange = new CopyOnWriteArrayList<>();
    final Reading reading;

    Reader(Instance instance) throws Exception {
      reading = instance.ask(cluster -> Future.succeededFuture(cluster.read(this)));
    }

    long position(TopicPartition partition) {
      return answers.stream()
          .filter(answer -> answer.partition().equals(partition))
          .mapToLong(Fetched::position)
          .max()
          .orElse(0);
    }

    List<Long> offsets(TopicPartition partition) {
      return answers.stream()
          .filter(answer -> answer.partition().equals(partition))
          .flatMap(answer -> answer.records().stream())
          .map(StoredRecord::offset)
          .toList();
    }

    @Override
    public void onFetched(Fetched answer) {
      answers.add(answer);
    }

    @Override
    public void onFetchFailed(TopicPartition partition) {}

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {
      outOfRange.add(partition);
    }

    @Override
    public void onFailure(TopicPartition partition, Throwable cause) {
      throw new AssertionError(cause);
    }
  }
}
