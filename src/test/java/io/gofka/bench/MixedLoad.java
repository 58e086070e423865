package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Kinds of work that Kafka's clients repeat side by side, each in a thread. One keeps its clients
 * and its topic; the others make new clients and a new topic for each turn, and delete the topic.
 * Each turn checks that exactly its records arrive.
 */
final class MixedLoad implements AutoCloseable {
  private static final int PARTITIONS = 8;
  private static final int RECORDS = 1_000;
  private static final String VALUE = "x".repeat(1_000);
  private static final String STEADY = "steady";
  private static final String QUEUE = "queue";
  private static final Duration POLL = Duration.ofMillis(100);

  /** Keeps the disk's use bounded, and lets segments roll and expire all the time. */
  private static final Map<String, String> RETENTION =
      Map.of("segment.bytes", "8388608", "retention.bytes", "16777216");

  private interface Turn {
    void run(long number) throws Exception;
  }

  private final String bootstrap;
  private final Admin admin;
  private final Producer<String, String> steadyProducer;
  private final Consumer<String, String> steadyConsumer;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Future<Long>> turns = new LinkedHashMap<>();
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private volatile boolean finishing;

  MixedLoad(String bootstrap) throws Exception {
    this.bootstrap = bootstrap;
    this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    this.steadyProducer = KafkaClients.producer(bootstrap, Map.of());
    this.steadyConsumer = KafkaClients.consumer(bootstrap, Map.of("group.id", STEADY));
    create(STEADY);
    steadyConsumer.subscribe(List.of(STEADY));
    var earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
    var change = List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET));
    var queue = new ConfigResource(ConfigResource.Type.GROUP, QUEUE);
    admin.incrementalAlterConfigs(Map.of(queue, change)).all().get();
    repeat("Producer and consumer that stay", this::steady);
    repeat("Classic groups", number -> group("classic", number));
    repeat("Consumer groups", number -> group("consumer", number));
    repeat("Transactions", this::transactions);
    repeat("Share groups", this::share);
  }

  private void repeat(String kind, Turn turn) {
    turns.put(
        kind,
        threads.submit(
            () -> {
              long number = 0;
              try {
                do {
                  turn.run(number++);
                } while (!finishing);
                return number;
              } catch (Exception | AssertionError failed) {
                failure.completeExceptionally(
                    new AssertionError(kind + ", turn " + number, failed));
                throw failed;
              }
            }));
  }

  /** Returns after that time, or throws as soon as some work fails. */
  void runFor(Duration duration) throws Exception {
    try {
      failure.get(duration.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException allIsWell) {
      // The load goes on.
    }
  }

  /** Lets each kind end its turn, and tells how many it has had. */
  Map<Measure, Double> finish() throws Exception {
    finishing = true;
    Map<Measure, Double> results = new LinkedHashMap<>();
    for (var kind : turns.entrySet()) {
      results.put(Measure.forInformation(kind.getKey(), "turns"), (double) kind.getValue().get());
    }
    return results;
  }

  private void steady(long number) throws Exception {
    expect(send(steadyProducer, STEADY, "turn-" + number), steadyConsumer::poll);
    steadyConsumer.commitSync();
  }

  private void group(String protocol, long number) throws Exception {
    String name = create(protocol + "-" + number);
    Set<String> keys = sendWithNewProducer(name);
    var settings = Map.of("group.id", name, "group.protocol", protocol);
    try (var consumer = KafkaClients.consumer(bootstrap, settings)) {
      consumer.subscribe(List.of(name));
      expect(keys, consumer::poll);
      consumer.commitSync();
    }
    Await.until(
        "the group " + name + " is empty and deleted",
        () -> {
          admin.deleteConsumerGroups(List.of(name)).all().get();
          return true;
        });
    delete(name);
  }

  private void transactions(long number) throws Exception {
    String topic = create("transactions-" + number);
    Set<String> committed;
    try (var producer = KafkaClients.producer(bootstrap, Map.of("transactional.id", "mixed"))) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, topic, "aborted");
      producer.abortTransaction();
      producer.beginTransaction();
      committed = send(producer, topic, "committed");
      producer.commitTransaction();
    }
    var settings = Map.of("group.id", "committed", "isolation.level", "read_committed");
    try (var consumer = KafkaClients.consumer(bootstrap, settings)) {
      consumer.subscribe(List.of(topic));
      expect(committed, consumer::poll);
      consumer.commitSync();
    }
    delete(topic);
  }

  private void share(long number) throws Exception {
    String topic = create("jobs-" + number);
    Set<String> keys = sendWithNewProducer(topic);
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "group.id", QUEUE);
    try (var consumer =
        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      expect(keys, consumer::poll);
    }
    delete(topic);
  }

  private String create(String topic) throws Exception {
    var replicated = new NewTopic(topic, PARTITIONS, (short) ReplicatedTopic.NODES);
    admin.createTopics(List.of(replicated.configs(RETENTION))).all().get();
    return topic;
  }

  private void delete(String topic) throws Exception {
    admin.deleteTopics(List.of(topic)).all().get();
  }

  private Set<String> sendWithNewProducer(String topic) throws Exception {
    try (var producer = KafkaClients.producer(bootstrap, Map.of())) {
      return send(producer, topic, topic);
    }
  }

  /** Returns the keys when all records are acknowledged. */
  private static Set<String> send(Producer<String, String> producer, String topic, String prefix)
      throws Exception {
    List<String> keys = IntStream.range(0, RECORDS).mapToObj(i -> prefix + "-" + i).toList();
    List<Future<?>> sent = new ArrayList<>();
    keys.forEach(key -> sent.add(producer.send(new ProducerRecord<>(topic, key, VALUE))));
    for (Future<?> each : sent) {
      each.get();
    }
    return Set.copyOf(keys);
  }

  private static void expect(
      Set<String> keys, Function<Duration, ConsumerRecords<String, String>> poll) {
    var missing = new TreeSet<>(keys);
    long start = System.nanoTime();
    while (!missing.isEmpty()) {
      for (var record : poll.apply(POLL)) {
        if (!missing.remove(record.key()) || !VALUE.equals(record.value())) {
          throw new AssertionError("repeated, changed or not committed: " + record);
        }
      }
      if (!missing.isEmpty() && System.nanoTime() - start > LIMIT.toNanos()) {
        throw new AssertionError(
            missing.size() + " records did not come, such as " + missing.first());
      }
    }
  }

  @Override
  public void close() {
    finishing = true;
    threads.shutdownNow(); // After finish, none is at work.
    Await.until("the load has ended", threads::isTerminated);
    admin.close(Duration.ZERO);
    steadyProducer.close(Duration.ZERO);
    steadyConsumer.close();
  }
}
