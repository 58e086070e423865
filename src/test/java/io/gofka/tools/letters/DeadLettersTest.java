package io.gofka.tools.letters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewTopic;
import io.gofka.client.Position;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's consumer judges what arrives. As by default, it would also get aborted records. */
@InLongRuns
class DeadLettersTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true)
          .with("kafka.unclean.leader.election.enable", true);

  private final Instant timestamp = Instant.now();
  private final String jobs = "jobs-" + UUID.randomUUID();
  private final String dead = "dlq." + jobs;
  private final Gofka kafka = Gofka.connect(NODE.address());
  private final LetterClient client = new LetterClient(kafka, Hang.LIMIT);

  @BeforeEach
  void createTopics() {
    Hang.await(
        kafka.admin().ensureTopic(NewTopic.of(jobs, 1).setting("max.message.bytes", "1000")));
    Hang.await(kafka.admin().ensureTopic(dead, 1));
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  /** Returns all letters of the topic. */
  private List<KafkaRecord<byte[], byte[]>> write(String... values) {
    var topic = LetterClient.bytes(dead);
    for (String value : values) {
      Hang.await(
          kafka.send(
              topic
                  .record(null, value.getBytes(StandardCharsets.UTF_8))
                  .header("__dlq.errors.topic", jobs)
                  .timestamp(timestamp)));
    }
    return Hang.await(kafka.read(topic, Position.earliest(), Position.latest()).collect().asList());
  }

  private Uni<LetterReport> sending(List<KafkaRecord<byte[], byte[]>> letters, Repeat repeat) {
    return new DeadLetters(kafka, dead, repeat, Hang.LIMIT).send(letters, Map.of());
  }

  private String send(List<KafkaRecord<byte[], byte[]>> letters, Repeat repeat) {
    return outcomes(Hang.await(sending(letters, repeat)));
  }

  static String outcomes(LetterReport report) {
    return report.groups().stream()
        .map(group -> group.records() + " " + group.result().outcome().word())
        .collect(Collectors.joining(", "));
  }

  private static List<String> valuesIn(String topic) {
    return valuesIn(NODE.address(), topic);
  }

  static List<String> valuesIn(String bootstrap, String topic) {
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "fetch.max.wait.ms", 1);
    var partition = new org.apache.kafka.common.TopicPartition(topic, 0);
    List<String> values = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        consumer.poll(Hang.LIMIT).forEach(record -> values.add(record.value()));
      }
    }
    return values;
  }

  private <T> T onLoop(Supplier<Future<T>> step) {
    return Hang.await(client.cluster().loop().uni(step));
  }

  /** A sender that stops after its claim. Returns its next step. */
  private Runnable claim(List<KafkaRecord<byte[], byte[]>> records, Duration ago) {
    List<Letter> letters = records.stream().map(Letter::of).toList();
    var journal = new Journal(client, onLoop(() -> client.cluster().refreshNow(dead)));
    var batch =
        LetterBatch.of(
            new TopicPartition(jobs, 0),
            onLoop(client::newProducerId),
            Clock.SYSTEM.timestampMs() - ago.toMillis(),
            letters);
    assertEquals(
        true, onLoop(() -> journal.read(letters).compose(read -> journal.claim(List.of(batch)))));
    return () ->
        assertEquals(Outcome.SENT, onLoop(new BatchWrite(client, batch, records)::run).outcome());
  }

  @Test
  void letterGoesBackOnceUnlessAllAreRepeated() {
    var letters = write("a", "b", "c");
    assertEquals("1 sent", send(letters.subList(1, 2), Repeat.NONE));
    assertEquals("2 sent, 1 skipped", send(letters, Repeat.NONE));
    assertEquals("3 skipped", send(letters, Repeat.UNKNOWN));
    assertEquals("1 sent", send(letters.subList(0, 1), Repeat.ALL));
    assertEquals(List.of("b", "a", "c", "a"), valuesIn(jobs));
  }

  @Test
  void senderThatDiedAfterItsWriteMakesNoDuplicate() {
    var letters = write("a", "b", "c");
    claim(letters.subList(0, 2), Duration.ZERO).run();
    assertEquals("3 sent", send(letters, Repeat.UNKNOWN));
    assertEquals(List.of("a", "b", "c"), valuesIn(jobs));
  }

  @Test
  void batchOfAFrozenSenderIsSentWholeAndOnce() {
    var letters = write("a", "b", "c");
    Runnable wakeUp = claim(List.of(letters.get(0), letters.get(2)), Duration.ZERO);
    var result = Hang.await(sending(letters.subList(2, 3), Repeat.NONE)).groups().get(0).result();
    assertEquals(
        "This completes an interrupted batch: all its 2 letters go back, chosen or not.",
        result.why());
    assertEquals(List.of("a", "c"), valuesIn(jobs));
    wakeUp.run();
    assertEquals("2 skipped, 1 sent", send(letters, Repeat.NONE));
    assertEquals(List.of("a", "c", "b"), valuesIn(jobs));
  }

  @Test
  void sendersWithOverlappingChoicesMakeNoDuplicate() {
    var letters = write("a", "b", "c", "d", "e", "f");
    var senders =
        IntStream.range(0, 4)
            .mapToObj(first -> sending(letters.subList(first, first + 3), Repeat.NONE))
            .toList();
    Hang.await(Uni.join().all(senders).andFailFast());
    assertEquals(List.of("a", "b", "c", "d", "e", "f"), valuesIn(jobs).stream().sorted().toList());
  }

  @Test
  void batchThatTheLeaderMayHaveForgottenIsSentOnlyOnRequest() {
    var letters = write("a", "b");
    var _ = claim(letters.subList(0, 1), Duration.ofHours(13));
    assertEquals("1 skipped, 1 sent", send(letters, Repeat.NONE));
    assertEquals("1 sent, 1 skipped", send(letters, Repeat.UNKNOWN));
    assertEquals(List.of("b", "a"), valuesIn(jobs));
  }

  @Test
  void refusedLetterHoldsUpNoOtherLetterAndIsOfferedAgain() {
    var letters = write("a", "b".repeat(2_000), "c");
    assertEquals("2 sent, 1 failed", send(letters, Repeat.NONE));
    assertEquals("2 skipped, 1 failed", send(letters, Repeat.NONE));
    assertEquals(List.of("a", "c"), valuesIn(jobs));
  }

  @Test
  void refusalOfOneSenderDoesNotFreeTheBatchOfAnother() {
    var letters = write("a", "b".repeat(2_000));
    var _ = claim(letters, Duration.ZERO);
    assertEquals("2 unknown", send(letters, Repeat.NONE));
    assertEquals("2 unknown", send(letters, Repeat.NONE));
    assertEquals(List.of(), valuesIn(jobs));
  }

  @Test
  void commandSendsOnlyTheChosenLetters() {
    write("a", "b", "c", "d", "e");
    for (String options :
        List.of(
            "--dry-run",
            "--yes --destination " + dead,
            "--yes --json --from 1 --to 4 --partition 0 --filter offset!=2")) {
      var calls = new CommandLineCalls();
      String line =
          "records send-back %s %s --timeout 120 -b %s".formatted(dead, options, NODE.address());
      assertEquals(0, calls.run(List.of(line.split(" ", -1))), calls.err::toString);
    }
    assertEquals(List.of("b", "d"), valuesIn(jobs));
  }

  @Test
  void commandOverlooksNoLetterBehindAnOpenTransaction() throws Exception {
    var producer = NODE.producer(Map.of("transactional.id", jobs));
    producer.initTransactions();
    producer.beginTransaction();
    var aborted = new ProducerRecord<String, String>(dead, "aborted");
    aborted.headers().add("__dlq.errors.topic", jobs.getBytes(StandardCharsets.UTF_8));
    producer.send(aborted).get();
    write("behind");
    String line = "records send-back %s --yes -b %s --timeout ".formatted(dead, NODE.address());

    assertEquals(1, new CommandLineCalls().run(List.of((line + 2).split(" "))));
    producer.abortTransaction();
    assertEquals(0, new CommandLineCalls().run(List.of((line + 120).split(" "))));

    assertEquals(List.of("behind"), valuesIn(jobs));
  }

  @Test
  void journalForgetsDeletedLettersAndDeletedTopics() {
    assertEquals("1 sent", send(write("a"), Repeat.NONE));
    Hang.await(kafka.admin().planDeleteTopic(dead).chain(plan -> plan.apply()));
    createTopics();
    assertEquals("1 sent", send(write("b"), Repeat.NONE));
    Hang.await(
        kafka.admin().planDeleteRecords(dead, Position.latest()).chain(plan -> plan.apply()));
    assertEquals("1 sent", send(write("c"), Repeat.NONE));
    assertEquals("1 skipped, 1 sent", send(write("d"), Repeat.NONE));
    assertEquals(
        4,
        Collections.frequency(valuesIn(Journal.PREFIX + dead), null),
        "claim and result of a and b");
  }

  /** A topic's first ACL denies all other operations. */
  private static void allow(AclOperation operation, String topic) throws Exception {
    var acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
    NODE.admin().createAcls(List.of(acl)).all().get();
  }

  @Test
  void deniedLettersGoBackOnceWhenTheWriteIsAllowed() throws Exception {
    var letters = write("a", "b", "c");
    allow(AclOperation.READ, dead);
    claim(letters.subList(0, 1), Duration.ZERO).run();
    allow(AclOperation.READ, jobs);
    assertEquals("2 failed", send(letters.subList(1, 3), Repeat.NONE));
    assertEquals("1 unknown, 2 failed", send(letters, Repeat.NONE));
    assertEquals(List.of("a"), valuesIn(jobs));
    allow(AclOperation.WRITE, jobs);
    assertEquals("2 sent", send(letters.subList(0, 2), Repeat.NONE));
    assertEquals(List.of("a", "b"), valuesIn(jobs));
  }

  @Test
  void journalIsAsDurableAsItsLetters() {
    Hang.await(
        kafka
            .admin()
            .ensureSettings(ConfigResource.topic(dead), Map.of("min.insync.replicas", "2")));
    assertEquals("1 sent", send(write("a"), Repeat.NONE));
    var settings = Hang.await(kafka.admin().settings(ConfigResource.topic(Journal.PREFIX + dead)));
    assertEquals("2", settings.get("min.insync.replicas").value().orElseThrow());
    assertEquals("false", settings.get("unclean.leader.election.enable").value().orElseThrow());
  }

  @Test
  void journalWhoseEntriesWouldExpireIsRefused() {
    Hang.await(kafka.admin().ensureTopic(Journal.PREFIX + dead, 1));
    var letters = write("a");
    var refused = assertThrows(GofkaException.Refused.class, () -> send(letters, Repeat.NONE));
    assertTrue(refused.getMessage().contains("cleanup.policy=compact"), refused::getMessage);
    assertEquals(List.of(), valuesIn(jobs));
  }

  @Test
  void frozenSenderOfADeletedTopicKeepsTheEntriesOfTheNewTopic() {
    var stale = new Journal(client, onLoop(() -> client.cluster().refreshNow(dead)));
    Hang.await(kafka.admin().planDeleteTopic(dead).chain(plan -> plan.apply()));
    createTopics();
    assertEquals("1 sent", send(write("a"), Repeat.NONE));
    onLoop(() -> stale.read(List.of()).compose(read -> stale.finish(List.of(), List.of())));
    assertEquals(0, Collections.frequency(valuesIn(Journal.PREFIX + dead), null), "tombstones");
  }
}
