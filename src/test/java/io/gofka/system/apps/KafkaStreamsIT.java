package io.gofka.system.apps;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.StreamsRecords.FEW_STEPS;
import static io.gofka.system.StreamsRecords.PARTITIONS;
import static io.gofka.system.StreamsRecords.RARE_STEP;
import static io.gofka.system.StreamsRecords.RARE_WORD;
import static io.gofka.system.StreamsRecords.createTopics;
import static io.gofka.system.StreamsRecords.expectedCounts;
import static io.gofka.system.StreamsRecords.expectedPaidOrders;
import static io.gofka.system.StreamsRecords.recordsOf;
import static io.gofka.system.StreamsRecords.send;
import static io.gofka.system.clients.StreamsApplication.COUNTS;
import static io.gofka.system.clients.StreamsApplication.PAID_ORDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.OpenTransactions;
import io.gofka.system.SteadyInput;
import io.gofka.system.TopicReader;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.TestFolders;
import io.gofka.system.transaction.TransactionFailoverIT;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Kafka Streams with {@code exactly_once_v2}: a word count and a join. */
class KafkaStreamsIT {
  private static final String APPLICATION_ID = "shop";

  private final FrameworkProcess application =
      new FrameworkProcess("streams", StreamsApplication.class.getName());

  @AfterEach
  void killApplication() {
    application.close();
  }

  @Test
  void wordsAreCountedAndOrdersJoined() throws Exception {
    var settings =
        BrokerSettings.named("streams-broker").with("transaction.state.log.num.partitions", "2");
    try (Broker broker = Broker.create(settings)) {
      broker.start();
      String bootstrap = broker.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        createTopics(admin, 1);
        Map<String, String> patient = settings(bootstrap);
        patient.put(
            "producer.transaction.timeout.ms", "600000"); // A timeout is logged as an error.
        application.launch(patient);
        send(bootstrap, 0, FEW_STEPS);

        assertResults(bootstrap, admin, FEW_STEPS);
        assertEquals(List.of(), application.errors());
      }
    }
  }

  @Test
  @InLongRuns
  void resultsAreTheSameWhenTheApplicationAndABrokerAreKilled() throws Exception {
    try (var cluster = Cluster.combined(3, TransactionFailoverIT.NODE, Broker::create)) {
      cluster.start();
      String bootstrap = cluster.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        createTopics(admin, 3);
        killApplicationInATransaction(bootstrap);

        application.launch(settings(bootstrap));
        int first = RARE_STEP + 1;
        int steps;
        try (var input = new SteadyInput(bootstrap, step -> recordsOf(first + step));
            var paid = TopicReader.committed(bootstrap, PAID_ORDERS, PARTITIONS)) {
          awaitRecords(paid, first + input.steps() + FEW_STEPS);
          Broker coordinator = cluster.node(coordinatorOfRunningApplication(admin));
          coordinator.kill();
          awaitRecords(paid, first + input.steps() + FEW_STEPS);
          coordinator.start();
          steps = first + input.finish();
        }

        assertResults(bootstrap, admin, steps);
      }
    }
  }

  /** Leaves committed results, and behind them results of a transaction that is still open. */
  private void killApplicationInATransaction(String bootstrap) throws Exception {
    Map<String, String> settings = settings(bootstrap);
    settings.put(StreamsApplication.HANG_AFTER, RARE_WORD);
    application.launch(settings);
    try (var committed = TopicReader.committed(bootstrap, COUNTS, PARTITIONS);
        var written = TopicReader.uncommitted(bootstrap, COUNTS, PARTITIONS)) {
      send(bootstrap, 0, FEW_STEPS);
      awaitRecords(committed, FEW_STEPS);
      send(bootstrap, FEW_STEPS, RARE_STEP + 1);
      application.await(
          "the rare word is counted",
          () -> written.poll().stream().anyMatch(count -> count.key().equals(RARE_WORD)));
    }
    application.kill();
  }

  /** Each start has a transactional id of its own; that of the killed one ended with an abort. */
  private static int coordinatorOfRunningApplication(Admin admin) throws Exception {
    String id =
        get(admin.listTransactions().all()).stream()
            .min(Comparator.comparing(listed -> listed.state() == TransactionState.COMPLETE_ABORT))
            .orElseThrow()
            .transactionalId();
    return get(admin.describeTransactions(List.of(id)).description(id)).coordinatorId();
  }

  private void assertResults(String bootstrap, Admin admin, int steps) {
    Map<String, List<String>> expectedCounts = expectedCounts(steps);
    try (var counts = TopicReader.committed(bootstrap, COUNTS, PARTITIONS);
        var paid = TopicReader.committed(bootstrap, PAID_ORDERS, PARTITIONS)) {
      awaitRecords(counts, expectedCounts.values().stream().mapToInt(List::size).sum());
      awaitRecords(paid, steps);
      awaitPurgeOfCountedWords(admin);
      application.stop();
      OpenTransactions.awaitNone(admin);

      assertEquals(expectedCounts, counts.valuesByKey());
      assertEquals(expectedPaidOrders(steps), paid.valuesByKey());
    }
  }

  private void awaitRecords(TopicReader reader, int count) {
    application.await(count + " results are committed", () -> reader.poll().size() >= count);
  }

  /** Streams deletes from its repartition topics what it has processed. */
  private void awaitPurgeOfCountedWords(Admin admin) {
    var words = new TopicPartition(APPLICATION_ID + "-" + StreamsApplication.WORDS, 0);
    var earliest = Map.of(words, OffsetSpec.earliest());
    application.await(
        "counted words are deleted",
        () -> get(admin.listOffsets(earliest).partitionResult(words)).offset() > 0);
  }

  private static Map<String, String> settings(String bootstrap) {
    var settings = new HashMap<String, String>();
    settings.put("bootstrap.servers", bootstrap);
    settings.put("application.id", APPLICATION_ID);
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("state.dir", TestFolders.create("streams-state").toString());
    settings.put(
        "dsl.store.suppliers.class",
        BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class.getName());
    settings.put("statestore.cache.max.bytes", "0"); // Every change of a count is a result.
    settings.put("repartition.purge.interval.ms", "200");
    // A new start takes the place of the killed one without waiting for the end of its session.
    settings.put("main.consumer.group.instance.id", "only");
    return settings;
  }
}
