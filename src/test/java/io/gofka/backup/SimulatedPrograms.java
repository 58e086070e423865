package io.gofka.backup;

import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Programs that use a {@link SimulatedCluster}, one action at a time. Markers arrive one by one.
 *
 * <ul>
 *   <li>A producer writes orders.
 *   <li>The application "shop" passes each order through a repartition topic, which it purges, and
 *       counts it in a changelog.
 *   <li>Two sources write numbered lines and keep their positions in a topic: the source "exact"
 *       with transactions, and the source "plain" without.
 *   <li>Two producers write transfers: a debit and a credit, to two partitions.
 *   <li>The share group "workers" works through the orders, and writes a receipt for each order.
 * </ul>
 */
final class SimulatedPrograms {
  static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  static final TopicPartition REPARTITION = new TopicPartition("shop-by-key-repartition", 0);
  static final TopicPartition CHANGELOG = new TopicPartition("shop-counts-changelog", 0);
  static final TopicPartition POSITIONS = new TopicPartition("where-we-are", 0);
  static final TopicPartition EXACT_LINES = new TopicPartition("lines", 0);
  static final TopicPartition PLAIN_LINES = new TopicPartition("lines", 1);
  static final TopicPartition DEBITS = new TopicPartition("accounts", 0);
  static final TopicPartition CREDITS = new TopicPartition("accounts", 1);
  static final TopicPartition RECEIPTS = new TopicPartition("receipts", 0);

  /** What a transaction writes, and what changes when it commits. */
  private record Work(List<Write> writes, Map<TopicPartition, Long> offsets, Runnable onCommit) {}

  private record Write(TopicPartition to, String key, long value) {}

  /** A transactional producer. */
  private final class Producer {
    private final long id;
    private final Supplier<Optional<Work>> next;
    private final Deque<Runnable> writes = new ArrayDeque<>();
    private final List<Runnable> markers = new ArrayList<>();

    /** Null unless a transaction is undecided. */
    private Work work;

    Producer(long id, Supplier<Optional<Work>> next) {
      this.id = id;
      this.next = next;
    }

    int coordinator() {
      return (int) (id % SimulatedCoordinators.COUNT);
    }

    void act() {
      if (!markers.isEmpty()) {
        markers.remove(random.nextInt(markers.size())).run();
      } else if (work == null) {
        work = next.get().orElse(null);
        for (Write write : work == null ? List.<Write>of() : work.writes) {
          writes.add(() -> cluster.log(write.to).produce(id, write.key, "" + write.value));
        }
      } else if (!writes.isEmpty()) {
        writes.remove().run();
      } else if (random.nextInt(20) == 0) {
        decide(EndTxnMarker.Type.ABORT);
      } else if (!cluster.coordinators.holds(coordinator())) {
        decide(EndTxnMarker.Type.COMMIT);
      }
    }

    private void decide(EndTxnMarker.Type outcome) {
      Work decided = work;
      work = null;
      decided.writes.forEach(
          write -> markers.add(() -> cluster.log(write.to).endTransaction(id, outcome)));
      if (outcome == EndTxnMarker.Type.COMMIT) {
        decided.onCommit.run();
        markers.add(
            () ->
                decided.offsets.forEach(
                    (at, offset) -> cluster.offsets.put(at, new GroupView.Offset(offset, ""))));
      }
    }
  }

  private final SimulatedCluster cluster;
  private final Random random;
  private final List<Producer> producers = new ArrayList<>();
  private final Deque<Runnable> plainSource = new ArrayDeque<>();
  private final Deque<Runnable> worker = new ArrayDeque<>();
  private long count;
  private long exactLines;
  private long plainLines;

  SimulatedPrograms(SimulatedCluster cluster, Random random) {
    this.cluster = cluster;
    this.random = random;
    cluster.topics.clear();
    cluster.group = "shop";
    cluster.compacted.addAll(List.of(CHANGELOG.topic(), POSITIONS.topic()));
    Stream.of(ORDERS, REPARTITION, CHANGELOG, POSITIONS, RECEIPTS)
        .forEach(it -> cluster.addPartition(it.topic()));
    Stream.of(EXACT_LINES, PLAIN_LINES, DEBITS, CREDITS)
        .forEach(it -> cluster.addPartition(it.topic()));
    cluster.startOffsets.put(ORDERS, new GroupView.Offset(0, ""));
    List<Supplier<Optional<Work>>> all =
        List.of(
            this::repartition,
            this::count,
            this::exactLine,
            SimulatedPrograms::transfer,
            SimulatedPrograms::transfer);
    all.forEach(next -> producers.add(new Producer(100L + producers.size(), next)));
    cluster.coordinators.finishMarkers = this::finishMarkers;
  }

  static String positionKey(String source) {
    return "[\"" + source + "\",{\"filename\":\"in\"}]";
  }

  private void finishMarkers(int coordinator) {
    for (Producer producer : producers) {
      while (producer.coordinator() == coordinator && !producer.markers.isEmpty()) {
        producer.act();
      }
    }
  }

  /** One action of one program. */
  void act() {
    int dice = random.nextInt(100);
    if (dice < 4) {
      cluster.log(ORDERS).produce("order", Optional.of("1"));
    } else if (dice < 14) {
      plainLine();
    } else if (dice < 24) {
      job();
    } else {
      producers.get(random.nextInt(producers.size())).act();
    }
  }

  /** As Streams does. */
  void purge() {
    cluster.log(REPARTITION).deleteBefore(committed(REPARTITION));
  }

  private long committed(TopicPartition input) {
    return cluster.offsets.getOrDefault(input, new GroupView.Offset(0, "")).offset();
  }

  private Optional<Work> repartition() {
    long offset = committed(ORDERS);
    return Optional.of(
            new Work(List.of(new Write(REPARTITION, "k", 1)), Map.of(ORDERS, offset + 1), () -> {}))
        .filter(any -> offset < cluster.log(ORDERS).logEndOffset());
  }

  private Optional<Work> count() {
    SimulatedSource input = cluster.log(REPARTITION);
    return CommittedRecord.in(input.batches()).stream()
        .filter(
            it -> it.offset() >= committed(REPARTITION) && it.offset() < input.lastStableOffset())
        .findFirst()
        .map(
            it ->
                new Work(
                    List.of(new Write(CHANGELOG, "k", count + 1)),
                    Map.of(REPARTITION, it.offset() + 1),
                    () -> count++));
  }

  private Optional<Work> exactLine() {
    return Optional.of(
        new Work(
            List.of(
                new Write(EXACT_LINES, "", exactLines),
                new Write(POSITIONS, positionKey("exact"), exactLines + 1)),
            Map.of(),
            () -> exactLines++));
  }

  private static Optional<Work> transfer() {
    return Optional.of(
        new Work(
            List.of(new Write(DEBITS, "a", 1), new Write(CREDITS, "b", 1)), Map.of(), () -> {}));
  }

  private void plainLine() {
    if (plainSource.isEmpty()) {
      plainSource.add(() -> cluster.log(PLAIN_LINES).produce("", Optional.of("" + plainLines++)));
      plainSource.add(
          () -> cluster.log(POSITIONS).produce(positionKey("plain"), Optional.of("" + plainLines)));
    }
    plainSource.remove().run();
  }

  private void job() {
    long start = cluster.startOffsets.get(ORDERS).offset();
    if (worker.isEmpty() && start < cluster.log(ORDERS).logEndOffset()) {
      worker.add(() -> cluster.log(RECEIPTS).produce("", Optional.of("" + start)));
      worker.add(() -> cluster.startOffsets.put(ORDERS, new GroupView.Offset(start + 1, "")));
    }
    Optional.ofNullable(worker.poll()).ifPresent(Runnable::run);
  }
}
