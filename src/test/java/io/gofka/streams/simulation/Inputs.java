package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.simulation.World;
import io.gofka.streams.topology.Partitioning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The producers of the shop. All that they will write is drawn beforehand, so that the results are
 * known. Orders come in bursts, between which time follows the wall clock; some are late.
 */
final class Inputs {
  static final int CUSTOMERS = 6;

  private static final int ACCOUNTS = 7;
  private static final int COUNTRIES = 3;

  /** A few large orders fill the buffer of an input. */
  private static final String PADDING = " " + "x".repeat(200_000);

  /** No order is so old that the wall clock could make it late. */
  private static final long MAX_AGE_MS = Shop.IDLE_AFTER_MS - 2 * SimulatedProcess.MAX_SKEW_MS;

  record Placed(String account, int partition, Shop.Order order, long timestampMs) {}

  /**
   * @param value {@code null} deletes the key
   */
  record Row(String key, String value) {}

  final List<Placed> orders = new ArrayList<>();
  final List<Row> customers = new ArrayList<>();
  final List<Row> currencies = new ArrayList<>();
  final List<Row> refunds = new ArrayList<>();

  private final SimulatedCluster cluster;
  private final World world;
  private final Set<Long> timestamps = new HashSet<>();
  private final Map<Integer, Long> highestMs = new HashMap<>();
  private final double transactionalShare;
  private double largeShare;

  /** Creates the user's topics. */
  Inputs(SimulatedCluster cluster, int maxPartitions) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.transactionalShare = world.chance(0.5) ? 0 : 0.1;
    cluster.create(Shop.ORDERS.name(), maxPartitions, Map.of());
    Stream.concat(
            Stream.of(Shop.CUSTOMERS, Shop.CURRENCIES, Shop.NAMES, Shop.REFUNDS, Shop.SCANS),
            Shop.OUTPUTS.stream())
        .forEach(
            topic -> cluster.create(topic.name(), (int) world.between(1, maxPartitions), Map.of()));
    for (int i = 0; i < CUSTOMERS; i++) {
      EncodedRecord name = placed(Shop.NAMES.record("c" + i, nameOf("c" + i)), 0);
      cluster.logOf(name).append(name, null);
    }
  }

  /** So many of the orders that are planned from here on reach the limits of memory. */
  void planLarge(double share) {
    largeShare = share;
  }

  static String nameOf(String customer) {
    return "name of " + customer;
  }

  /** Orders of an hour ago, all written at once. Before any other. */
  void planHistory(long atMicros, int count) {
    long timestampMs = SimulatedCluster.timestampMs(0) - Duration.ofHours(1).toMillis();
    for (int i = 0; i < count; i++) {
      timestampMs += world.about(150);
      planOrder(atMicros, timestampMs);
    }
  }

  /**
   * @param pauseRate how likely it is that nothing comes for a while after a record
   */
  void plan(long fromMicros, long toMicros, double pauseRate) {
    for (long at = fromMicros; at < toMicros; at += world.about(100 * MILLIS)) {
      String country = "l" + world.between(1, COUNTRIES);
      switch ((int) world.between(0, 9)) {
        case 0, 1 -> planRow(at, Shop.CUSTOMERS, customers, customer(), orNull(country));
        case 2 -> planRow(at, Shop.CURRENCIES, currencies, country, orNull("m" + at));
        case 3 -> planRow(at, Shop.REFUNDS, refunds, customer(), "r" + at);
        default -> planOrder(at, SimulatedCluster.timestampMs(at));
      }
      at += world.chance(pauseRate) ? world.between(2 * SECONDS, 12 * SECONDS) : 0;
    }
  }

  /** The refunds get one more partition, with a key of its own. */
  void planGrowth(long atMicros) {
    refunds.add(new Row("new", "in a new partition"));
    EncodedRecord refund = placed(Shop.REFUNDS.record("new", "in a new partition"), atMicros);
    world.at(atMicros, () -> cluster.addPartition(refund.topic()).append(refund, null));
    world.at(atMicros + world.about(2 * SECONDS), cluster.group()::rebalance);
  }

  private String customer() {
    return "c" + world.between(0, CUSTOMERS - 1);
  }

  private String orNull(String value) {
    return world.chance(0.25) ? null : value;
  }

  private void planRow(
      long atMicros, Topic<String, String> topic, List<Row> rows, String key, String value) {
    rows.add(new Row(key, value));
    write(
        atMicros,
        placed(value == null ? topic.tombstone(key) : topic.record(key, value), atMicros));
  }

  private void planOrder(long atMicros, long aboutMs) {
    long timestampMs =
        (aboutMs - world.between(0, world.chance(0.15) ? MAX_AGE_MS : Shop.GRACE_MS)) & ~1;
    while (!timestamps.add(timestampMs)) {
      timestampMs += 2;
    }
    String account = "a" + world.between(1, ACCOUNTS);
    int partition = placed(Shop.ORDERS.tombstone(account), 0).partition();
    boolean isLate =
        timestampMs < highestMs.merge(partition, timestampMs, Math::max) - Shop.GRACE_MS;
    var order = new Shop.Order(orders.size() + 1, customer(), isLate, world.chance(largeShare));
    orders.add(new Placed(account, partition, order, timestampMs));
    NewRecord record =
        Topic.ofStrings(Shop.ORDERS.name())
            .record(account, order + (order.isLarge() ? PADDING : ""));
    write(atMicros, placed(record.timestamp(Instant.ofEpochMilli(timestampMs)), atMicros));
  }

  private EncodedRecord placed(NewRecord record, long atMicros) {
    long timestampMs = SimulatedCluster.timestampMs(atMicros);
    EncodedRecord encoded = RecordToSend.of(record).encode(timestampMs);
    int partitions = cluster.shapes(List.of(encoded.topic())).get(encoded.topic()).partitions();
    int partition = Partitioning.of(encoded, partitions).orElseThrow();
    return RecordToSend.of(record.partition(partition)).encode(timestampMs);
  }

  /** Some records come in a slow transaction, and after a first try that is aborted. */
  private void write(long atMicros, EncodedRecord record) {
    SimulatedLog log = cluster.logOf(record);
    if (!world.chance(transactionalShare)) {
      world.at(atMicros, () -> log.append(record, null));
      return;
    }
    for (var outcome : List.of(Transaction.State.ABORTED, Transaction.State.COMMITTED)) {
      Transaction transaction = new Transaction(cluster);
      world.at(atMicros, () -> transaction.append(log, record));
      world.at(atMicros + world.about(500 * MILLIS), () -> transaction.decide(outcome));
    }
  }
}
