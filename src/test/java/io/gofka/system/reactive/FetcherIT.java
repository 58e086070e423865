package io.gofka.system.reactive;

import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.fetch.Fetcher;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.value.Place;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestLoop;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The parts under the client's readers, against a broker. */
@InLongRuns
class FetcherIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("fetcher"));

  private static Admin admin;
  private static Vertx vertx;
  private static Cluster cluster;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
    vertx = Vertx.vertx();
    cluster =
        new Cluster(
            new ClientLoop(vertx, ((VertxInternal) vertx).createEventLoopContext()),
            List.of(HostPort.parse(FIXTURE.bootstrap())),
            ClientSettings.defaults());
  }

  @AfterAll
  static void disconnect() throws Exception {
    TestLoop.await(cluster.loop().call(cluster::close));
    TestLoop.await(vertx.close());
    admin.close();
  }

  private static <T> T run(Supplier<Future<T>> action) throws Exception {
    return TestLoop.await(cluster.loop().call(action));
  }

  private static TopicPartition ours(org.apache.kafka.common.TopicPartition partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }

  /** Takes so many records as soon as they are there. */
  private static final class Collector implements FetchListener {
    private final int count;
    private final List<StoredRecord> records = new ArrayList<>();
    private final Promise<List<StoredRecord>> done = Promise.promise();
    private Fetcher fetcher;

    Collector(int count) {
      this.count = count;
    }

    Future<List<StoredRecord>> read(TopicPartition partition, long from, FetchSettings settings) {
      fetcher = new Fetcher(cluster, settings, this);
      fetcher.seek(partition, from);
      return done.future().eventually(fetcher::close);
    }

    @Override
    public void onRecords(TopicPartition partition) {
      StoredRecord record;
      while (records.size() < count && (record = fetcher.take(partition)) != null) {
        records.add(record);
      }
      if (records.size() == count) {
        done.tryComplete(records);
      }
    }

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {
      done.fail(partition + " has no offset " + offset);
    }

    @Override
    public void onFailure(TopicPartition partition, Throwable cause) {
      done.fail(cause);
    }
  }

  private static List<String> read(TopicPartition partition, long from, int count)
      throws Exception {
    return run(() -> new Collector(count).read(partition, from, FetchSettings.defaults())).stream()
        .map(record -> new String(record.value(), StandardCharsets.UTF_8))
        .toList();
  }

  @Test
  void recordsOfAllCodecsComeInTheirOrder() throws Exception {
    var partition = createTopic(admin, fresh("codecs"));
    List<String> sent = new ArrayList<>();
    for (String codec : KafkaClients.CODECS) {
      try (var producer =
          KafkaClients.producer(FIXTURE.bootstrap(), Map.of("compression.type", codec))) {
        List<String> values = KafkaClients.values(codec + "-".repeat(100), 5_000);
        KafkaClients.send(producer, partition, values);
        sent.addAll(values);
      }
    }
    assertEquals(sent, read(ours(partition), 0, sent.size()));
    assertEquals(sent.subList(12_345, 12_350), read(ours(partition), 12_345, 5));
  }

  /** Takes the values of several partitions, until it has so many in all. */
  private static final class PartitionsCollector implements FetchListener {
    private final Map<TopicPartition, List<String>> values = new HashMap<>();
    private final Promise<Map<TopicPartition, List<String>>> done = Promise.promise();
    private int missing;
    private Fetcher fetcher;

    Future<Map<TopicPartition, List<String>>> read(
        Collection<TopicPartition> partitions, int count, FetchSettings settings) {
      missing = count;
      fetcher = new Fetcher(cluster, settings, this);
      partitions.forEach(partition -> fetcher.seek(partition, 0));
      return done.future().eventually(fetcher::close);
    }

    @Override
    public void onRecords(TopicPartition partition) {
      StoredRecord record;
      while ((record = fetcher.take(partition)) != null) {
        values
            .computeIfAbsent(partition, first -> new ArrayList<>())
            .add(new String(record.value(), StandardCharsets.UTF_8));
        missing--;
      }
      if (missing <= 0) {
        done.tryComplete(values);
      }
    }

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {
      done.fail(partition + " has no offset " + offset);
    }

    @Override
    public void onFailure(TopicPartition partition, Throwable cause) {
      done.fail(cause);
    }
  }

  /** The partitions of two topics take turns, and an answer has room for only some of them. */
  @Test
  void requestsThatNameATopicSeveralTimesGetAllRecordsInTheirOrder() throws Exception {
    List<String> topics = List.of(fresh("left"), fresh("right"));
    for (String topic : topics) {
      createTopic(admin, topic, 3, Map.of());
      run(() -> cluster.topic(topic)); // So that the first request has all partitions.
    }
    Map<TopicPartition, List<String>> sent = new LinkedHashMap<>();
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of("batch.size", "1000"))) {
      for (int i = 0; i < 6; i++) {
        var partition = new org.apache.kafka.common.TopicPartition(topics.get(i % 2), i / 2);
        List<String> values = KafkaClients.values(partition + "-".repeat(50), 200);
        KafkaClients.send(producer, partition, values);
        sent.put(ours(partition), values);
      }
    }
    FetchSettings small = new FetchSettings(1, 4_000, 500, 1_000, true, "");
    assertEquals(sent, run(() -> new PartitionsCollector().read(sent.keySet(), 1_200, small)));
  }

  @Test
  void placesAreFound() throws Exception {
    var partition = createTopic(admin, fresh("places"));
    KafkaClients.send(FIXTURE.bootstrap(), partition, KafkaClients.values("v", 100));
    TopicPartition ours = ours(partition);
    OffsetLookup lookup = new OffsetLookup(cluster, true);
    assertEquals(0, find(lookup, ours, new Place.Earliest()));
    assertEquals(100, find(lookup, ours, new Place.Latest()));
    assertEquals(17, find(lookup, ours, new Place.AtOffset(17)));
    assertEquals(100, find(lookup, ours, new Place.AtOffset(1_000)));
    assertEquals(0, find(lookup, ours, new Place.Ago(Duration.ofHours(1))));
    assertEquals(0, find(lookup, ours, new Place.At(Instant.EPOCH)));
    assertEquals(100, find(lookup, ours, new Place.Ago(Duration.ZERO)));
  }

  private static long find(OffsetLookup lookup, TopicPartition partition, Place place)
      throws Exception {
    return run(() -> lookup.find(List.of(partition), place)).get(partition);
  }
}
