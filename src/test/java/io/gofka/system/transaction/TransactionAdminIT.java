package io.gofka.system.transaction;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.OrphanedTransaction;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.KafkaTool;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Hanging transactions are found and ended, by our command line and by Kafka's tools. */
@InLongRuns
class TransactionAdminIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(OrphanedTransaction.brokerNamed("transaction-admin"));

  private static Admin admin;

  @BeforeAll
  static void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterAll
  static void close() {
    admin.close();
  }

  /** A producer with an open transaction of one record. */
  private static Producer<String, String> begin(String id, TopicPartition partition)
      throws Exception {
    var producer =
        KafkaClients.producer(
            FIXTURE.bootstrap(),
            Map.of("transactional.id", id, "transaction.timeout.ms", "600000"));
    producer.initTransactions();
    producer.beginTransaction();
    KafkaClients.send(producer, partition, List.of("open"));
    return producer;
  }

  private static void sendBehind(TopicPartition partition) throws Exception {
    KafkaClients.send(FIXTURE.bootstrap(), partition, List.of("behind"));
  }

  private static void assertAborted(TopicPartition partition) {
    try (var consumer =
        KafkaClients.consumer(FIXTURE.bootstrap(), Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      assertEquals(List.of("behind"), KafkaClients.valuesOf(KafkaClients.read(consumer, 1)));
    }
  }

  private static String gofka(int exitCode, String... words) {
    List<String> all = new ArrayList<>(List.of("transactions"));
    all.addAll(List.of(words));
    all.addAll(List.of("--bootstrap", FIXTURE.bootstrap(), "--timeout", "" + LIMIT.toSeconds()));
    CommandLineCalls call = new CommandLineCalls();
    assertEquals(exitCode, call.run(all), () -> call.out + "\n" + call.err);
    return (exitCode == 0 ? call.out : call.err).toString();
  }

  private static String tool(String words) {
    List<String> all = new ArrayList<>(List.of("--bootstrap-server", FIXTURE.bootstrap()));
    all.addAll(List.of(words.split(" ", -1)));
    var command =
        KafkaTool.command(FIXTURE.bootstrap(), "org.apache.kafka.tools.TransactionsCommand", all);
    try (var tool = ForkedProcess.start(command, Map.of(), null)) {
      var result = tool.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return result.out();
    }
  }

  private static void assertMatches(String regex, String text) {
    assertTrue(Pattern.compile(regex).matcher(text).find(), () -> regex + " not in:\n" + text);
  }

  @Test
  void transactionOfACoordinatorIsShownAndEndedByFencing() throws Exception {
    TopicPartition partition = KafkaClients.createTopic(admin, fresh("known"));
    String id = fresh("import");
    try (var producer = begin(id, partition)) {
      sendBehind(partition);
      assertMatches(id + " +\\d+ +(hanging, )?ongoing .* 1 +2\n", gofka(0));
      assertMatches("aborts it after 10 min", gofka(0, id));
      assertMatches("did you mean '" + id + "'", gofka(1, "end", id + "x", "--yes"));
      assertMatches("and fences its producer.\nDone.", gofka(0, "end", id, "--yes"));
      assertAborted(partition);
      assertThrows(KafkaException.class, producer::commitTransaction);
    }
  }

  @Test
  void orphanedTransactionIsShownWithWhatItBlocksAndEndedByAMarker() throws Exception {
    TopicPartition partition = KafkaClients.createTopic(admin, fresh("orphaned"));
    get(
        admin
            .alterConsumerGroupOffsets("billing", Map.of(partition, new OffsetAndMetadata(0)))
            .all());
    OrphanedTransaction.open(FIXTURE.bootstrap(), partition.topic(), 900_001);
    sendBehind(partition);
    // While the other test's coordinator loads, the state is unknown.
    Await.until("it is listed", () -> gofka(0, "--hanging").contains("hanging, orphaned"));
    assertMatches(
        partition.topic() + " +0 +0 +2 +billing\n",
        gofka(0, "describe", "--producer-id", "900001"));
    JsonObject json =
        new JsonObject(gofka(0, "describe", "--producer-id", "900001", "--json"))
            .getJsonArray("transactions")
            .getJsonObject(0);
    assertEquals("orphaned 2", json.getString("state") + " " + json.getLong("heldBack"));
    assertMatches("Done.", gofka(0, "end", "--producer-id", "900001", "--yes"));
    assertAborted(partition);
    assertMatches("has no open transaction", gofka(1, "end", "--producer-id", "900001", "--yes"));
  }

  @Test
  void kafkasAdminClientListsAndFences() throws Exception {
    TopicPartition partition = KafkaClients.createTopic(admin, fresh("fenced"));
    String id = fresh("fenced");
    try (var producer = begin(id, partition)) {
      sendBehind(partition);
      var wanted =
          new ListTransactionsOptions()
              .filterStates(List.of(TransactionState.ONGOING))
              .filterOnTransactionalIdPattern("fenced-.*");
      assertEquals(
          List.of(id),
          get(admin.listTransactions(wanted).all()).stream()
              .map(TransactionListing::transactionalId)
              .toList());
      wanted.filterOnDuration(Duration.ofHours(1).toMillis());
      assertEquals(List.of(), List.copyOf(get(admin.listTransactions(wanted).all())));
      get(admin.fenceProducers(List.of(id)).all());
      assertAborted(partition);
      assertThrows(KafkaException.class, producer::commitTransaction);
    }
  }

  @Test
  void kafkasToolListsDescribesAndTerminates() throws Exception {
    TopicPartition partition = KafkaClients.createTopic(admin, fresh("tool"));
    String id = fresh("tool");
    try (var producer = begin(id, partition)) {
      sendBehind(partition);
      assertMatches(id + "\\s+\\d+\\s+\\d+\\s+Ongoing", tool("list"));
      assertMatches("Ongoing\\s+600000.*" + partition, tool("describe --transactional-id " + id));
      tool("forceTerminateTransaction --transactionalId " + id);
      assertAborted(partition);
      assertThrows(KafkaException.class, producer::commitTransaction);
    }
  }

  @Test
  void kafkasToolFindsAndAbortsAHangingTransaction() throws Exception {
    TopicPartition partition = KafkaClients.createTopic(admin, fresh("hanging"));
    OrphanedTransaction.open(FIXTURE.bootstrap(), partition.topic(), 900_002);
    sendBehind(partition);
    String where = " --topic " + partition.topic() + " --partition 0";
    assertMatches("900002\\s+0\\s+-1\\s+0\\s+\\d{13}\\s+0", tool("describe-producers" + where));
    assertMatches(
        partition.topic() + "\\s+0\\s+900002\\s+0\\s+-1\\s+0",
        tool("find-hanging --max-transaction-timeout 0" + where));
    tool("abort --start-offset 0" + where);
    assertAborted(partition);
  }
}
