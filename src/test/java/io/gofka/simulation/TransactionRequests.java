package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.transaction.EndTransaction;
import io.gofka.coordinator.transaction.InitProducer;
import io.gofka.coordinator.transaction.ProducerResult;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The requests of one transactional producer, as the API handlers put them on a broker's bus. Each
 * method makes one attempt; an error code fails its future with an {@link ApiException}.
 */
final class TransactionRequests {
  /** The input is not stored anywhere; offsets are committed under this name. */
  private static final TopicPartition INPUT = new TopicPartition(TransactionWorkload.OUTPUT, 0);

  private final TransactionalJob job;
  private final TransactionWorkload workload;
  private final boolean version2;

  /** Tells for each request that could reach the next transaction whether it is being handled. */
  private final List<BooleanSupplier> unfinished = new ArrayList<>();

  TransactionRequests(TransactionalJob job, boolean version2) {
    this.job = job;
    this.workload = job.workload();
    this.version2 = version2;
  }

  Future<ProducerIdAndEpoch> init(Optional<ProducerIdAndEpoch> current) {
    InitProducer init = new InitProducer(job.id(), job.timeoutMs(), current, "simulated");
    return ask(
            coordinator(), at -> request(at, TransactionAddresses.TRANSACTION_INIT_PRODUCER, init))
        .map(TransactionRequests::producerOf);
  }

  /** AddPartitionsToTxn or AddOffsetsToTxn. */
  Future<Void> add(ProducerIdAndEpoch producer, String topic, List<Integer> partitions) {
    return ask(
            coordinator(),
            at ->
                request(
                    at,
                    TransactionAddresses.TRANSACTION_PARTITIONS,
                    new PartitionsInTransaction(
                        job.id(),
                        producer,
                        partitions.stream().map(index -> partition(at, topic, index)).toList(),
                        Mode.ADD)))
        .map(TransactionRequests::checked);
  }

  /**
   * @param batches by output partition
   * @return an error code for each of them
   */
  Future<List<ErrorCode>> produce(SimulatedBroker leader, SortedMap<Integer, ByteBuf> batches) {
    var transaction = new AppendRecords.Transaction(job.id(), Optional.of(mode()));
    return ask(
            Optional.of(leader),
            at -> {
              List<PartitionAppend> appends = new ArrayList<>();
              batches.forEach(
                  (index, bytes) ->
                      appends.add(
                          new PartitionAppend(
                              partition(at, TransactionWorkload.OUTPUT, index),
                              Unpooled.copiedBuffer(bytes))));
              int timeoutMs = (int) workload.sessionTimeoutMs();
              return request(
                  at,
                  LogAddresses.LOG_APPEND.at(0),
                  new AppendRecords(
                      appends, Origin.CLIENT, (short) -1, timeoutMs, "", Optional.of(transaction)));
            })
        .map(results -> results.stream().map(AppendResult::error).toList());
  }

  Future<Void> commitOffset(ClientTransaction transaction) {
    var offset =
        new CommitOffsets.Offset(
            INPUT, Uuids.ZERO, transaction.inputEnd(), -1, String.valueOf(transaction.number()));
    CommitInTransaction commit =
        new CommitInTransaction(
            job.id(),
            transaction.producer(),
            Optional.of(mode()),
            new CommitOffsets(
                job.id(), -1, "", Optional.empty(), OptionalLong.empty(), List.of(offset)));
    return ask(
            groupCoordinator(),
            at ->
                requestWithin(transaction, at, GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, commit))
        .map(TransactionRequests::checked);
  }

  /** Completes with the identity for the next transaction. */
  Future<ProducerIdAndEpoch> end(ClientTransaction transaction, EndTxnMarker.Type outcome) {
    EndTransaction end =
        new EndTransaction(
            job.id(),
            transaction.producer(),
            outcome,
            version2 ? MarkerEpoch.NEXT : MarkerEpoch.SAME);
    return ask(
            coordinator(),
            at -> requestWithin(transaction, at, TransactionAddresses.TRANSACTION_END, end))
        .map(TransactionRequests::producerOf);
  }

  /** The next input to read: OffsetFetch with require_stable. */
  Future<Long> fetchOffset() {
    var input = List.of(new FetchOffsets.Partition(INPUT, Uuids.ZERO));
    FetchOffsets fetch =
        new FetchOffsets(List.of(new FetchOffsets.Query(job.id(), Optional.of(input), true)));
    return ask(
        groupCoordinator(),
        at ->
            request(at, GroupAddresses.GROUP_FETCH_OFFSETS, fetch)
                .map(
                    results -> {
                      check(results.get(0).error());
                      check(results.get(0).offsets().get(0).error());
                      return Math.max(0, results.get(0).offsets().get(0).offset());
                    }));
  }

  /** Whether the next transaction has to wait; see {@link #requestWithin}. */
  boolean hasUnfinished() {
    unfinished.removeIf(request -> !request.getAsBoolean());
    return !unfinished.isEmpty();
  }

  /**
   * In version 1, a broker takes a delayed EndTxn or TxnOffsetCommit for one of the next
   * transaction. Unless the job allows that, such a request is lost if it arrives too late, and the
   * next transaction waits for those that have arrived.
   */
  private <Q, R> Future<R> requestWithin(
      ClientTransaction transaction, SimulatedBroker at, Address<Q, R> address, Q message) {
    if (version2 || job.allowsLateEnds()) {
      return request(at, address, message);
    }
    if (transaction.isFollowed()) {
      throw new ApiException(ErrorCode.NETWORK_EXCEPTION, "lost");
    }
    int life = at.incarnation();
    Future<R> answer = request(at, address, message);
    unfinished.add(() -> !answer.isComplete() && at.isUp() && at.incarnation() == life);
    return answer;
  }

  private Mode mode() {
    return version2 ? Mode.ADD : Mode.VERIFY;
  }

  private Optional<SimulatedBroker> coordinator() {
    return workload.coordinatorOf(job.id());
  }

  private Optional<SimulatedBroker> groupCoordinator() {
    return workload.leaderOf(TopicImage.CONSUMER_OFFSETS, 0);
  }

  private <R> Future<R> ask(
      Optional<SimulatedBroker> broker, Function<SimulatedBroker, Future<R>> question) {
    if (broker.isEmpty()) {
      return Future.failedFuture(
          new ApiException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "no coordinator is known"));
    }
    return workload
        .lateCalls()
        .ask(workload.dataClients().machine(), broker.get(), () -> question.apply(broker.get()));
  }

  private static <Q, R> Future<R> request(SimulatedBroker at, Address<Q, R> address, Q message) {
    return at.services().bus().request(address, message);
  }

  private static TopicIdPartition partition(SimulatedBroker at, String topic, int index) {
    return at.services()
        .image()
        .topic(topic)
        .orElseThrow(() -> new ApiException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, topic))
        .partition(index);
  }

  private static ProducerIdAndEpoch producerOf(ProducerResult result) {
    check(result.error());
    return result.producer();
  }

  private static Void checked(List<ErrorCode> errors) {
    errors.forEach(TransactionRequests::check);
    return null;
  }

  private static void check(ErrorCode error) {
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "the broker has answered " + error);
    }
  }
}
