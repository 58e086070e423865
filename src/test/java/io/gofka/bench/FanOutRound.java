package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Eight groups of Kafka's consumers read one topic at the same time: first older records from the
 * page cache, then records as they are written. A GB counts for each group that reads it.
 */
final class FanOutRound {
  private static final String REPLAY = "Eight groups replay one topic: ";
  private static final Measure REPLAY_RATE = Measure.atLeast(REPLAY + "rate", "MB/s", 1.2);
  private static final Measure REPLAY_CPU = Measure.atMost(REPLAY + "CPU per GB", "s", 0.8);
  private static final Measure TAIL_CPU =
      Measure.atMost("Eight groups at the log's end, 5,000 records/s: CPU per GB", "s", 0.5);

  private static final int GROUPS = 8;
  private static final long REPLAY_BYTES = Scale.of(400_000_000L);
  private static final int BATCH_BYTES = 262_144;
  private static final int RECORDS_PER_SECOND = 5_000;
  private static final int TAIL_RECORDS = Scale.of(10 * RECORDS_PER_SECOND);

  private FanOutRound() {}

  static Map<Measure, Double> run(Broker fresh) throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker broker = fresh) {
      PageCache.empty();
      broker.start();
      var load = new Load(broker.bootstrap());
      results.putAll(replay(broker, load));
      results.putAll(follow(broker, load));
    }
    return results;
  }

  private static Map<Measure, Double> replay(Broker broker, Load load) throws Exception {
    load.warmUpFetches();
    load.createTopic("replayed");
    long records = load.produce("replayed", REPLAY_BYTES, BATCH_BYTES, "none");
    try (var groups = new Groups(broker.bootstrap(), "replayed")) {
      groups.beginReading(records);
      groups.await(); // For the compilers.
      Load.awaitExpiryOfVerifications();

      CpuTime before = CpuTime.of(broker);
      long begin = System.nanoTime();
      groups.beginReading(records);
      groups.await();
      var results = new LinkedHashMap<Measure, Double>();
      results.put(REPLAY_RATE, gigabytes(records) * 1e6 / Figures.sinceMs(begin));
      results.putAll(CpuTime.of(broker).minus(before).per(gigabytes(records)).as(REPLAY_CPU));
      return results;
    }
  }

  /**
   * The processor time includes the appends. The first half of the records is for the compilers.
   */
  private static Map<Measure, Double> follow(Broker broker, Load load) throws Exception {
    load.createTopic("followed");
    try (var groups = new Groups(broker.bootstrap(), "followed")) {
      groups.beginReading(2L * TAIL_RECORDS);
      load.produceSteadily("followed", TAIL_RECORDS, RECORDS_PER_SECOND);
      CpuTime before = CpuTime.of(broker);
      load.produceSteadily("followed", TAIL_RECORDS, RECORDS_PER_SECOND);
      groups.await();
      return CpuTime.of(broker).minus(before).per(gigabytes(TAIL_RECORDS)).as(TAIL_CPU);
    }
  }

  private static double gigabytes(long records) {
    return GROUPS * records * Load.RECORD_BYTES / 1e9;
  }

  /** Each group has one member, with a thread of its own. */
  private static final class Groups implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String topic;
    private final List<KafkaConsumer<byte[], byte[]>> members = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(GROUPS);
    private final List<Future<?>> tasks = new ArrayList<>();

    /** Returns when each member has all partitions. */
    Groups(String bootstrap, String topic) throws Exception {
      this.topic = topic;
      for (int i = 0; i < GROUPS; i++) {
        var settings = new HashMap<>(Load.KERNELS_BUFFERS);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("group.id", topic + "-" + i);
        settings.put("group.protocol", "consumer");
        members.add(
            new KafkaConsumer<>(
                settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
      }
      begin(this::join);
      await();
    }

    private void join(KafkaConsumer<byte[], byte[]> member) {
      member.subscribe(List.of(topic));
      while (member.assignment().size() < Load.PARTITIONS) {
        member.poll(POLL);
      }
    }

    /** Each member reads so many records from offset 0 on, and checks their offsets. */
    void beginReading(long records) {
      begin(
          member -> {
            member.seekToBeginning(member.assignment());
            var check = new ReadCheck(topic, Load.PARTITIONS);
            KafkaLibrary.readNext(member, Math.toIntExact(records), check);
          });
    }

    private void begin(Consumer<KafkaConsumer<byte[], byte[]>> task) {
      members.forEach(member -> tasks.add(threads.submit(() -> task.accept(member))));
    }

    void await() throws Exception {
      for (Future<?> task : tasks) {
        task.get(LONG_LIMIT.toSeconds(), TimeUnit.SECONDS);
      }
      tasks.clear();
    }

    @Override
    public void close() {
      threads.shutdownNow();
      if (tasks.isEmpty()) { // After a failure, a thread may still use its consumer.
        members.forEach(KafkaConsumer::close);
      }
    }
  }
}
