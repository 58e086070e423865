package io.gofka.system.backup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A running program of librdkafka that books transfers between accounts. A transaction has the
 * debits, the credits in other partitions, and the offsets of the transfers.
 */
final class Transfers implements AutoCloseable {
  /** The program's group and its transactional id. */
  static final String NAME = "bank";

  static final String ENTRIES = "entries";

  private static final String TOPIC = "transfers";
  private static final String SCRIPT = "src/test/resources/librdkafka/transfer.py";
  private static final int PARTITIONS = 3;
  private static final int ACCOUNTS = 4 * PARTITIONS;
  private static final int MAX_AMOUNT = 97;

  private final Side cluster;
  private final ForkedProcess process;

  Transfers(Side cluster) {
    this.cluster = cluster;
    this.process =
        ForkedProcess.start(
            List.of(
                Need.PYTHON, SCRIPT, cluster.bootstrap(), NAME, TOPIC, ENTRIES, "" + PARTITIONS));
  }

  static void createTopics(Side cluster) throws Exception {
    cluster.createTopic(TOPIC, PARTITIONS, Map.of());
    cluster.createTopic(ENTRIES, PARTITIONS, Map.of());
  }

  /** A transfer in each partition. */
  static List<ProducerRecord<String, String>> ofStep(int step) {
    return transfers("transfer-", step);
  }

  /** A program that has booked these transfers has passed all earlier transfers. */
  static List<ProducerRecord<String, String>> last() {
    return transfers("last-transfer-", 0);
  }

  /** The key is a transfer's id. The value has the payer, the payee and the amount. */
  private static List<ProducerRecord<String, String>> transfers(String prefix, int step) {
    return IntStream.range(step * PARTITIONS, (step + 1) * PARTITIONS)
        .mapToObj(
            n ->
                new ProducerRecord<>(
                    TOPIC,
                    n % PARTITIONS,
                    prefix + n,
                    n % ACCOUNTS + " " + (n + 1) % ACCOUNTS + " " + (1 + n % MAX_AMOUNT)))
        .toList();
  }

  /** The debit and the credit, each with the transfer's id, the account and the amount. */
  private static List<String> entriesOf(String id, String transfer) {
    List<String> words = List.of(transfer.split(" "));
    return List.of(
        id + " " + words.get(0) + " -" + words.get(2),
        id + " " + words.get(1) + " +" + words.get(2));
  }

  /** Waits until the entries of these transfers are committed. */
  void awaitBooked(List<ProducerRecord<String, String>> transfers) {
    List<String> entries =
        transfers.stream().flatMap(it -> entriesOf(it.key(), it.value()).stream()).toList();
    try (var reader = TopicReader.committed(cluster.bootstrap(), ENTRIES, PARTITIONS)) {
      Await.until(
          () -> "librdkafka books " + entries + ":\n" + process.err(),
          () -> {
            assertTrue(process.isAlive(), process::err);
            return KafkaClients.valuesOf(reader.poll()).containsAll(entries);
          });
    }
  }

  /** Compares the entries, whose sums are the balances, with the cluster's transfers. */
  static void assertResults(Side cluster, Guarantee guarantee) {
    guarantee.assertResults(
        "debits and credits",
        cluster.read(TOPIC, "read_committed").stream()
            .flatMap(it -> entriesOf(it.key(), it.value()).stream())
            .toList(),
        cluster.read(ENTRIES, "read_committed").stream().map(Side.Seen::value).toList());
  }

  @Override
  public void close() {
    process.close();
  }
}
