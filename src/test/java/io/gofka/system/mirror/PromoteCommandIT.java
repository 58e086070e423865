package io.gofka.system.mirror;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.support.InLongRuns;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** {@code gofka mirror promote} between two single nodes. The last test kills the source. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@InLongRuns
class PromoteCommandIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
  private static final TopicPartition VIEWS = new TopicPartition("views", 0);

  private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
  private static final ConfigResource WORKERS =
      new ConfigResource(ConfigResource.Type.GROUP, "jobs");

  private static MirrorFixture both;
  private static Producer<String, String> unfinished;

  @BeforeAll
  static void start() throws Exception {
    both =
        new MirrorFixture(
            new Side(new GofkaProcess(ShareQueue.quick(MirrorFixture.SOURCE))),
            new Side(new GofkaProcess(ShareQueue.quick(MirrorFixture.TARGET))));
    both.source.createTopic("orders", 2, Map.of());
    both.source.createTopic("views", 1, Map.of());
    unfinished =
        both.source.producer(
            Map.of("transactional.id", "shop", "transaction.timeout.ms", "600000"));
    unfinished.initTransactions();
    unfinished.beginTransaction();
    unfinished.send(new ProducerRecord<>("orders", 1, "k", "open")).get();
    assertEquals(0, write(both.source, VIEWS));
    commit("ahead", ORDERS, 500);
    startApplications();
    both.create("old");
    Await.until("the copy", () -> both.target.read("orders", "read_uncommitted").size() == 1);
  }

  /** Two share groups, a connector's position, and the state of a Streams application. */
  private static void startApplications() throws Exception {
    both.source.createTopic("jobs", 1, Map.of());
    both.source.send(Map.of(), "jobs", 600);
    get(both.source.admin().alterShareGroupOffsets("jobs", Map.of(JOBS, 100L)).all());
    get(both.source.admin().alterShareGroupOffsets("beyond", Map.of(JOBS, 900L)).all());
    var uncommitted = new ConfigEntry("share.isolation.level", "read_uncommitted");
    var change = List.of(new AlterConfigOp(uncommitted, AlterConfigOp.OpType.SET));
    get(both.source.admin().incrementalAlterConfigs(Map.of(WORKERS, change)).all());
    try (var producer = both.source.producer(Map.of())) {
      for (String topic : List.of("bookmarks", "prices", "shop-counts-changelog")) {
        both.source.createTopic(topic, 1, Map.of("cleanup.policy", "compact"));
        String key = topic.equals("bookmarks") ? "[\"files\",{\"filename\":\"a\"}]" : "k";
        producer.send(new ProducerRecord<>(topic, key, "{}")).get();
      }
    }
    commit("shop", ORDERS, 0);
  }

  @AfterAll
  static void stop() {
    try {
      unfinished.close(Duration.ZERO);
    } finally {
      both.close();
    }
  }

  @Test
  @Order(0)
  void openTransactionIsListedAtTheSourceOnly() {
    try (Gofka source = Gofka.connect(both.source.bootstrap());
        Gofka target = Gofka.connect(both.target.bootstrap())) {
      assertEquals(1, source.admin().transactions().await().atMost(LIMIT).size());
      assertEquals(List.of(), target.admin().transactions().await().atMost(LIMIT));
    }
  }

  @Test
  @Order(1)
  void onlyQuietTopicsArePromotedAndHaveTheLatestOffsets() throws Exception {
    assertFails(both.run("promote", "old", "--topics", "view"), "no topics that match 'view'");
    var last = new AtomicReference<ForkedProcess.Result>();
    // The timeout also applies to connecting, which can take longer on a busy machine.
    Await.slowlyUntil(
        () -> "the cluster answers: " + last.get(),
        () -> {
          last.set(both.run("promote", "old", "--timeout", "1"));
          return last.get().exitCode() == 0 || last.get().all().contains("Still waiting after 1 s");
        });
    assertFails(last.get(), "Nothing has been changed.");
    commit("counter", VIEWS, 1);
    var readHere = Map.of(VIEWS, new OffsetAndMetadata(1));
    get(both.target.admin().alterConsumerGroupOffsets("tried", readHere).all());
    commit("tried", VIEWS, 0);

    String checked = both.mirror("promote", "old", "--topics", "views", "--dry-run", "--json");
    assertEquals(
        """
        [{"group":"tried","topic":"views","partition":0,"offset":1,"sourceOffset":0}]""",
        String.valueOf(new JsonObject(checked).getValue("differentOffsets")));
    String printed =
        both.mirror("promote", "old", "--topics", "view.*", "--timeout", "" + LIMIT.toSeconds());

    assertEquals(
        """
        The source has been quiet for 10 s. All records are here, and the offsets of 1 group.
        Group tried has offset 1 in views-0 here, but offset 0 at the source.
        That is right for a group that has moved, or is used only here. Others would skip or repeat records: give them the source's offsets with `gofka groups reset` before they start.
        1 topic accepts writes. The source has had no new records since.
        """,
        printed);
    assertEquals(1, write(both.target, VIEWS));
    assertEquals(1, committed("counter", VIEWS));
  }

  @Test
  @Order(2)
  void topicsArePromotedByForceWhenTheSourceIsGone() throws Exception {
    Await.until("the group", () -> committed("ahead", ORDERS) > 0);
    Await.until("the share groups", () -> start("jobs") == 100 && start("beyond") == 600);
    long producerId =
        get(both.source.admin().listTransactions().all()).iterator().next().producerId();
    both.source.nodes().get(0).kill();

    String printed = both.mirror("promote", "old", "--force", "--yes");

    assertEquals(
        """
        The positions in bookmarks may be ahead of the copied records, so connectors may skip records. Set their offsets back before they start: all records up to T are here.
        Streams application shop may count records twice or lose results, also with exactly-once: its offsets, its output and its topics (orders, shop-counts-changelog) were copied separately. Delete its state folders. For exact results, reset it and process its input again.
        A transaction in orders may be committed in one partition, and aborted or missing in another.
        Group ahead may read records of orders again. If it writes to mirrored topics, its last results may be missing there.
        Share group jobs gets all records of jobs from its start offsets on, also those that it has finished.
        With Kafka's clients, a share group without start offsets here begins at the end of a topic, unless its share.auto.offset.reset is earliest.
        The source last answered N ago; 0 records were missing then. Later ones are lost as well.
        Promote 5 topics: bookmarks, jobs, orders, prices, shop-counts-changelog.
        Aborted 1 open transaction: producer %s, in orders-1 from offset 0.
        5 topics accept writes.
        """
            .formatted(producerId),
        printed
            .replaceFirst("answered .* ago", "answered N ago")
            .replaceFirst("up to \\S+Z", "up to T"));
    assertEquals(2, write(both.target, ORDERS));
    var read = both.target.read("orders", "read_committed");
    assertEquals(List.of(2L), read.stream().map(Side.Seen::offset).toList());
    assertEquals(1, committed("ahead", ORDERS));
    String again = both.mirror("promote", "old", "--topics", "[^v].*", "--force");
    assertTrue(printed.endsWith(again), again);

    try (var worker = ShareQueue.subscribe(both.target.bootstrap(), "jobs", ShareQueue.EXPLICIT)) {
      assertEquals(
          LongStream.range(100, 600).boxed().toList(),
          ShareQueue.accept(worker, 500).stream().map(ConsumerRecord::offset).toList());
    }
    var settings = get(both.target.admin().describeConfigs(List.of(WORKERS)).all()).get(WORKERS);
    assertEquals("read_uncommitted", settings.get("share.isolation.level").value());
  }

  private static long start(String shareGroup) throws Exception {
    var asked = Map.of(shareGroup, new ListShareGroupOffsetsSpec());
    var all =
        get(both.target.admin().listShareGroupOffsets(asked).partitionsToOffsetInfo(shareGroup));
    return all.get(JOBS) == null ? -1 : all.get(JOBS).startOffset();
  }

  private static long write(Side side, TopicPartition to) throws Exception {
    try (var producer = side.producer(Map.of())) {
      return producer
          .send(new ProducerRecord<>(to.topic(), to.partition(), "k", "v"))
          .get()
          .offset();
    }
  }

  private static void commit(String group, TopicPartition partition, long offset) throws Exception {
    var offsets = Map.of(partition, new OffsetAndMetadata(offset));
    get(both.source.admin().alterConsumerGroupOffsets(group, offsets).all());
  }

  private static long committed(String group, TopicPartition partition) throws Exception {
    var all =
        get(both.target.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    return all.containsKey(partition) ? all.get(partition).offset() : -1;
  }

  private static void assertFails(ForkedProcess.Result result, String part) {
    assertEquals(1, result.exitCode(), result::all);
    assertTrue(result.all().contains(part), result::all);
  }
}
