package io.gofka.tools.letters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brokers are killed while letters go back. Kafka's consumer judges what arrives. */
@InLongRuns
class DeadLettersFaultsTest {
  private static final String JOURNAL = Journal.PREFIX + "dead";
  private static final String CLAIM = "\"claimed\":[{";
  private static final String RESULT = "\"written\":[{";
  private static final List<String> ALL = List.of("first", "second", "third");

  private final GofkaCluster cluster = GofkaCluster.builder().nodes(3).topics("dead").start();
  private final Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
  private final LostAnswerProxy proxy = new LostAnswerProxy(cluster.bootstrap());
  private final Gofka kafka = Gofka.connect(proxy.bootstrap());
  private List<KafkaRecord<byte[], byte[]>> letters;

  @BeforeEach
  void writeLetters() throws Exception {
    create("jobs", "delete", 1, 3);
    ALL.forEach(value -> cluster.send("dead", null, value, Map.of("__dlq.errors.topic", "jobs")));
    letters =
        Hang.await(
            kafka
                .read(LetterClient.bytes("dead"), Position.earliest(), Position.latest())
                .collect()
                .asList());
  }

  @AfterEach
  void close() {
    kafka.close();
    admin.close();
    proxy.close();
    cluster.close();
  }

  private void create(String name, String policy, Integer... replicas) throws Exception {
    var topic =
        new NewTopic(name, Map.of(0, Arrays.asList(replicas)))
            .configs(Map.of("cleanup.policy", policy));
    admin.createTopics(List.of(topic)).all().get();
    Hang.await(kafka.admin().ensureTopic(name, 1)); // Waits for all brokers.
  }

  private Uni<String> sending(int from, int to, Duration limit) {
    return new DeadLetters(kafka, "dead", Repeat.NONE, limit)
        .send(letters.subList(from, to), Map.of())
        .map(DeadLettersTest::outcomes);
  }

  private String send(int from, int to) {
    return Hang.await(sending(from, to, Hang.LIMIT));
  }

  private List<String> valuesIn(String topic) {
    return DeadLettersTest.valuesIn(cluster.bootstrap(), topic);
  }

  /** Node 1 leads the destination, and node 2 leads the journal. */
  @ParameterizedTest
  @CsvSource({CLAIM + ",2", CLAIM + ",1", "second,1", "second,2", RESULT + ",2"})
  void leaderDiesBetweenAWriteAndItsAnswer(String write, int leader) throws Exception {
    create(JOURNAL, "compact", 2, 3);
    assertEquals("1 sent", send(0, 1));
    var withheld = proxy.withholdAnswerTo(write);
    var outcomes = Gofka.toFuture(sending(0, 3, Hang.LIMIT));
    Runnable deliver = Hang.await(withheld);
    assertEquals(write.equals(CLAIM) ? List.of("first") : ALL, valuesIn("jobs"));

    cluster.kill(leader);
    int answeringNode = write.equals("second") ? 1 : 2;
    if (answeringNode != leader) {
      deliver.run();
    }

    assertEquals("1 skipped, 2 sent", Hang.await(outcomes));
    assertEquals("3 skipped", send(0, 3));
    assertEquals(ALL, valuesIn("jobs"));
  }

  @Test
  void nothingIsSentWhileTheJournalIsOffline() throws Exception {
    create(JOURNAL, "compact", 2);
    assertEquals("1 sent", send(0, 1));
    cluster.kill(2);
    Await.until(
        "the journal has no leader",
        () ->
            admin
                    .describeTopics(List.of(JOURNAL))
                    .allTopicNames()
                    .get()
                    .get(JOURNAL)
                    .partitions()
                    .get(0)
                    .leader()
                == null);

    var sender = new DeadLetters(kafka, "dead", Repeat.NONE, Duration.ofSeconds(1));
    var failure =
        assertThrows(
            GofkaException.Unavailable.class,
            () -> Hang.await(sender.sendEvenUnrecorded(letters, Map.of())));
    assertTrue(failure.getMessage().contains(JOURNAL), failure::getMessage);
    assertEquals(List.of("first"), valuesIn("jobs"));

    cluster.restart(2);
    assertEquals("1 skipped, 2 sent", send(0, 3));
    assertEquals(ALL, valuesIn("jobs"));
  }

  @Test
  void journalGetsAllReplicasWhileABrokerIsDown() throws Exception {
    cluster.kill(2);
    Await.until("node 2 is fenced", () -> admin.describeCluster().nodes().get().size() == 2);
    assertEquals("3 sent", send(0, 3));
    var journal = admin.describeTopics(List.of(JOURNAL)).allTopicNames().get().get(JOURNAL);
    assertEquals(3, journal.partitions().get(0).replicas().size());
  }

  @Test
  void compactionKeepsTheEntriesAboutRemainingLetters() {
    for (String topic : List.of("dead", "jobs")) {
      Hang.await(
          kafka.admin().ensureSettings(ConfigResource.topic(topic), Map.of("retention.ms", "-1")));
    }
    assertEquals("1 sent", send(0, 1));
    Hang.await(
        kafka.admin().planDeleteRecords("dead", Position.offset(1)).chain(plan -> plan.apply()));
    assertEquals("1 sent", send(1, 2));
    cluster.advance(Duration.ofDays(8));
    assertEquals("1 sent", send(2, 3)); // Begins a segment, so the earlier segment is compacted.
    cluster.advance(Duration.ofHours(1));
    assertEquals(2, cluster.records(JOURNAL).get(0).offset(), "first offset after compaction");
    assertEquals("2 skipped", send(1, 3));
    assertEquals(ALL, valuesIn("jobs"));
  }
}
