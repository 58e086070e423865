package io.gofka.system.disk;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.field;
import static io.gofka.system.disk.DamageCommands.reports;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Amount;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.disk.SteadyTransactions.Written;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.ReplicaLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three nodes run transactions and compaction, while a random bit of a segment flips every ten
 * seconds. Consumers that check no CRC replay the topics from a random node. Every two minutes a
 * node restarts, so that logs are opened and coordinators load in spite of damage.
 *
 * <p>Bits flip for two minutes, or for twenty with {@code -Dgofka.sim.minutes=450}.
 */
@InLongRuns
@Needs({Need.GOFKA_AS_BROKER, Need.LINUX})
class BitRotIT {
  private static final int NODES = 3;
  private static final int FLIPS = Amount.rounds(12, 12);
  private static final int FLIPS_PER_RESTART = 12;
  private static final Duration FLIP_INTERVAL = Duration.ofSeconds(10);
  private static final Duration TOMBSTONE_RETENTION = Duration.ofSeconds(20);

  private static final List<TopicPartition> ORDERS = TopicReader.partitionsOf("orders", 2);
  private static final List<TopicPartition> BALANCES = TopicReader.partitionsOf("balances", 2);
  private static final List<TopicPartition> WRITTEN = concat(ORDERS, BALANCES);
  private static final List<TopicPartition> ALL =
      concat(
          WRITTEN,
          List.of(
              new TopicPartition("__consumer_offsets", 0),
              new TopicPartition("__transaction_state", 0)));

  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("bit-rot", "256m")
          .with("min.insync.replicas", "2")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("log.roll.ms", "45000") // So the internal topics are compacted too.
          .with("log.cleaner.backoff.ms", "3000")
          .with("log.cleaner.min.cleanable.ratio", "0.1")
          .with("log.cleaner.delete.retention.ms", "" + TOMBSTONE_RETENTION.toMillis())
          .with(
              "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")
          .allowingInLog("compaction has failed .* it will be tried again.*LogCorruptException")
          .allowingInLog("a repair has failed, and is tried again")
          .allowingInLog("(balances|__\\w+)-\\d: .* so the log is copied again");

  private final Random random = new Random(Seeds.singleOrNewInLongRuns(1));
  private final Cluster cluster = Cluster.combined(NODES, SETTINGS, BitRotIT::inOwnRack);

  private static List<TopicPartition> concat(List<TopicPartition> a, List<TopicPartition> b) {
    return Stream.concat(a.stream(), b.stream()).toList();
  }

  private static Broker inOwnRack(BrokerSettings node) {
    return new GofkaProcess(node.with("broker.rack", "rack-" + node.place().orElseThrow().id()));
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS) // The budget sets the length; each wait has a limit.
  void committedRecordsAreReadOnceAndRightWhileBitsFlip() throws Exception {
    try (cluster) {
      cluster.start();
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        createTopics(admin);
        try (var load =
            new SteadyTransactions(cluster.bootstrap(), WRITTEN, new Random(random.nextLong()))) {
          flipAndReplay(load, admin);
          load.finish();
          awaitRepairs(admin);
          for (int node = 1; node <= NODES; node++) {
            assertReplay(load, node);
          }
          assertGroupOffset(load);
          assertCompactedAndRepaired(load);
        }
      }
      assertEquals(List.of(0, 0, 0), field(reports(cluster.node(1), "scrub"), "foundRanges"));
      cluster.stop();
      assertEquals(List.of(), ReplicaLogs.differences(cluster, "orders", ORDERS.size()));
    }
  }

  private static void createTopics(Admin admin) throws Exception {
    var orders = new NewTopic("orders", ORDERS.size(), (short) NODES);
    var balances =
        new NewTopic("balances", BALANCES.size(), (short) NODES)
            .configs(Map.of("internal.segment.bytes", "16384", "cleanup.policy", "compact"));
    get(admin.createTopics(List.of(orders, balances)).all());
  }

  /**
   * A flip that is due during a replay follows the replay. Unlike rot on a disk, a flip passes
   * through the page cache, where it could change a response that is verified and being sent.
   */
  private void flipAndReplay(SteadyTransactions load, Admin admin) {
    Await.until("a first commit", () -> load.committedGroupOffset() > 0);
    var rot = new BitRot(cluster, ALL, new Random(random.nextLong()));
    rot.flip();
    long startNanos = System.nanoTime();
    for (int flip = 1; flip <= FLIPS; flip++) {
      long dueNanos = startNanos + flip * FLIP_INTERVAL.toNanos();
      int node = 1 + random.nextInt(NODES);
      if (flip % FLIPS_PER_RESTART == FLIPS_PER_RESTART / 2) {
        cluster.node(node).stop();
        cluster.start();
        awaitFullIsr(admin);
      }
      if (System.nanoTime() < dueNanos || flip == FLIPS) {
        assertReplay(load, node);
      }
      Await.until("the next flip is due", () -> System.nanoTime() >= dueNanos);
      rot.flip();
    }
  }

  private void awaitRepairs(Admin admin) {
    Await.slowlyUntil(
        () -> "all is repaired: " + DamageCommands.run(cluster.node(1), "scrub --status").all(),
        LONG_LIMIT,
        () -> DamageCommands.run(cluster.node(1), "scrub").exitCode() == 0);
    awaitFullIsr(admin);
  }

  private static void awaitFullIsr(Admin admin) {
    List<String> topics = ALL.stream().map(TopicPartition::topic).distinct().toList();
    Await.slowlyUntil(
        () -> "all replicas are in sync",
        LONG_LIMIT,
        () ->
            get(admin.describeTopics(topics).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.isr().size() == NODES));
  }

  private void assertReplay(SteadyTransactions load, int node) {
    Instant start = Instant.now();
    for (TopicPartition partition : ORDERS) {
      Replay replay = replay(load, partition, node);
      assertIterableEquals(replay.passed(), replay.read(), "on node " + node);
    }
    for (TopicPartition partition : BALANCES) {
      Replay replay;
      do { // A slower consumer may miss tombstones and markers.
        replay = replay(load, partition, node);
      } while (replay.duration().compareTo(TOMBSTONE_RETENTION) >= 0);
      assertLastValues(replay, node);
    }
    System.out.println(start + " replayed node " + node + " until " + Instant.now());
  }

  /**
   * @param passed the committed records below the consumer's last position
   * @param later the other committed records
   */
  private record Replay(
      List<Written> read, List<Written> passed, List<Written> later, Duration duration) {}

  /** Reads at least as far as is committed now. Each record must be committed, and come once. */
  private Replay replay(SteadyTransactions load, TopicPartition partition, int node) {
    List<Written> before = load.committed(partition);
    long lastOffset = before.get(before.size() - 1).offset();
    List<Written> read = new ArrayList<>();
    long startNanos = System.nanoTime();
    long end;
    try (var consumer = KafkaClients.consumer(cluster.bootstrap(), readingFrom(node))) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      while ((end = consumer.position(partition)) <= lastOffset) {
        assertTrue(
            System.nanoTime() - startNanos < LONG_LIMIT.toNanos(),
            partition + " on node " + node + " is stuck at offset " + end);
        consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(Written.of(record)));
      }
    }
    List<Written> committed = load.committed(partition);
    Set<Written> unread = new HashSet<>(committed);
    for (Written record : read) {
      assertTrue(unread.remove(record), () -> "false or repeated on node " + node + ": " + record);
    }
    long endOffset = end;
    return new Replay(
        read,
        committed.stream().filter(record -> record.offset() < endOffset).toList(),
        committed.stream().filter(record -> record.offset() >= endOffset).toList(),
        Duration.ofNanos(System.nanoTime() - startNanos));
  }

  private static Map<String, String> readingFrom(int node) {
    return Map.of(
        "client.rack", "rack-" + node,
        "check.crcs", "false",
        "isolation.level", "read_committed",
        "auto.offset.reset", "none",
        "fetch.max.wait.ms", "50");
  }

  private static void assertLastValues(Replay replay, int node) {
    Map<String, Written> expected = lastByKey(replay.passed());
    // Compaction may have removed what a later record replaces.
    replay.later().forEach(record -> expected.remove(record.key()));
    Map<String, Written> actual = lastByKey(replay.read());
    expected.forEach(
        (key, last) -> {
          if (last.value() != null || actual.containsKey(key)) {
            assertEquals(last, actual.get(key), "on node " + node);
          }
        });
  }

  private static Map<String, Written> lastByKey(List<Written> records) {
    Map<String, Written> last = new HashMap<>();
    records.forEach(record -> last.put(record.key(), record));
    return last;
  }

  private void assertGroupOffset(SteadyTransactions load) {
    TopicPartition partition = WRITTEN.get(0);
    try (var consumer =
        KafkaClients.consumer(cluster.bootstrap(), Map.of("group.id", SteadyTransactions.GROUP))) {
      assertEquals(
          load.committedGroupOffset(),
          consumer.committed(Set.of(partition)).get(partition).offset());
    }
  }

  /** Otherwise the run has proved nothing. */
  private void assertCompactedAndRepaired(SteadyTransactions load) {
    Await.slowlyUntil(
        () -> "compaction has removed records",
        () -> {
          Replay replay = replay(load, BALANCES.get(0), 1);
          return replay.read().size() < replay.passed().size();
        });
    long repairs =
        cluster.nodes().stream()
            .flatMap(node -> node.log().lines())
            .filter(line -> line.contains(": repaired "))
            .count();
    System.out.println(load.committedGroupOffset() + " transactions, " + repairs + " repairs");
    assertTrue(repairs > 0);
  }
}
