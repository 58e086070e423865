package io.gofka.client.admin;

import static io.gofka.client.Position.at;
import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.client.Position.offset;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Admin;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDescription;
import io.gofka.client.GroupDescription.State;
import io.gofka.client.GroupLag;
import io.gofka.client.OffsetReset;
import io.gofka.client.Plan;
import io.gofka.client.TopicPartition;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the client's administration says and does about groups of Kafka's own consumers. */
@InLongRuns
class GroupsIT {

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("groups"));

  private static Instant begun;
  private static Gofka kafka;
  private static Admin admin;
  private static Producer<String, String> producer;

  @BeforeAll
  static void connect() {
    begun = Instant.now();
    kafka = Gofka.connect(FIXTURE.bootstrap());
    admin = kafka.admin();
    producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", FIXTURE.bootstrap()),
            new StringSerializer(),
            new StringSerializer());
  }

  @AfterAll
  static void close() {
    producer.close();
    kafka.close();
  }

  /** A topic whose partitions have 10 records each, the oldest 10 hours old, the newest 1 hour. */
  private static void fill(String topic, int partitions) {
    await(admin.ensureTopic(topic, partitions));
    for (int partition = 0; partition < partitions; partition++) {
      for (int hours = 10; hours > 0; hours--) {
        long timeMs = begun.minus(Duration.ofHours(hours)).toEpochMilli();
        producer.send(new ProducerRecord<>(topic, partition, timeMs, "key", "value"));
      }
    }
    producer.flush();
  }

  private static Consumer<String, String> consumer(String group) {
    return consumer(group, "classic");
  }

  private static Consumer<String, String> consumer(String group, String protocol) {
    return new KafkaConsumer<>(
        Map.of(
            "group.protocol",
            protocol,
            "bootstrap.servers",
            FIXTURE.bootstrap(),
            "group.id",
            group,
            "auto.offset.reset",
            "earliest",
            "enable.auto.commit",
            "false"),
        new StringDeserializer(),
        new StringDeserializer());
  }

  /** Commits an offset in each partition, from 0 on. */
  private static void commit(String group, String topic, long... offsets) {
    Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    for (int i = 0; i < offsets.length; i++) {
      committed.put(
          new org.apache.kafka.common.TopicPartition(topic, i), new OffsetAndMetadata(offsets[i]));
    }
    try (var member = consumer(group)) {
      member.assign(committed.keySet());
      member.commitSync(committed);
    }
  }

  private static List<Long> committed(String group) {
    return await(admin.lag(group)).partitions().stream()
        .map(GroupLag.PartitionLag::committedOffset)
        .toList();
  }

  private static void assertHoursOld(int hours, Duration time) {
    Duration expected = Duration.between(begun, Instant.now()).plusHours(hours);
    assertTrue(expected.minus(time).abs().toSeconds() < 5, time + " instead of " + expected);
  }

  @Test
  void membersAreShownWithTheirPartitions() {
    fill("members", 2);
    assertMemberIsShown("shown", "classic");
    if (Broker.testsApacheKafka()) {
      assertMemberIsShown("new", "consumer");
    }
  }

  private static void assertMemberIsShown(String name, String protocol) {
    try (var member = consumer(name, protocol)) {
      member.subscribe(List.of("members"));
      Await.until("it consumes", () -> !member.poll(Duration.ofMillis(100)).isEmpty());

      GroupDescription group = await(admin.group(name));
      assertEquals(State.STABLE, group.state());
      GroupDescription.Member only = group.members().get(0);
      assertEquals(
          Set.of(new TopicPartition("members", 0), new TopicPartition("members", 1)),
          only.partitions());
      assertEquals("127.0.0.1", only.host());
      assertEquals(Optional.empty(), only.instanceId());
      assertTrue(await(admin.groups()).contains(group));
      assertEquals(0, await(admin.lag(name)).partitions().size());
    }
    assertEquals(new GroupDescription(name, State.EMPTY, List.of()), await(admin.group(name)));
  }

  @Test
  void groupThatIsNotThereIsRefused() {
    for (Uni<?> question :
        List.of(admin.group("none"), admin.lag("none"), admin.planDeleteGroup("none"))) {
      var refused = assertThrows(GofkaException.Refused.class, () -> await(question));
      assertEquals("there is no group none", refused.getMessage());
    }
  }

  @Test
  void lagIsCountedAndAsOldAsTheFirstRecordThatIsLeft() {
    fill("lagging", 3);
    commit("slow", "lagging", 10, 7, 4);

    GroupLag lag = await(admin.lag("slow"));
    assertEquals(9, lag.records());
    assertHoursOld(6, lag.time());
    assertEquals(
        List.of(0L, 3L, 6L),
        lag.partitions().stream().map(GroupLag.PartitionLag::records).toList());
    assertEquals(Duration.ZERO, lag.partitions().get(0).time());
    assertHoursOld(3, lag.partitions().get(1).time());
  }

  @Test
  void eachOfSeveralGroupsInOnePartitionHasTheAgeOfItsOwnRecord() {
    await(admin.ensureTopic("several", 1));
    for (int hours = 10; hours > 0; hours--) {
      long timeMs = begun.minus(Duration.ofHours(hours)).toEpochMilli();
      String value = "x".repeat(6_000); // A fetch brings only some of them.
      producer.send(new ProducerRecord<>("several", 0, timeMs, "key", value));
      producer.flush();
    }
    commit("several-a", "several", 8);
    commit("several-b", "several", 1);
    commit("several-c", "several", 2);

    List<GroupLag> lags =
        await(Tools.of(kafka).groups().listWithLag()).value().stream()
            .filter(each -> each.group().name().startsWith("several-"))
            .map(each -> each.measured().lag())
            .toList();

    assertEquals(List.of(2L, 9L, 8L), lags.stream().map(GroupLag::records).toList());
    lags.forEach(lag -> assertHoursOld((int) lag.records(), lag.time()));
  }

  /**
   * The end of a transaction has an offset, too, and a group may have committed the one before it.
   */
  @Test
  void endOfATransactionIsNoRecord() {
    await(admin.ensureTopic("transactions", 1));
    try (var sender =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", FIXTURE.bootstrap(), "transactional.id", "lag"),
            new StringSerializer(),
            new StringSerializer())) {
      sender.initTransactions();
      sender.beginTransaction();
      sender.send(new ProducerRecord<>("transactions", "value"));
      sender.commitTransaction();
    }
    commit("complete", "transactions", 1);
    assertEquals(Map.of(0, 2L), await(admin.offsets("transactions", latest())));
    GroupLag lag = await(admin.lag("complete"));
    assertEquals(0, lag.records());
    assertEquals(Duration.ZERO, lag.time());
  }

  @Test
  void lagBeginsWhereTheLogBegins() {
    fill("shortened", 2);
    commit("late", "shortened", 2, 10);
    Plan deletion = await(admin.planDeleteRecords("shortened", offset(8)));
    assertEquals("deletes up to 16 records of shortened", deletion.toString());
    await(deletion.apply());

    assertEquals(Map.of(0, 8L, 1, 8L), await(admin.offsets("shortened", earliest())));
    GroupLag lag = await(admin.lag("late"));
    assertEquals(2, lag.records());
    assertHoursOld(2, lag.time());
  }

  @Test
  void deletedTopicsCountNoMore() {
    fill("deleted", 1);
    fill("kept", 1);
    commit("both", "deleted", 1);
    commit("both", "kept", 1);
    assertEquals(18, await(admin.lag("both")).records());

    Plan deletion = await(admin.planDeleteTopic("deleted"));
    assertEquals("deletes deleted: 1 partition with up to 10 records", deletion.toString());
    await(deletion.apply());
    await(deletion.apply());
    assertThrows(GofkaException.Refused.class, () -> await(admin.topic("deleted")));
    assertEquals(9, await(admin.lag("both")).records());
  }

  @Test
  void resetShowsWhatItDoesAndDoesIt() {
    fill("reset", 2);
    commit("moved", "reset", 10, 9);

    Instant fourHoursAgo = begun.minus(Duration.ofHours(4));
    OffsetReset back = await(admin.planReset("moved", "reset", at(fourHoursAgo)));
    assertEquals(
        List.of(
            new OffsetReset.Change(new TopicPartition("reset", 0), 10, 6),
            new OffsetReset.Change(new TopicPartition("reset", 1), 9, 6)),
        back.changes());
    assertEquals(
        "moved reads up to 7 records of reset again, from "
            + fourHoursAgo.toString().substring(0, 16)
            + "Z",
        back.toString());
    assertEquals(List.of(10L, 9L), committed("moved"));

    await(back.apply());
    await(back.apply());
    assertEquals(List.of(6L, 6L), committed("moved"));

    OffsetReset onePartition = await(admin.planReset("moved", "reset", 1, offset(7)));
    assertTrue(
        onePartition
            .toString()
            .startsWith("moved skips up to 1 record of reset, and goes on at 20"),
        onePartition.toString());
    await(onePartition.apply());
    assertEquals(List.of(6L, 7L), committed("moved"));

    assertEquals(
        "moved skips up to 7 records of reset, and goes on with new ones",
        await(admin.planReset("moved", "reset", latest())).toString());
  }

  @Test
  void groupCanBeginBeforeItHasConsumers() {
    fill("begun", 2);
    OffsetReset reset = await(admin.planReset("new", "begun", earliest()));
    assertEquals("new has no offsets in begun yet, and begins at the oldest record", reset + "");
    await(reset.apply());
    assertEquals(List.of(0L, 0L), committed("new"));
  }

  @Test
  void resetIsRefusedWhenTheGroupHasGoneOn() {
    fill("busy", 1);
    commit("working", "busy", 5);
    OffsetReset reset = await(admin.planReset("working", "busy", earliest()));
    commit("working", "busy", 6);
    var outdated = assertThrows(GofkaException.Refused.class, () -> await(reset.apply()));
    assertTrue(outdated.getMessage().contains("since the preview"), outdated.getMessage());

    OffsetReset again = await(admin.planReset("working", "busy", earliest()));
    Plan deletion = await(admin.planDeleteGroup("working"));
    Plan forget = await(admin.planDeleteOffsets("working", "busy"));
    try (var member = consumer("working")) {
      member.subscribe(List.of("busy"));
      Await.until("it consumes", () -> !member.poll(Duration.ofMillis(100)).isEmpty());
      for (Plan plan : List.of(again, deletion, forget)) {
        var busy = assertThrows(GofkaException.Refused.class, () -> await(plan.apply()));
        assertTrue(busy.getMessage().contains("stop its consumers first"), busy.getMessage());
      }
    }
    assertEquals(List.of(6L), committed("working"));
  }

  @Test
  void groupsAndTheirOffsetsAreDeleted() {
    fill("old", 2);
    fill("current", 1);
    commit("leaving", "old", 1, 2);
    commit("leaving", "current", 3);

    Plan offsets = await(admin.planDeleteOffsets("leaving", "old"));
    assertEquals("deletes the offsets of leaving in old, of 2 partitions", offsets.toString());
    await(offsets.apply());
    assertEquals(List.of(3L), committed("leaving"));

    Plan group = await(admin.planDeleteGroup("leaving"));
    assertEquals("deletes group leaving with its offsets in current", group.toString());
    await(group.apply());
    await(group.apply());
    assertThrows(GofkaException.Refused.class, () -> await(admin.group("leaving")));
  }
}
