package io.gofka.bench;

import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ProcessStats;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** How fast groups of the consumer protocol settle, and how much memory many of them take. */
final class GroupsRound {
  private static final int MEMBERS = 50;
  private static final int PARTITIONS = 100;
  private static final int MANY_GROUPS = Scale.of(10_000);
  private static final int RUNS = 3;
  private static final double MIB = 1 << 20;

  /** Long enough for members to be back at their usual heartbeat interval. */
  private static final Duration AT_REST = Duration.ofSeconds(20);

  private GroupsRound() {}

  static Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (Broker broker = process.apply(settings)) {
      start(broker, MEMBERS);
      double[] together = new double[RUNS];
      double[] oneMore = new double[RUNS];
      for (int i = 0; i < RUNS; i++) {
        try (Members members = new Members(broker.bootstrap(), "group-" + i)) {
          together[i] = members.add(MEMBERS);
          Thread.sleep(AT_REST.toMillis());
          oneMore[i] = members.add(1);
        }
      }
      results.put(
          Measure.atMost("50 members start together, 100 partitions: settled after", "ms", 0.3),
          Figures.median(together));
      results.put(
          Measure.forInformation("One more joins after 20 s of rest: settled after", "ms"),
          Figures.median(oneMore));
      measureMany(broker, results);
    }
    return results;
  }

  /** Only the many groups. */
  static Map<Measure, Double> runMany(Broker fresh) throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>();
    try (Broker broker = fresh) {
      start(broker, 1);
      measureMany(broker, results);
    }
    return results;
  }

  /** A first group makes the broker create its offsets topic. */
  private static void start(Broker broker, int firstMembers) throws Exception {
    broker.prepare();
    broker.start();
    FsyncLoad.createTopic(broker.bootstrap(), "wide", PARTITIONS, Map.of());
    FsyncLoad.createTopic(broker.bootstrap(), "narrow", 10, Map.of());
    try (Members warm = new Members(broker.bootstrap(), "warm")) {
      warm.add(firstMembers);
    }
    Await.until("the coordinator has loaded all partitions", () -> countMany(broker) == 0);
  }

  private static long countMany(Broker broker) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
      var groups = admin.listGroups().all().get();
      return groups.stream().filter(group -> group.groupId().startsWith("many-")).count();
    }
  }

  /** Each group has one member with ten partitions. */
  private static void measureMany(Broker broker, Map<Measure, Double> results) throws Exception {
    String groups = String.format(Locale.ROOT, "%,d groups", MANY_GROUPS);
    long beforeBytes = ProcessStats.residentBytes(broker.pid());
    long beganNs = System.nanoTime();
    int[] epochs = new int[MANY_GROUPS];
    try (WireClient client = new WireClient(broker.bootstrap())) {
      for (int round = 0; round < 4; round++) {
        for (int group = 0; group < MANY_GROUPS; group++) {
          epochs[group] = heartbeat(client, "many-" + group, epochs[group]);
        }
        results.putIfAbsent(
            Measure.forInformation("Creating " + groups + ", one after the other", "ms"),
            (System.nanoTime() - beganNs) / 1e6);
      }
    }
    long afterBytes = ProcessStats.residentBytes(broker.pid());
    results.put(Measure.atMost("Resident memory with " + groups, "MB", 0.5), afterBytes / MIB);
    results.put(
        Measure.forInformation("… more than before", "MB").asDetail(),
        (afterBytes - beforeBytes) / MIB);
    results.put(
        Measure.forInformation("… live heap", "MB").asDetail(), Footprint.of(broker).heapMb());
    long listed = countMany(broker);
    if (listed != MANY_GROUPS) {
      throw new AssertionError("the broker lists " + listed + " of " + groups);
    }
  }

  private static int heartbeat(WireClient client, String groupId, int epoch) throws IOException {
    var request =
        new ConsumerGroupHeartbeatRequestData()
            .setGroupId(groupId)
            .setMemberId("member-of-" + groupId)
            .setMemberEpoch(epoch);
    if (epoch == 0) {
      request
          .setRebalanceTimeoutMs(300_000)
          .setSubscribedTopicNames(List.of("narrow"))
          .setTopicPartitions(List.of());
    }
    var answer = client.ask(request, 1, ConsumerGroupHeartbeatResponseData.class);
    if (answer.errorCode() != 0) {
      throw new AssertionError(groupId + ": " + answer);
    }
    return answer.memberEpoch();
  }

  /** Kafka's consumers with default settings, each with a thread that polls. */
  private static final class Members implements AutoCloseable {
    private final Map<String, Object> config;
    private final Map<Object, Set<TopicPartition>> owned = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean closed;

    Members(String bootstrap, String groupId) {
      config =
          Map.of("bootstrap.servers", bootstrap, "group.id", groupId, "group.protocol", "consumer");
    }

    /** Returns the ms from their subscription until all members have their share. */
    double add(int count) {
      var consumers =
          Stream.generate(
                  () ->
                      new KafkaConsumer<>(
                          config, new ByteArrayDeserializer(), new ByteArrayDeserializer()))
              .limit(count)
              .toList();
      consumers.forEach(consumer -> owned.put(consumer, Set.of()));
      long beganNs = System.nanoTime();
      consumers.forEach(consumer -> threads.execute(() -> poll(consumer)));
      Await.until("the group settles", this::isSettled);
      return (System.nanoTime() - beganNs) / 1e6;
    }

    private void poll(KafkaConsumer<byte[], byte[]> consumer) {
      try (consumer) {
        consumer.subscribe(List.of("wide"));
        while (!closed) {
          consumer.poll(Duration.ofMillis(100));
          owned.put(consumer, Set.copyOf(consumer.assignment()));
        }
      }
    }

    private boolean isSettled() {
      var shares = List.copyOf(owned.values());
      var sizes = shares.stream().mapToInt(Set::size).summaryStatistics();
      return sizes.getMax() - sizes.getMin() <= 1
          && sizes.getSum() == PARTITIONS
          && shares.stream().flatMap(Set::stream).distinct().count() == PARTITIONS;
    }

    @Override
    public void close() {
      closed = true;
      threads.shutdown();
      Await.until("the members have left", threads::isTerminated);
    }
  }
}
