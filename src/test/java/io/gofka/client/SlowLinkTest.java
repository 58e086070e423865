package io.gofka.client;

import static io.gofka.client.Position.earliest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.node.GofkaNode;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.support.SlowLink;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client with a broker that is 100 ms away. */
class SlowLinkTest {
  private static final Duration LIMIT = Duration.ofSeconds(40);
  private static final int PARTITIONS = 8;
  private static final String SMALL = "s".repeat(1_000);
  private static final String LARGE = "L".repeat(200_000);

  private static SlowLink link;
  private static GofkaNode node;

  /** A key is the number of its partition. */
  private final Topic<String, String> topic =
      Topic.ofStrings("t" + UUID.randomUUID())
          .partitionedBy((key, partitions) -> Integer.parseInt(key));

  private final String group = "g" + topic.name();
  private final List<Integer> sizes = Collections.synchronizedList(new ArrayList<>());
  private Gofka kafka;

  @BeforeAll
  static void start(@TempDir Path folder) {
    HostPort own = new HostPort("127.0.0.1", Ports.free());
    link = new SlowLink(own, Duration.ofMillis(100));
    node =
        GofkaNode.start(
                NodeConfigReader.read(
                    Map.of(
                        "server.data_dir", folder.toString(),
                        "server.id", "1",
                        "http.port", "-1",
                        "kafka.listeners", "PLAINTEXT://" + own,
                        "kafka.advertised.listeners", "PLAINTEXT://" + link.address(),
                        "kafka.offsets.topic.num.partitions", "1",
                        "kafka.share.coordinator.state.topic.num.partitions", "1",
                        "kafka.transaction.state.log.num.partitions", "1")))
            .await();
  }

  @AfterAll
  static void stop() {
    node.stop().await();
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

  private static <T> T await(Uni<T> answer) {
    return answer.await().atMost(LIMIT);
  }

  private List<SentRecord> send(int count, int partitions, String value) {
    Multi<NewRecord> records =
        Multi.createFrom().range(0, count).map(i -> topic.record("" + i % partitions, value));
    return await(kafka.sendAll(records).collect().asList());
  }

  /** All other partitions have new records whenever they are fetched. */
  private void assertLargeRecordComesAmidSteadyTraffic() {
    Cancellable traffic =
        Multi.createFrom()
            .ticks()
            .every(Duration.ofMillis(10))
            .subscribe()
            .with(
                tick -> {
                  for (int partition = 0; partition < PARTITIONS - 1; partition++) {
                    kafka.sendAndForget(topic.record("" + partition, "small"));
                  }
                });
    try {
      Await.until("records flow", LIMIT, () -> sizes.size() > 500);
      await(kafka.send(topic.record("" + (PARTITIONS - 1), LARGE)));
      int before = sizes.size();
      Await.until("the large record comes", LIMIT, () -> sizes.contains(LARGE.length()));
      int overtaken = sizes.indexOf(LARGE.length()) - before;
      assertTrue(overtaken < 2_000, overtaken + " small records came first");
    } finally {
      traffic.cancel();
    }
  }

  private void note(KafkaRecord<String, String> record) {
    sizes.add(record.value().length());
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
  void sendsKeepTheirOrderAndDoNotWaitForEachOther() {
    assertEquals(
        LongStream.range(0, 3_000).boxed().toList(),
        send(3_000, 1, SMALL).stream().map(SentRecord::offset).toList());
  }

  @Test
  void readerGetsALargeRecordAmidSteadyTraffic() {
    kafka.read(topic, earliest()).subscribe().with(this::note, closed -> {});
    assertLargeRecordComesAmidSteadyTraffic();
  }

  @Test
  void groupGetsALargeRecordAmidSteadyTraffic() {
    kafka.consume(topic).group(group, earliest()).startBlocking(this::note);
    assertLargeRecordComesAmidSteadyTraffic();
  }

  /** With one record for each round trip, it would fall behind for good. */
  @Test
  void queueWithOneHandlerKeepsUpAndGetsALargeRecord() {
    queue().startBlocking(this::note);
    assertLargeRecordComesAmidSteadyTraffic();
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
