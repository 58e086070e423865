package io.gofka.system.reactive;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.send.Producer;
import io.gofka.client.send.SendSettings;
import io.gofka.common.HostPort;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestLoop;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the reactive client writes is read by others. */
class ReactiveProducerIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("reactive-producer"));

  private static Vertx vertx;
  private static Admin admin;

  @BeforeAll
  static void connect() {
    vertx = Vertx.vertx();
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterAll
  static void disconnect() throws Exception {
    admin.close();
    TestLoop.await(vertx.close());
  }

  private static Producer producer(String bootstrap, Compression compression) {
    var loop = new ClientLoop(vertx, ((VertxInternal) vertx).createEventLoopContext());
    var cluster = new Cluster(loop, List.of(HostPort.parse(bootstrap)), ClientSettings.defaults());
    SendSettings settings = SendSettings.defaults();
    return new Producer(
        cluster,
        new SendSettings(
            settings.lingerMs(),
            settings.batchBytes(),
            settings.bufferBytes(),
            settings.maxRequestBytes(),
            settings.deliveryTimeoutMs(),
            compression));
  }

  @ParameterizedTest
  @EnumSource
  void recordsOfEveryCodecAreReadByOthers(io.gofka.protocol.record.compression.Codec codec)
      throws Exception {
    TopicPartition partition =
        KafkaClients.createTopic(admin, KafkaClients.fresh(codec.configName()));
    var topic = Topic.of(partition.topic(), Codec.string(), Codec.string());
    var records = new ArrayList<NewRecord>();
    for (int i = 0; i < 5_000; i++) {
      records.add(topic.record("key " + i, "a value worth compressing, number " + i));
    }
    Instant time = Instant.ofEpochMilli(1_700_000_000_000L);
    records.add(
        topic
            .record("without a key")
            .header("colour", "blue")
            .headers(List.of(new Header("empty", null)))
            .timestamp(time));
    records.add(topic.tombstone("key 1"));

    Producer producer = producer(FIXTURE.bootstrap(), Compression.of(codec));
    List<SentRecord> sent =
        producer
            .sendAll(Multi.createFrom().iterable(records))
            .collect()
            .asList()
            .await()
            .atMost(LIMIT);
    TestLoop.await(producer.close(LIMIT.toMillis()));

    for (int i = 0; i < sent.size(); i++) {
      assertEquals(i, sent.get(i).offset());
    }
    assertEquals(time, sent.get(5_000).timestamp());
    try (var consumer = KafkaClients.bytesConsumer(FIXTURE.bootstrap(), Map.of())) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      var read = KafkaClients.read(consumer, records.size());
      for (int i = 0; i < 5_000; i++) {
        assertEquals("key " + i, new String(read.get(i).key(), UTF_8));
        assertEquals(
            "a value worth compressing, number " + i, new String(read.get(i).value(), UTF_8));
      }
      var keyless = read.get(5_000);
      assertNull(keyless.key());
      assertEquals(time.toEpochMilli(), keyless.timestamp());
      assertArrayEquals(KafkaClients.bytes("blue"), keyless.headers().lastHeader("colour").value());
      assertNull(keyless.headers().lastHeader("empty").value());
      assertNull(read.get(5_001).value());
    }
  }

  @ParameterizedTest
  @EnumSource
  @Needs(Need.KCAT)
  void recordsOfEveryCodecAreReadByKcat(io.gofka.protocol.record.compression.Codec codec)
      throws Exception {
    TopicPartition partition =
        KafkaClients.createTopic(admin, KafkaClients.fresh("kcat-" + codec.configName()));
    var topic = Topic.ofStrings(partition.topic());

    Producer producer = producer(FIXTURE.bootstrap(), Compression.of(codec));
    producer.sendAndForget(topic.record("k1", "v1").header("colour", "blue"));
    producer.sendAndForget(topic.record("k2", "v2"));
    TestLoop.await(producer.close(LIMIT.toMillis()));

    String read =
        Kcat.run(
            FIXTURE.bootstrap(),
            null,
            "-C",
            "-t",
            topic.name(),
            "-o",
            "beginning",
            "-e",
            "-q",
            "-f",
            "%o %k %s %h\\n");
    assertEquals("0 k1 v1 colour=blue\n1 k2 v2 \n", read);
  }

  @Test
  void streamGoesOnWithoutLossOrDuplicatesWhenTheBrokerIsKilled() throws Exception {
    int count = 60_000;
    try (Broker broker = Broker.create(BrokerSettings.named("reactive-producer-kill"))) {
      broker.start();
      TopicPartition partition;
      try (Admin own = KafkaClients.admin(broker.bootstrap())) {
        partition = KafkaClients.createTopic(own, "numbers");
      }
      Topic<Integer, Integer> numbers = Topic.of("numbers", Codec.int32(), Codec.int32());
      Producer producer = producer(broker.bootstrap(), Compression.NONE);
      AtomicInteger answered = new AtomicInteger();

      var offsets =
          producer
              .sendAll(Multi.createFrom().range(0, count).map(i -> numbers.record(i, i)))
              .invoke(answered::incrementAndGet)
              .map(SentRecord::offset)
              .collect()
              .asList()
              .subscribeAsCompletionStage();
      for (int kills = 1; kills <= 2; kills++) {
        int progress = kills * count / 5;
        Await.until("records are acknowledged", () -> answered.get() > progress);
        broker.kill();
        broker.start();
      }

      assertEquals(
          LongStream.range(0, count).boxed().toList(),
          offsets.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
      try (var consumer = KafkaClients.bytesConsumer(broker.bootstrap(), Map.of())) {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        var read = KafkaClients.read(consumer, count);
        for (int i = 0; i < count; i++) {
          assertEquals(i, Codec.int32().decode(read.get(i).value()));
        }
      }
      TestLoop.await(producer.close(LIMIT.toMillis()));
    }
  }
}
