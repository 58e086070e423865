package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * How many transactions one producer commits per second, and how fast a consumer reads records of
 * transactions with either isolation level. Both are Kafka's clients with default settings.
 */
final class TransactionsRound {
  private static final String BACKOFF = "add.partitions.to.txn.retry.backoff.ms";
  private static final int RECORDS_PER_TRANSACTION = 10;
  private static final Duration WARM_UP = Scale.of(Duration.ofSeconds(15));
  private static final Duration MEASURED = Scale.of(Duration.ofSeconds(10));
  private static final int LARGE_TRANSACTIONS = 200;
  private static final int RECORDS_PER_LARGE_TRANSACTION = 5_000;
  private static final int READS = 7;
  private static final byte[] VALUE = new byte[100];

  private TransactionsRound() {}

  static Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    Map<Measure, Double> results = new LinkedHashMap<>(runRates(settings, process));
    try (Broker broker = process.apply(onOneNode(settings));
        var producer = start(broker, "large")) {
      for (int i = 0; i < LARGE_TRANSACTIONS; i++) {
        commit(producer, "large", RECORDS_PER_LARGE_TRANSACTION);
      }
      measureReads(broker.bootstrap(), results);
    }
    return results;
  }

  /**
   * Apache Kafka answers a commit before it has written the markers. The next transaction then
   * pauses for {@value #BACKOFF}, so by default the rate mostly measures that pause of 20 ms. Gofka
   * has no such pause, and ignores the setting.
   */
  static Map<Measure, Double> runRates(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    BrokerSettings usual = onOneNode(settings);
    String title = "Transactions of 10 records, one producer";
    Map<Measure, Double> results = new LinkedHashMap<>();
    results.putAll(commits(process.apply(usual), title));
    results.putAll(
        commits(process.apply(usual.with(BACKOFF, "1")), title + ", `" + BACKOFF + "=1`"));
    return results;
  }

  private static BrokerSettings onOneNode(BrokerSettings settings) {
    return settings
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1");
  }

  /** Starts the broker, and returns a producer that is ready for transactions. */
  private static Producer<byte[], byte[]> start(Broker broker, String topic) throws Exception {
    broker.prepare();
    broker.start();
    FsyncLoad.createTopic(broker.bootstrap(), topic, 1, Map.of());
    var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", broker.bootstrap(), "transactional.id", "bench"),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    producer.initTransactions();
    return producer;
  }

  private static Map<Measure, Double> commits(Broker fresh, String title) throws Exception {
    try (Broker broker = fresh;
        var producer = start(broker, "small")) {
      int warmUp = commitFor(producer, WARM_UP);
      CpuTime before = CpuTime.of(broker);
      long beganNs = System.nanoTime();
      int commits = commitFor(producer, MEASURED);
      Map<Measure, Double> results = new LinkedHashMap<>();
      results.put(
          Measure.forInformation(title + ": rate", "per s"),
          commits * 1e3 / Figures.sinceMs(beganNs));
      Measure cost = Measure.forInformation(title + ": CPU per transaction", "ms").asDetail();
      results.putAll(CpuTime.of(broker).minus(before).per(commits / 1e3).as(cost));
      recordsPerSecond( // Fails unless all records are committed.
          broker.bootstrap(),
          "small",
          "read_committed",
          (warmUp + commits) * RECORDS_PER_TRANSACTION);
      return results;
    }
  }

  /** Returns the number of transactions. */
  private static int commitFor(Producer<byte[], byte[]> producer, Duration duration) {
    long beganNs = System.nanoTime();
    int commits = 0;
    while (System.nanoTime() - beganNs < duration.toNanos()) {
      commit(producer, "small", RECORDS_PER_TRANSACTION);
      commits++;
    }
    return commits;
  }

  private static void commit(Producer<byte[], byte[]> producer, String topic, int records) {
    producer.beginTransaction();
    for (int i = 0; i < records; i++) {
      producer.send(new ProducerRecord<>(topic, VALUE));
    }
    // Kafka's sender looks for unsent batches before it looks for a commit. If that thread pauses
    // in between, the commit overtakes the records, and each broker refuses it.
    producer.flush();
    producer.commitTransaction();
  }

  /** The best of several reads with each level, in turns. */
  private static void measureReads(String bootstrap, Map<Measure, Double> results) {
    for (int i = 0; i < READS; i++) {
      for (String level : List.of("read_uncommitted", "read_committed")) {
        results.merge(
            Measure.forInformation("Consumed with " + level, "records/s"),
            recordsPerSecond(
                bootstrap, "large", level, LARGE_TRANSACTIONS * RECORDS_PER_LARGE_TRANSACTION),
            Math::max);
      }
    }
  }

  private static double recordsPerSecond(String bootstrap, String topic, String level, int total) {
    var partition = List.of(new TopicPartition(topic, 0));
    try (var consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", bootstrap, "isolation.level", level),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(partition);
      consumer.seekToBeginning(partition);
      consumer.position(partition.get(0));
      long beganNs = System.nanoTime();
      for (int read = 0; read < total; ) {
        int count = consumer.poll(Duration.ofSeconds(10)).count();
        if (count == 0 && System.nanoTime() - beganNs > Duration.ofMinutes(1).toNanos()) {
          throw new AssertionError("only " + read + " of " + total + " records were read");
        }
        read += count;
      }
      return total * 1e9 / (System.nanoTime() - beganNs);
    }
  }
}
