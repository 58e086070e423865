package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.support.InLongRuns;
import io.gofka.support.SlowLink;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The client with a broker that is 100 ms away. */
@InLongRuns
class SlowLinkTest {
  private static final int PARTITIONS = 24;

  /** Partitions with steady traffic. Several are quiet, since one may be first by chance. */
  private static final int BUSY = 16;

  private static final String SMALL = "s".repeat(1_000);
  private static final String LARGE = "L".repeat(200_000);

  private static SlowLink link;
  @RegisterExtension static final TestNode NODE = new TestNode().startedByTest();

  /** A key is the number of its partition. */
  private final Topic<String, String> topic =
      Topic.ofStrings("t" + UUID.randomUUID())
          .partitionedBy((key, partitions) -> Integer.parseInt(key));

  private final String group = "g" + topic.name();
  private final AtomicInteger records = new AtomicInteger();
  private final AtomicInteger largeRecords = new AtomicInteger();
  private Gofka kafka;

  @BeforeAll
  static void start() {
    HostPort own = new HostPort("127.0.0.1", Ports.free());
    link = new SlowLink(own, Duration.ofMillis(100));
    NODE.with("kafka.listeners", "PLAINTEXT://" + own)
        .with("kafka.advertised.listeners", "PLAINTEXT://" + link.address())
        .with("kafka.share.coordinator.state.topic.num.partitions", 1)
        .with("kafka.offsets.topic.num.partitions", 1)
        .with("kafka.transaction.state.log.num.partitions", 1)
        .start();
  }

  @AfterAll
  static void stop() {
    link.close();
  }

  @BeforeEach
  void connect() {
    kafka = Gofka.connect(link.address().toString());
    await(kafka.admin().ensureTopic(topic.name(), PARTITIONS));
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  private List<SentRecord> send(int count, int partitions, String value) {
    Multi<NewRecord> all =
        Multi.createFrom().range(0, count).map(i -> topic.record("" + i % partitions, value));
    return await(kafka.sendAll(all).collect().asList());
  }

  /** The busy partitions have new records whenever they are fetched. */
  private void assertLargeRecordsComeAmidSteadyTraffic() {
    Cancellable traffic =
        Multi.createFrom()
            .ticks()
            .every(Duration.ofMillis(25))
            .onOverflow()
            .drop()
            .subscribe()
            .with(
                tick -> {
                  for (int partition = 0; partition < BUSY; partition++) {
                    kafka.sendAndForget(topic.record("" + partition, "small"));
                  }
                });
    try {
      int before = records.get();
      Await.until("records flow", () -> records.get() > before + 300);
      Multi<NewRecord> large =
          Multi.createFrom().range(BUSY, PARTITIONS).map(i -> topic.record("" + i, LARGE));
      await(kafka.sendAll(large).collect().last());
      Await.until(
          () -> largeRecords + " large records have come",
          () -> largeRecords.get() == PARTITIONS - BUSY);
    } finally {
      traffic.cancel();
    }
  }

  private void note(KafkaRecord<String, String> record) {
    records.incrementAndGet();
    if (record.value().equals(LARGE)) {
      largeRecords.incrementAndGet();
    }
  }

  private ConsumerBuilder<KafkaRecord<String, String>> queue() {
    await(
        kafka
            .admin()
            .ensureSettings(
                ConfigResource.group(group), Map.of("share.auto.offset.reset", "earliest")));
    return kafka.consume(topic).queue(group);
  }

  @Test
  void sendsKeepTheirOrder() {
    assertEquals(
        LongStream.range(0, 1_000).boxed().toList(),
        send(1_000, 1, SMALL).stream().map(SentRecord::offset).toList());
  }

  @Test
  void readerGetsLargeRecordsAmidSteadyTraffic() {
    kafka.read(topic, earliest()).subscribe().with(this::note, closed -> {});
    assertLargeRecordsComeAmidSteadyTraffic();
  }

  @Test
  void groupGetsLargeRecordsAmidSteadyTraffic() {
    kafka.consume(topic).group(group, earliest()).startBlocking(this::note);
    assertLargeRecordsComeAmidSteadyTraffic();
  }

  /** With one record for each round trip, the first ones would take eight minutes. */
  @Test
  void queueWithOneHandlerKeepsUpAndGetsLargeRecords() {
    send(5_000, BUSY, "small");
    queue().startBlocking(this::note);
    Await.until(() -> records + " have come", () -> records.get() == 5_000);
    assertLargeRecordsComeAmidSteadyTraffic();
  }

  @Test
  void transactionalConsumerCopiesEachRecordOnce() {
    Topic<String, String> copies = Topic.ofStrings("copies-" + topic.name());
    await(kafka.admin().ensureTopic(copies.name(), 1));
    send(200, PARTITIONS, "v");
    kafka
        .consume(topic)
        .group(group, earliest())
        .batches(100, Duration.ofMillis(10))
        .startTransactional(
            (batch, tx) ->
                tx.sendAll(
                        Multi.createFrom()
                            .iterable(batch)
                            .map(each -> copies.record(each.partition() + "@" + each.offset())))
                    .collect()
                    .last());
    List<String> copied =
        await(
            kafka
                .read(copies, earliest())
                .map(KafkaRecord::value)
                .select()
                .first(200)
                .collect()
                .asList());
    assertEquals(200, Set.copyOf(copied).size());
  }
}
