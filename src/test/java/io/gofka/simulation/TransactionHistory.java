package io.gofka.simulation;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.SimulatedCoordinator;
import io.gofka.coordinator.transaction.SimulatedTransactionLog;
import io.gofka.coordinator.transaction.SimulatedTransactionLog.Stored;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Follows the committed batches of all partitions, including those of the two coordinators, and
 * checks each against the coordinator's state and against what the producers did.
 */
final class TransactionHistory {
  /** A monotonic clock may run this much faster than the true time. */
  private static final double MAX_CLOCK_RATE = 1.02;

  private record Writer(TopicPartition partition, long producerId) {}

  private record Place(TopicPartition partition, long baseOffset) {}

  /**
   * A batch without a marker yet.
   *
   * @param inputs of its records; none if it has an offset
   */
  private record Unmarked(long baseOffset, ClientTransaction transaction, List<Long> inputs) {}

  private final World world;
  private final List<ClientTransaction> transactions = new ArrayList<>();
  private final Map<ProducerIdAndEpoch, ClientTransaction> ofVersion2 = new HashMap<>();
  private final Set<ClientTransaction> withOwnEpoch = new HashSet<>();
  private final Map<String, Stored> stored = new TreeMap<>();
  private final Map<ProducerIdAndEpoch, String> everStored = new HashMap<>();
  private final Map<ProducerIdAndEpoch, TransactionalProducer> holders = new HashMap<>();
  private final Map<Writer, List<Unmarked>> open = new LinkedHashMap<>();
  private final Map<Place, EndTxnMarker.Type> outcomes = new HashMap<>();
  private final Map<String, List<Long>> committedInputs = new HashMap<>();
  private final Map<Tally, Long> tallies = new TreeMap<>();
  private final SplitCommits splits;

  /** What is counted, to show that a run has covered it. */
  enum Tally {
    COMMITTED,
    ABORTED,
    TIMED_OUT,
    FENCED,
    NEW_PRODUCER_ID,
    EXPIRED_ID
  }

  TransactionHistory(World world) {
    this.world = world;
    this.splits = new SplitCommits(world);
  }

  SplitCommits splits() {
    return splits;
  }

  Map<Tally, Long> tallies() {
    return tallies;
  }

  private void count(Tally tally) {
    tallies.merge(tally, 1L, Long::sum);
  }

  // ---- producers

  ClientTransaction begin(
      TransactionalJob job, ProducerIdAndEpoch producer, boolean version2, long from, long count) {
    ClientTransaction transaction =
        new ClientTransaction(
            transactions.size(), job, producer, from, from + count, world.nowMicros());
    transactions.add(transaction);
    if (version2) {
      ofVersion2.put(producer, transaction);
      withOwnEpoch.add(transaction);
    }
    if (world.tracing()) {
      world.trace("begins: " + transaction);
    }
    return transaction;
  }

  List<ClientTransaction> all() {
    return transactions;
  }

  boolean hasOwnEpoch(ClientTransaction transaction) {
    return withOwnEpoch.contains(transaction);
  }

  /** The transaction that has written a batch of records or offsets. */
  ClientTransaction of(TopicPartition partition, RecordBatch batch) {
    return read(partition, batch).transaction;
  }

  Optional<Stored> stored(String id) {
    return Optional.ofNullable(stored.get(id));
  }

  boolean isCurrent(String id, ProducerIdAndEpoch producer) {
    return stored(id).filter(state -> state.successor().equals(producer)).isPresent();
  }

  /** Holds even if logs lose their ends. */
  void onGiven(TransactionalProducer instance, ProducerIdAndEpoch producer, String request) {
    if (holders.computeIfAbsent(producer, _ -> instance) != instance) {
      throw new Violation(
          "an epoch belongs to one instance",
          "%s gives %s to a second instance".formatted(request, producer));
    }
  }

  /** A producer has been given this identity. */
  void requireStored(String id, ProducerIdAndEpoch producer) {
    if (!id.equals(everStored.get(producer))) {
      throw new Violation(
          "an epoch is committed before it is used",
          "%s gets %s; stored is %s".formatted(id, producer, stored(id)));
    }
  }

  // ---- logs

  void onCommitted(TopicPartition partition, RecordBatch batch) {
    if (partition.topic().equals(TopicImage.TRANSACTION_STATE)) {
      SimulatedTransactionLog.read(batch, this::onStored);
    } else if (batch.isControl()) {
      onMarker(partition, batch);
    } else if (batch.isTransactional()) {
      onRecords(partition, batch);
    }
  }

  private void onStored(String id, Optional<Stored> next) {
    if (world.tracing()) {
      world.trace("committed: " + id + " is " + next);
    }
    Stored before = stored.get(id);
    if (before != null && before.state().isEnding()) {
      boolean completes =
          next.filter(after -> !after.state().isOpen() && after.outcome().equals(before.outcome()))
              .isPresent();
      if (!completes) {
        throw new Violation("a decision is final", "%s: %s, then %s".formatted(id, before, next));
      }
    }
    if (before != null && next.filter(after -> after.state().isOpen()).isEmpty()) {
      requireMarked(id, before);
    }
    if (next.isEmpty()) {
      stored.remove(id);
      count(Tally.EXPIRED_ID);
      return;
    }
    Stored after = next.get();
    stored.put(id, after);
    everStored.put(after.successor(), id);
    if (before != null && before.producer().producerId() != after.producer().producerId()) {
      count(Tally.NEW_PRODUCER_ID);
    }
    if (after.state() == TransactionState.PREPARE_COMMIT) {
      count(Tally.COMMITTED);
    } else if (after.state() == TransactionState.PREPARE_ABORT) {
      onAborted(before, after);
    }
  }

  private void requireMarked(String id, Stored ended) {
    open.forEach(
        (writer, batches) -> {
          if (writer.producerId == ended.producer().producerId()) {
            throw new Violation(
                "a transaction is complete only with all its markers",
                "%s has ended %s, but %s has %s".formatted(id, ended, writer, batches));
          }
        });
  }

  private void onAborted(Stored ongoing, Stored aborted) {
    ClientTransaction transaction = aborted.previous().map(ofVersion2::get).orElse(null);
    if (transaction != null
        && !transaction.requested().equals(Optional.of(EndTxnMarker.Type.ABORT))) {
      count(Tally.TIMED_OUT);
      long ageMs = (world.nowMicros() - transaction.beganMicros()) / World.MILLIS;
      if (ageMs * MAX_CLOCK_RATE < transaction.job().timeoutMs()) {
        throw new Violation("no transaction times out early", transaction + " after " + ageMs);
      }
    } else {
      boolean fenced =
          aborted.previous().isEmpty() && !aborted.producer().equals(ongoing.producer());
      count(fenced ? Tally.FENCED : Tally.ABORTED);
    }
  }

  private void onRecords(TopicPartition partition, RecordBatch batch) {
    Unmarked records = read(partition, batch);
    ClientTransaction transaction = records.transaction;
    // Markers may have the next epoch, and records that stand before them may be committed late.
    boolean known =
        stored(transaction.job().id())
            .filter(state -> state.partitions().contains(partition))
            .filter(state -> state.producer().producerId() == batch.producerId())
            .filter(
                state ->
                    state.producer().epoch() == batch.producerEpoch()
                        || (state.state().isEnding()
                            && state.producer().epoch() == batch.producerEpoch() + 1))
            .isPresent();
    if (!known) {
      throw new Violation(
          "records belong to a transaction that the coordinator knows",
          "%s at %d of %s; stored is %s"
              .formatted(
                  transaction, batch.baseOffset(), partition, stored(transaction.job().id())));
    }
    open.computeIfAbsent(new Writer(partition, batch.producerId()), any -> new ArrayList<>())
        .add(records);
  }

  private Unmarked read(TopicPartition partition, RecordBatch batch) {
    String number = "";
    List<Long> inputs = new ArrayList<>();
    if (partition.topic().equals(TopicImage.CONSUMER_OFFSETS)) {
      number = SimulatedCoordinator.offsets(batch).get(0).metadata();
    } else {
      try (RecordReader records = new RecordReader(batch)) {
        while (records.next()) {
          String value = records.record().value().orElseThrow().toString(StandardCharsets.UTF_8);
          number = value.substring(0, value.indexOf(' '));
          inputs.add(Long.parseLong(value.substring(number.length() + 1)));
        }
      }
    }
    return new Unmarked(batch.baseOffset(), transactions.get(Integer.parseInt(number)), inputs);
  }

  private void onMarker(TopicPartition partition, RecordBatch batch) {
    EndTxnMarker.Type type = EndTxnMarker.in(batch).orElseThrow().type();
    List<Unmarked> ended = open.remove(new Writer(partition, batch.producerId()));
    if (ended == null) {
      return; // A repeated marker, or a partition without records.
    }
    ClientTransaction first = ended.get(0).transaction;
    TransactionalJob job = first.job();
    boolean decided =
        stored(job.id())
            .filter(state -> state.state().isEnding() && state.outcome().equals(Optional.of(type)))
            .isPresent();
    if (!decided) {
      throw new Violation(
          "a marker follows a committed decision",
          "%s at %d of %s ends %s; stored is %s"
              .formatted(type, batch.baseOffset(), partition, first, stored(job.id())));
    }
    for (Unmarked records : ended) {
      if (records.transaction != first && !job.allowsLateEnds()) {
        throw new Violation(
            "a marker ends one transaction",
            "%s has %s and %s".formatted(partition, first, records.transaction));
      }
      records.transaction.onMarked(type, records.inputs.size());
      outcomes.put(new Place(partition, records.baseOffset), type);
      if (type == EndTxnMarker.Type.COMMIT) {
        committedInputs.computeIfAbsent(job.id(), any -> new ArrayList<>()).addAll(records.inputs);
      }
    }
    if (type == EndTxnMarker.Type.COMMIT) {
      if (open.keySet().stream().anyMatch(writer -> writer.producerId == batch.producerId())) {
        splits.onSplit(batch.producerId(), first);
      } else {
        splits.onWhole(batch.producerId());
      }
    }
  }

  // ---- consumers

  /** The last stable offset of a partition must not be higher. */
  long firstOpenOffset(TopicPartition partition) {
    return open.entrySet().stream()
        .filter(entry -> entry.getKey().partition.equals(partition))
        .mapToLong(entry -> entry.getValue().get(0).baseOffset)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Of the batch at this offset; empty while its transaction is open. */
  Optional<EndTxnMarker.Type> outcome(TopicPartition partition, long baseOffset) {
    return Optional.ofNullable(outcomes.get(new Place(partition, baseOffset)));
  }

  // ---- at the end

  /** A transaction that is open at its coordinator or in a partition. */
  Optional<String> anyOpen() {
    return stored.entrySet().stream()
        .filter(entry -> entry.getValue().state().isOpen())
        .findFirst()
        .map(Object::toString)
        .or(() -> open.entrySet().stream().findFirst().map(Object::toString));
  }

  void requireCommittedAreWhole() {
    transactions.forEach(ClientTransaction::requireWholeIfCommitted);
  }

  /** The committed output has each input below the group's offset once, and no other. */
  void requireExactlyOnce(TransactionalJob job, long committedOffset) {
    List<Long> inputs =
        committedInputs.getOrDefault(job.id(), List.of()).stream().sorted().toList();
    if (!inputs.equals(LongStream.range(0, committedOffset).boxed().toList())) {
      throw new Violation(
          "offsets and output agree",
          "%s has offset %d and output %s".formatted(job.id(), committedOffset, inputs));
    }
  }
}
