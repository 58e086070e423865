package io.gofka.log.shard.append;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.shard.table.QueuedAppend;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds back the first records of a transaction in a partition until the transaction's coordinator
 * has confirmed that it will write a marker there (KIP-890). They wait outside the partition's
 * queue, so that a slow coordinator delays no other producer. Later batches of the same producer
 * wait behind them.
 *
 * <p>The transaction may end between the coordinator's answer and the append. So each marker that
 * arrives cancels the verifications of its producer, and {@link QueuedAppend} looks at the
 * verification again right before it is written.
 *
 * <p>The producer may add the partition while the coordinator's refusal is on its way. So only the
 * batch that caused the question gets TRANSACTION_ABORTABLE. Later batches get a retriable error,
 * and their next attempt is verified again.
 *
 * <p>A transaction that began before this broker's leadership is verified with each of its batches.
 * After a power failure the coordinator may have lost it, and given its epoch to a new producer,
 * whose batches would be taken for repetitions.
 */
public final class ShardVerifications {
  /** One question about one partition, shared by the appends that arrive while it is valid. */
  private final class Verification implements QueuedAppend.Verification {
    private final Key key;
    private final short epoch;
    private final int leaderEpoch;
    private final List<QueuedAppend> waiting = new ArrayList<>(1);
    private boolean confirmed;
    private boolean cancelled;
    private int numAppends;

    private Verification(Key key, short epoch, int leaderEpoch) {
      this.key = key;
      this.epoch = epoch;
      this.leaderEpoch = leaderEpoch;
    }

    @Override
    public boolean isValid() {
      return confirmed && !cancelled;
    }

    @Override
    public void release() {
      if (--numAppends == 0) {
        List<Verification> ofProducer = verifications.get(key);
        ofProducer.remove(this);
        if (ofProducer.isEmpty()) {
          verifications.remove(key);
        }
      }
    }
  }

  private record Key(TopicIdPartition partition, long producerId) {}

  /**
   * @param inherited such a transaction must be known to the coordinator already
   */
  private record Question(ProducerIdAndEpoch producer, boolean inherited) {}

  private final Loop loop;
  private final Consumer<QueuedAppend> enqueue;
  private final Map<Key, List<Verification>> verifications = new LinkedHashMap<>();

  /** Those of the request that is being read, by producer. */
  private final Map<Question, List<Verification>> unasked = new LinkedHashMap<>();

  /**
   * @param enqueue puts an append into the queue of its partition
   */
  ShardVerifications(Loop loop, Consumer<QueuedAppend> enqueue) {
    this.loop = loop;
    this.enqueue = enqueue;
  }

  /** Enqueues the append, now or when it is verified. {@link #ask} has to follow. */
  void add(QueuedAppend queued) {
    Optional<RecordBatch> header = queued.header().filter(RecordBatch::isTransactional);
    if (header.isEmpty() || !queued.partition().leads()) {
      enqueue.accept(queued); // The checks there refuse it if it is invalid.
      return;
    }
    RecordBatch batch = header.get();
    Key key = new Key(queued.id(), batch.producerId());
    Optional<Verification> shared = find(key, batch.producerEpoch(), queued.leaderEpoch());
    boolean open = isOpen(queued.partition(), batch);
    if (shared.isEmpty() && open && !isInherited(queued.partition(), batch)) {
      enqueue.accept(queued);
      return;
    }
    Verification verification =
        shared.orElseGet(() -> begin(key, batch.producerEpoch(), queued.leaderEpoch(), open));
    verification.numAppends++;
    queued.verifyBy(verification);
    if (verification.confirmed) {
      enqueue.accept(queued);
    } else {
      verification.waiting.add(queued);
    }
  }

  private Optional<Verification> find(Key key, short epoch, int leaderEpoch) {
    return verifications.getOrDefault(key, List.of()).stream()
        .filter(one -> !one.cancelled && one.epoch == epoch && one.leaderEpoch == leaderEpoch)
        .findAny();
  }

  private static boolean isOpen(ShardPartition partition, RecordBatch batch) {
    return partition.openLog().filter(log -> log.producers().isInTransaction(batch)).isPresent();
  }

  private static boolean isInherited(ShardPartition partition, RecordBatch batch) {
    return ShardDoubts.isInherited(
        partition, partition.log().producers().describe(batch.producerId()).orElseThrow());
  }

  private Verification begin(Key key, short epoch, int leaderEpoch, boolean inherited) {
    Verification verification = new Verification(key, epoch, leaderEpoch);
    verifications.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(verification);
    unasked
        .computeIfAbsent(
            new Question(new ProducerIdAndEpoch(key.producerId, epoch), inherited),
            _ -> new ArrayList<>())
        .add(verification);
    return verification;
  }

  /** Asks the coordinator about all partitions of a request at once. */
  void ask(String transactionalId, Mode mode) {
    unasked.forEach(
        (question, asked) -> {
          List<TopicIdPartition> partitions = asked.stream().map(one -> one.key.partition).toList();
          var request =
              new PartitionsInTransaction(
                  transactionalId,
                  question.producer,
                  partitions,
                  question.inherited ? Mode.VERIFY : mode);
          Consumer<List<ErrorCode>> answered =
              errors -> {
                for (int i = 0; i < asked.size(); i++) {
                  onAnswer(asked.get(i), errors.get(i));
                }
              };
          loop.ask(
              LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE,
              request,
              answered,
              failure -> answered.accept(request.forAll(ErrorCode.COORDINATOR_NOT_AVAILABLE)));
        });
    unasked.clear();
  }

  private void onAnswer(Verification verification, ErrorCode error) {
    List<QueuedAppend> waiting = List.copyOf(verification.waiting);
    verification.waiting.clear();
    verification.confirmed = error == ErrorCode.NONE;
    verification.cancelled |= !verification.confirmed;
    for (int i = 0; i < waiting.size(); i++) {
      QueuedAppend queued = waiting.get(i);
      boolean arrivedAfterQuestion = i > 0;
      if (verification.confirmed) {
        enqueue.accept(queued);
      } else if (arrivedAfterQuestion && error == ErrorCode.TRANSACTION_ABORTABLE) {
        queued.refuseUnverified(
            ErrorCode.NOT_ENOUGH_REPLICAS,
            queued.id() + " was not in the producer's transaction before these records arrived");
      } else {
        refuse(queued, reported(error, verification, queued));
      }
    }
  }

  /** As in Kafka, an epoch below the log's is reported before a wrong transactional id. */
  private static ErrorCode reported(
      ErrorCode error, Verification verification, QueuedAppend queued) {
    boolean isWrongId =
        error == ErrorCode.INVALID_PRODUCER_ID_MAPPING || error == ErrorCode.INVALID_REQUEST;
    if (!isWrongId) {
      return error;
    }
    boolean isOutdated =
        queued
            .partition()
            .openLog()
            .flatMap(log -> log.producers().describe(verification.key.producerId))
            .filter(known -> known.epoch() > verification.epoch)
            .isPresent();
    return isOutdated ? ErrorCode.PRODUCER_FENCED : error;
  }

  private static void refuse(QueuedAppend queued, ErrorCode error) {
    switch (error) {
      case TRANSACTION_ABORTABLE ->
          queued.refuseUnverified(
              error, queued.id() + " was not added to the producer's transaction");
      case PRODUCER_FENCED ->
          queued.refuseUnverified(
              ErrorCode.INVALID_PRODUCER_EPOCH,
              "the transaction has timed out, or another producer uses its transactional id");
      case INVALID_PRODUCER_ID_MAPPING ->
          queued.refuseUnverified(
              ErrorCode.INVALID_PRODUCER_ID_MAPPING,
              "the transactional id has expired, or belongs to another producer id");
      case INVALID_REQUEST ->
          queued.refuseUnverified(error, "the transactional id is empty or too long");
      case POLICY_VIOLATION ->
          queued.refuseUnverified(error, "the transaction has too many partitions");
      // As in Kafka: every producer tries again after this error, and keeps its leader.
      default ->
          queued.refuseUnverified(
              ErrorCode.NOT_ENOUGH_REPLICAS,
              "the transaction's coordinator can't confirm " + queued.id() + " now: " + error);
    }
  }

  /** A marker has arrived, and will be written before all records that are not enqueued yet. */
  void onMarker(PartitionMarker marker) {
    Key key = new Key(marker.partition(), marker.producerId());
    for (Verification verification : verifications.getOrDefault(key, List.of())) {
      verification.cancelled |= marker.mayEnd(verification.epoch);
    }
  }

  /** Refuses all appends that wait for a coordinator. */
  public void stop() {
    verifications.values().stream()
        .flatMap(List::stream)
        .filter(verification -> !verification.confirmed)
        .toList()
        .forEach(verification -> onAnswer(verification, ErrorCode.BROKER_NOT_AVAILABLE));
  }
}
