package io.gofka.coordinator.transaction;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.ProducerIds;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.StateMachine;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.transaction.MeasureTransactions.Outcome;
import io.gofka.coordinator.transaction.WaitingRequests.Continuation;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/**
 * The transactions of one partition of {@code __transaction_state}: which producer may use a
 * transactional id, which partitions its transaction has, and how it ends.
 *
 * <p>A decision changes the state at once, so that the next request is judged by it. Nothing leaves
 * the coordinator before the records that it rests on are committed: neither an answer, not even a
 * refusal, nor a marker. While markers are being written, the state of that id doesn't change, and
 * requests that would change it wait.
 *
 * <p>Two instances with the same producer id and epoch would commit each other's records. So once
 * the log may have lost epochs of a producer id, the coordinator gives no new epoch of that id to a
 * producer. Markers still carry the next epoch: a partition refuses them if it has an open
 * transaction of that epoch.
 *
 * <p>Source: KIP-98, KIP-360 (new epochs), KIP-664 (descriptions), KIP-890 (an epoch for each
 * transaction).
 */
final class TransactionCoordinator implements StateMachine<TransactionRecord> {
  /** Limit of the partitions in the record of a transaction, which has to fit into a batch. */
  static final int MAX_PARTITIONS_BYTES = 512 * 1024;

  private final TransactionSettings settings;
  private final CoordinatorHost host;
  private final TransactionalIds ids;
  private final MarkerDelivery markers;
  private final TransactionClaims claims;
  private final WaitingRequests waiting = new WaitingRequests();
  private final CommitHold hold;

  /**
   * @param coordinatorEpoch the leader epoch of the partition
   * @param begunHolds shared with the partition's earlier coordinators on this broker
   */
  TransactionCoordinator(
      TransactionSettings settings,
      CoordinatorHost host,
      int coordinatorEpoch,
      BegunHolds begunHolds) {
    this.settings = settings;
    this.host = host;
    this.ids = new TransactionalIds(settings);
    this.markers = new MarkerDelivery(host, coordinatorEpoch);
    this.hold = new CommitHold(begunHolds, this::resumeCommit);
    this.claims =
        new TransactionClaims(
            host, ids, (step, id, aborting) -> abortUnasked(step, id, aborting, Outcome.FENCED));
  }

  @Override
  public void replay(TransactionRecord record) {
    ids.replay(record);
    claims.replay(record);
  }

  @Override
  public void onLoaded(Step<TransactionRecord> step) {
    ids.onLoaded(step.moment());
    for (String id : List.copyOf(ids.open())) {
      TransactionMetadata metadata = ids.get(id).orElseThrow();
      metadata.outcome().ifPresent(type -> writeMarkers(step, id, metadata, outcomeOf(type)));
    }
  }

  @Override
  public HeapUse heapUse() {
    return ids.heapUse();
  }

  // ---- a producer starts

  /** Answered with {@link ProducerResult}. */
  void initProducer(Step<TransactionRecord> step, long requestId, InitProducer init) {
    if (init.timeoutMs() <= 0 || init.timeoutMs() > settings.maxTimeoutMs()) {
      step.answer(requestId, ProducerResult.refused(ErrorCode.INVALID_TRANSACTION_TIMEOUT));
      return;
    }
    if (ids.get(init.transactionalId()).isEmpty()) {
      step.admit(
          "transactional ids", HeapUse.ofKeys(TransactionalIds.bytesOf(init.transactionalId())));
    }
    initProducer(step, requestId, init, OptionalLong.empty());
  }

  private void initProducer(
      Step<TransactionRecord> step, long requestId, InitProducer init, OptionalLong newId) {
    step.checkRoom();
    String id = init.transactionalId();
    Optional<TransactionMetadata> known = ids.get(id);
    if (known.isEmpty()) {
      initWithNewId(step, requestId, init, newId);
      return;
    }
    TransactionMetadata metadata = known.get();
    boolean repeated = init.current().filter(metadata::isPrevious).isPresent();
    if (!repeated && !init.current().map(metadata::isCurrent).orElse(true)) {
      refuse(step, requestId, ErrorCode.PRODUCER_FENCED);
    } else if (metadata.state().isOpen()) {
      if (metadata.state() == TransactionState.ONGOING) {
        abortForNewEpoch(step, init, metadata);
      }
      retryWhenEnded(step, id, requestId, later -> initProducer(later, requestId, init, newId));
    } else if (repeated && metadata.state() == TransactionState.EMPTY) {
      reply(step, requestId, ProducerResult.of(metadata.producer()));
    } else if (hasNoEpochToGive(metadata) || isOutdated(metadata.producer().producerId())) {
      initWithNewId(step, requestId, init, newId);
    } else {
      initAs(step, requestId, init, metadata.withNextEpoch());
    }
  }

  private void abortForNewEpoch(
      Step<TransactionRecord> step, InitProducer init, TransactionMetadata ongoing) {
    step.report(
        "Transaction %s of %s is aborted, because %s asks for a new epoch"
            .formatted(init.transactionalId(), ongoing.producer(), init.client()));
    TransactionMetadata aborting =
        init.current().isPresent()
            ? ongoing.endingWithNextEpoch(
                EndTxnMarker.Type.ABORT, OptionalLong.empty(), step.timestampMs())
            : ongoing.fencing(step.timestampMs());
    abortUnasked(step, init.transactionalId(), aborting, Outcome.FENCED);
  }

  private void initWithNewId(
      Step<TransactionRecord> step, long requestId, InitProducer init, OptionalLong newId) {
    if (newId.isPresent() && !isOutdated(newId.getAsLong())) {
      initAs(step, requestId, init, new ProducerIdAndEpoch(newId.getAsLong(), (short) 0));
    } else {
      retryWithNewId(step, requestId, (later, id) -> initProducer(later, requestId, init, id));
    }
  }

  /**
   * Such an id is replaced by InitProducerId, once its transaction has all its markers. The end of
   * a transaction keeps it, so that a commit waits for a new id only if {@link #hasNoEpochToGive}.
   */
  private boolean isOutdated(long producerId) {
    return ProducerIds.isOutdated(producerId, host.image().nextProducerId());
  }

  /** Another instance may then have the next epoch already, or a later epoch. */
  private boolean mayHaveLostEpochs(long producerId) {
    long firstSafe = host.image().firstSafeProducerId();
    return (producerId >= 0 && producerId < firstSafe)
        || (firstSafe > 0
            && ProducerIds.isFromAnotherJump(producerId, host.image().nextProducerId()));
  }

  /** Whether the producer gets a new producer id where it would get the next epoch. */
  private boolean hasNoEpochToGive(TransactionMetadata metadata) {
    return metadata.isExhausted()
        || metadata.awaitsNewProducerId()
        || mayHaveLostEpochs(metadata.producer().producerId());
  }

  /** A producer id that may have been replaced because of lost epochs counts as fenced. */
  private ErrorCode refusalOf(ProducerIdAndEpoch asking, TransactionMetadata metadata) {
    return mayHaveLostEpochs(asking.producerId())
        ? ErrorCode.PRODUCER_FENCED
        : metadata.refusalOf(asking);
  }

  private void initAs(
      Step<TransactionRecord> step, long requestId, InitProducer init, ProducerIdAndEpoch as) {
    ids.write(
        step,
        init.transactionalId(),
        TransactionMetadata.initialized(as, init.current(), init.timeoutMs(), step.timestampMs()));
    ids.setClient(init.transactionalId(), init.client());
    reply(step, requestId, ProducerResult.of(as));
  }

  // ---- partitions

  /** Answered with one {@link ErrorCode} for each partition. */
  void partitions(Step<TransactionRecord> step, long requestId, PartitionsInTransaction asked) {
    step.checkRoom();
    Optional<TransactionMetadata> known = ids.get(asked.transactionalId());
    if (known.isEmpty()) {
      reply(step, requestId, asked.forAll(ErrorCode.INVALID_PRODUCER_ID_MAPPING));
    } else if (!known.get().isCurrent(asked.producer())) {
      reply(step, requestId, asked.forAll(refusalOf(asked.producer(), known.get())));
    } else if (!asked.partitions().stream().allMatch(this::exists)) {
      // Markers skip partitions that aren't in the image, so those of a newer image have to wait.
      step.answer(requestId, asked.forAll(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    } else if (asked.mode() == Mode.VERIFY) {
      reply(step, requestId, verify(known.get(), asked));
    } else if (known.get().state().isEnding()) {
      waiting.add(
          step,
          asked.transactionalId(),
          requestId,
          later -> partitions(later, requestId, asked),
          later -> later.answer(requestId, asked.forAll(ErrorCode.CONCURRENT_TRANSACTIONS)));
    } else {
      reply(step, requestId, asked.forAll(add(step, known.get(), asked)));
    }
  }

  /** Answered with one {@link ClaimTransactions.Claim} for each writer. */
  void claim(Step<TransactionRecord> step, long requestId, ClaimTransactions asked) {
    step.checkRoom();
    reply(step, requestId, claims.decide(step, asked));
  }

  private boolean exists(TopicIdPartition partition) {
    return host.image()
        .topic(partition.topicId())
        .filter(topic -> topic.name().equals(partition.topic()))
        .filter(
            topic ->
                partition.partition() >= 0 && partition.partition() < topic.partitions().size())
        .isPresent();
  }

  private static List<ErrorCode> verify(
      TransactionMetadata metadata, PartitionsInTransaction asked) {
    if (metadata.state().isEnding()) {
      return asked.forAll(ErrorCode.CONCURRENT_TRANSACTIONS);
    }
    return asked.partitions().stream()
        .map(partition -> metadata.partitions().contains(partition.topicPartition()))
        .map(added -> added ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE)
        .toList();
  }

  private ErrorCode add(
      Step<TransactionRecord> step, TransactionMetadata metadata, PartitionsInTransaction asked) {
    List<TopicPartition> added =
        asked.partitions().stream().map(TopicIdPartition::topicPartition).toList();
    if (metadata.state() == TransactionState.ONGOING && metadata.partitions().containsAll(added)) {
      return ErrorCode.NONE;
    }
    TransactionMetadata next = metadata.adding(added, step.timestampMs());
    long moreBytes = TransactionalIds.bytesOf(next) - TransactionalIds.bytesOf(metadata);
    if (sizeBytes(next.partitions()) > MAX_PARTITIONS_BYTES
        || !step.tryAdmit("partitions in transactions", HeapUse.ofValues(moreBytes))) {
      return ErrorCode.POLICY_VIOLATION;
    }
    ids.write(step, asked.transactionalId(), next);
    return ErrorCode.NONE;
  }

  /** About as much as they take in a record; the names of topics are ASCII. */
  private static long sizeBytes(SortedSet<TopicPartition> partitions) {
    long bytes = 0;
    String topic = "";
    for (TopicPartition partition : partitions) {
      if (!partition.topic().equals(topic)) {
        topic = partition.topic();
        bytes += topic.length() + Integer.BYTES;
      }
      bytes += Integer.BYTES;
    }
    return bytes;
  }

  // ---- the end

  /** Answered with {@link ProducerResult}. */
  void end(Step<TransactionRecord> step, long requestId, EndTransaction end) {
    end(step, requestId, end, OptionalLong.empty());
  }

  private void end(
      Step<TransactionRecord> step, long requestId, EndTransaction end, OptionalLong newId) {
    step.checkRoom();
    String id = end.transactionalId();
    Optional<TransactionMetadata> known = ids.get(id);
    if (known.isEmpty()) {
      refuse(step, requestId, ErrorCode.INVALID_PRODUCER_ID_MAPPING);
      return;
    }
    TransactionMetadata metadata = known.get();
    boolean nextEpoch = end.markerEpoch() == MarkerEpoch.NEXT;
    if (nextEpoch && metadata.isPrevious(end.producer()) && metadata.outcome().isPresent()) {
      endAgainWithEarlierEpoch(step, requestId, end, metadata, newId);
    } else if (!metadata.isCurrent(end.producer())) {
      refuse(step, requestId, refusalOf(end.producer(), metadata));
    } else if (hold.isOn()
        && end.outcome() == EndTxnMarker.Type.COMMIT
        && metadata.state() == TransactionState.ONGOING) {
      hold.onCommitDelayed(id);
      retryWhenEnded(step, id, requestId, later -> end(later, requestId, end, newId));
    } else if (nextEpoch) {
      endWithNextEpoch(step, requestId, end, metadata, newId);
    } else if (metadata.state() == TransactionState.ONGOING) {
      TransactionMetadata ending = metadata.ending(end.outcome(), step.timestampMs());
      decide(step, id, ending, outcomeOf(end.outcome()));
      confirm(step, requestId, id, ending);
    } else if (metadata.outcome().equals(Optional.of(end.outcome()))) {
      confirm(step, requestId, id, metadata); // The answer was lost.
    } else {
      refuse(step, requestId, ErrorCode.INVALID_TXN_STATE);
    }
  }

  /** The answer was lost, or the coordinator has aborted the transaction after its timeout. */
  private void endAgainWithEarlierEpoch(
      Step<TransactionRecord> step,
      long requestId,
      EndTransaction end,
      TransactionMetadata ended,
      OptionalLong newId) {
    boolean same = ended.outcome().equals(Optional.of(end.outcome()));
    if (same && ended.successor().epoch() <= TransactionMetadata.LAST_EPOCH) {
      confirmAgain(step, requestId, end, ended, newId);
    } else if (same || end.outcome() == EndTxnMarker.Type.COMMIT) {
      refuse(step, requestId, ErrorCode.PRODUCER_FENCED);
    } else {
      refuse(step, requestId, ErrorCode.INVALID_TXN_STATE);
    }
  }

  /**
   * A commit has stored an identity that belongs to this producer. An abort after a timeout has
   * only raised the epoch, and another instance may have that epoch.
   */
  private void confirmAgain(
      Step<TransactionRecord> step,
      long requestId,
      EndTransaction end,
      TransactionMetadata ended,
      OptionalLong newId) {
    String id = end.transactionalId();
    long producerId = end.producer().producerId();
    boolean needsNewId =
        end.outcome() == EndTxnMarker.Type.ABORT
            && ended.successor().producerId() == producerId
            && (ended.awaitsNewProducerId() || mayHaveLostEpochs(producerId));
    if (!needsNewId) {
      confirm(step, requestId, id, ended);
    } else if (ended.state().isEnding()) {
      retryWhenEnded(step, id, requestId, later -> end(later, requestId, end, newId));
    } else if (newId.isEmpty()) {
      retryWithNewId(step, requestId, (later, fresh) -> end(later, requestId, end, fresh));
    } else {
      TransactionMetadata continuing = ended.continuingWith(newId.getAsLong(), step.timestampMs());
      ids.write(step, id, continuing);
      confirm(step, requestId, id, continuing);
    }
  }

  /**
   * An abort needs no ongoing transaction: the producer may not know whether its first records have
   * begun one. The new epoch keeps them out if they are still on their way.
   */
  private void endWithNextEpoch(
      Step<TransactionRecord> step,
      long requestId,
      EndTransaction end,
      TransactionMetadata metadata,
      OptionalLong newId) {
    String id = end.transactionalId();
    if (metadata.state().isEnding()) {
      retryWhenEnded(step, id, requestId, later -> end(later, requestId, end, newId));
    } else if (metadata.state() != TransactionState.ONGOING
        && end.outcome() == EndTxnMarker.Type.COMMIT) {
      refuse(step, requestId, ErrorCode.INVALID_TXN_STATE);
    } else if (hasNoEpochToGive(metadata) && newId.isEmpty()) {
      retryWithNewId(step, requestId, (later, fresh) -> end(later, requestId, end, fresh));
    } else {
      TransactionMetadata ending =
          metadata.endingWithNextEpoch(end.outcome(), newId, step.timestampMs());
      decide(step, id, ending, outcomeOf(end.outcome()));
      confirm(step, requestId, id, ending);
    }
  }

  /**
   * Tells the producer that its transaction has ended. The answer waits a moment for the markers,
   * so that the records can usually be read when it arrives.
   */
  private void confirm(
      Step<TransactionRecord> step, long requestId, String id, TransactionMetadata ended) {
    ProducerResult result = ProducerResult.of(ended.successor());
    if (ended.state().isEnding()) {
      waiting.add(
          step,
          id,
          requestId,
          later -> later.answer(requestId, result),
          later -> reply(later, requestId, result));
    } else {
      reply(step, requestId, result);
    }
  }

  /**
   * An abort without EndTxn raises the epoch, but gives that epoch to no producer. A producer whose
   * epoch the log has lost must not become current that way: its partitions are lost, too.
   */
  private void abortUnasked(
      Step<TransactionRecord> step, String id, TransactionMetadata aborting, Outcome outcome) {
    boolean mayBeTaken = mayHaveLostEpochs(aborting.producer().producerId());
    decide(step, id, mayBeTaken ? aborting.awaitingNewProducerId() : aborting, outcome);
  }

  private void decide(
      Step<TransactionRecord> step, String id, TransactionMetadata ending, Outcome outcome) {
    ids.write(step, id, ending, later -> writeMarkers(later, id, ending, outcome));
  }

  private void writeMarkers(
      Step<TransactionRecord> step, String id, TransactionMetadata ending, Outcome outcome) {
    markers.begin(
        step,
        id,
        ending,
        later -> {
          ids.write(later, id, ending.completed(later.timestampMs()));
          host.onEnded(
              new MeasureTransactions.Ended(
                  id,
                  outcome,
                  ending.partitions().size(),
                  ending.startTimestampMs(),
                  later.timestampMs()));
          hold.onMarkersWritten(later, id);
          waiting.onEnded(later, id);
        });
  }

  private static Outcome outcomeOf(EndTxnMarker.Type type) {
    return type == EndTxnMarker.Type.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED;
  }

  // ---- backups

  /** Answered with a Boolean: whether this coordinator holds, or has held until the release. */
  void hold(Step<TransactionRecord> step, long requestId, HoldCommits asked) {
    if (asked.releases()) {
      hold.release(step, requestId, asked.holdId());
    } else {
      List<String> decided =
          ids.open().stream().filter(id -> isIn(id, TransactionState.PREPARE_COMMIT)).toList();
      hold.begin(step, requestId, asked.holdId(), decided);
    }
  }

  /** If the transaction has been aborted meanwhile, its requests go on after the markers. */
  private void resumeCommit(Step<TransactionRecord> step, String id) {
    if (isIn(id, TransactionState.ONGOING)) {
      waiting.onEnded(step, id);
    }
  }

  private boolean isIn(String id, TransactionState state) {
    return ids.get(id).filter(metadata -> metadata.state() == state).isPresent();
  }

  // ---- answers

  /** Answers when all records so far are committed. */
  private static void reply(Step<TransactionRecord> step, long requestId, Object reply) {
    step.commit(requestId, List.of(), reply);
  }

  private static void refuse(Step<TransactionRecord> step, long requestId, ErrorCode error) {
    reply(step, requestId, ProducerResult.refused(error));
  }

  private void retryWhenEnded(
      Step<TransactionRecord> step, String id, long requestId, Continuation again) {
    ProducerResult busy = ProducerResult.refused(ErrorCode.CONCURRENT_TRANSACTIONS);
    waiting.add(step, id, requestId, again, later -> later.answer(requestId, busy));
  }

  /** Gets an unused producer id. The state may change meanwhile, so the request is judged again. */
  private static void retryWithNewId(
      Step<TransactionRecord> step,
      long requestId,
      BiConsumer<Step<TransactionRecord>, OptionalLong> again) {
    step.ask(
        CommandAddresses.NEXT_PRODUCER_ID,
        new CommandAddresses.NextProducerId(),
        new Step.Reply<>() {
          @Override
          public void answered(Step<TransactionRecord> later, Long producerId) {
            Continuation withId = now -> again.accept(now, OptionalLong.of(producerId));
            withId.runFor(later, requestId);
          }

          @Override
          public void failed(Step<TransactionRecord> later, ErrorCode error) {
            later.answer(requestId, ProducerResult.refused(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
          }
        });
  }

  // ---- what administrators ask

  /** Answered with {@link DescribeTransactions.Result}. */
  void describe(Step<TransactionRecord> step, long requestId, String id) {
    reply(
        step,
        requestId,
        ids.get(id).isEmpty()
            ? DescribeTransactions.Result.refused(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND)
            : new DescribeTransactions.Result(ErrorCode.NONE, Optional.of(description(id))));
  }

  /**
   * @param timestampMs wall clock
   */
  List<TransactionDescription> list(ListTransactions filter, long timestampMs) {
    boolean onlyOpen =
        !filter.states().isEmpty() && filter.states().stream().allMatch(TransactionState::isOpen);
    return (onlyOpen ? ids.open() : ids.all())
        .stream()
            .filter(id -> filter.passes(ids.get(id).orElseThrow(), timestampMs))
            .map(this::description)
            .toList();
  }

  List<TransactionDescription> open() {
    return ids.open().stream().map(this::description).toList();
  }

  int numTransactionalIds() {
    return ids.all().size();
  }

  private TransactionDescription description(String id) {
    TransactionMetadata metadata = ids.get(id).orElseThrow();
    return new TransactionDescription(
        id,
        metadata.state(),
        metadata.producer(),
        metadata.timeoutMs(),
        metadata.startTimestampMs(),
        metadata.updateTimestampMs(),
        List.copyOf(markers.unmarked(id).orElse(metadata.partitions())),
        ids.client(id));
  }

  // ---- time and metadata

  @Override
  public void onMetadataChanged(Step<TransactionRecord> step, ImageChange change) {
    markers.onMetadataChanged(step);
  }

  @Override
  public void onTimeSkipped(Step<TransactionRecord> step, long byMs) {
    ids.onTimeSkipped(step.nowMs(), byMs);
    onTick(step);
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    return Deadlines.earliest(
        Deadlines.earliest(
            hold.nextDeadlineMs(),
            ids.nextDeadlineMs().stream()
                .map(atMs -> Math.max(atMs, hold.timeoutsResumeAtMs()))
                .findAny()),
        Deadlines.earliest(markers.nextDeadlineMs(), waiting.nextDeadlineMs()));
  }

  @Override
  public void onTick(Step<TransactionRecord> step) {
    hold.onTick(step);
    boolean sparesTransactions = step.nowMs() < hold.timeoutsResumeAtMs();
    for (String id : sparesTransactions ? List.<String>of() : ids.pollTimedOut(step.nowMs())) {
      TransactionMetadata ongoing = ids.get(id).orElseThrow();
      step.report(
          "Transaction %s of %s is aborted, because it has been open for more than %s ms"
              .formatted(id, ongoing.producer(), ongoing.timeoutMs()));
      TransactionMetadata aborting =
          ongoing.endingWithNextEpoch(
              EndTxnMarker.Type.ABORT, OptionalLong.empty(), step.timestampMs());
      abortUnasked(step, id, aborting, Outcome.TIMED_OUT);
    }
    markers.onTick(step);
    waiting.onTick(step);
    ids.maybeExpire(step);
  }
}
