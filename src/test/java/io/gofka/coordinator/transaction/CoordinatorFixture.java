package io.gofka.coordinator.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIds;
import io.gofka.coordinator.runtime.CoordinatorCore;
import io.gofka.coordinator.runtime.CoordinatorMemory;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A coordinator with its log, its clocks and the leaders of partitions in the test's hands. Records
 * go through the codec on their way to the log.
 */
final class CoordinatorFixture implements CoordinatorHost {
  static final TransactionSettings SETTINGS =
      new TransactionSettings(900_000, 604_800_000, 3_600_000, 1 << 20);

  private static final int COMMIT_TIMEOUT_MS = 5_000;

  /** A request for markers that has no answer yet. */
  record Sent(
      int brokerId,
      List<PartitionMarker> markers,
      Step.Reply<TransactionRecord, List<Written>> reply) {}

  /** The answer to a request, as soon as there is one. */
  static final class Answer<A> {
    private Optional<Object> value = Optional.empty();

    boolean isThere() {
      return value.isPresent();
    }

    /**
     * @throws ApiException when the request has failed
     */
    @SuppressWarnings("unchecked") // Each request is answered with its type.
    A get() {
      if (value.orElseThrow(() -> new AssertionError("no answer")) instanceof ApiException failed) {
        throw failed;
      }
      return (A) value.get();
    }
  }

  final List<TransactionRecord> log = new ArrayList<>();
  final List<Sent> sent = new ArrayList<>();
  final List<MeasureTransactions.Ended> ended = new ArrayList<>();
  boolean hasProducerIds = true;
  long wallClockMs = 1_800_000_000_000L;

  private final Deque<Effect.Append<TransactionRecord>> uncommitted = new ArrayDeque<>();
  private final Map<Long, Answer<?>> answers = new HashMap<>();
  private final BegunHolds begunHolds = new BegunHolds();
  private CoordinatorCore<TransactionRecord, TransactionCoordinator> core;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean holdsLog;

  long limitBytes = Long.MAX_VALUE;
  private int coordinatorEpoch = -1;
  private long nowMs = 1_000_000;
  private long nextRequestId;
  private long nextProducerId = 100;
  private long attempts;

  CoordinatorFixture() {
    failOver();
  }

  /** Another coordinator takes over with the committed records. */
  void failOver() {
    uncommitted.clear();
    answers.clear();
    sent.clear();
    holdsLog = false;
    core =
        new CoordinatorCore<>(
            new TransactionCoordinator(SETTINGS, this, ++coordinatorEpoch, begunHolds),
            COMMIT_TIMEOUT_MS,
            new CoordinatorMemory(limitBytes, () -> core.machine().heapUse()));
    log.forEach(core::replay);
    perform(core.onLoaded(now()));
  }

  /** A coordinator takes over with only the first records of the log. */
  void electUncleanly(int numKept) {
    log.subList(numKept, log.size()).clear();
    nextProducerId = (nextProducerId / ProducerIdBlock.SIZE + 1) * ProducerIdBlock.SIZE;
    var loss = ToRecord.lostEpochs(nextProducerId);
    image = ImageUpdate.apply(image, image.metadataOffset() + 1, List.of(loss)).image();
    failOver();
  }

  /** A disaster recovery from older metadata. */
  void recover(int numKept, ClusterImage export) {
    image = export;
    nextProducerId = export.nextProducerId();
    electUncleanly(numKept);
  }

  TransactionCoordinator coordinator() {
    return core.machine();
  }

  <A> Answer<A> request(
      CoordinatorCore.Request<TransactionRecord, TransactionCoordinator> request) {
    Answer<A> answer = new Answer<>();
    long requestId = nextRequestId++;
    answers.put(requestId, answer);
    perform(core.onRequest(requestId, request, now()));
    return answer;
  }

  // ---- the log

  /** From now on, records are not committed. */
  void holdLog() {
    holdsLog = true;
  }

  void releaseLog() {
    holdsLog = false;
    perform(List.of());
  }

  private static TransactionRecord throughBytes(TransactionRecord record) {
    TransactionRecordCodec codec = new TransactionRecordCodec();
    ByteBuf key = codec.key(UnpooledByteBufAllocator.DEFAULT, record);
    Optional<ByteBuf> value = codec.value(UnpooledByteBufAllocator.DEFAULT, record);
    TransactionRecord read = codec.read(key, value).orElseThrow();
    key.release();
    value.ifPresent(ByteBuf::release);
    assertEquals(record, read);
    return read;
  }

  // ---- partitions

  /** Creates or changes a topic, with one partition for each leader. */
  TopicImage topic(String name, int leaderEpoch, int... leaders) {
    List<PartitionImage> partitions =
        Arrays.stream(leaders)
            .mapToObj(
                leader -> new PartitionImage(List.of(1, 2), List.of(1, 2), leader, leaderEpoch, 0))
            .toList();
    TopicImage topic = new TopicImage(new UUID(1, name.hashCode()), name, partitions);
    change(Images.with(image, topic));
    return topic;
  }

  void delete(TopicImage topic) {
    change(Images.without(image, topic));
  }

  /** The first mirror is created; so many low ids are still given out after that. */
  void jumpToHighIds(int lateLowIds) {
    skipTo(ProducerIds.FIRST_HIGH_ID);
    nextProducerId -= lateLowIds;
  }

  void skipTo(long producerId) {
    nextProducerId = producerId;
    var jump = new ProducerIdsRecord().nextProducerId(producerId);
    change(ImageUpdate.apply(image, image.metadataOffset() + 1, List.of(jump)).image());
  }

  private void change(ClusterImage next) {
    image = next;
    ImageChange change = new ImageChange(next, List.of(), List.of(), Set.of());
    perform(core.onEvent((machine, step) -> machine.onMetadataChanged(step, change), now()));
  }

  /** The markers without an answer. */
  List<PartitionMarker> markers() {
    return sent.stream().flatMap(request -> request.markers.stream()).toList();
  }

  void answer(Sent request, ErrorCode error) {
    sent.remove(request);
    List<Written> written =
        request.markers.stream().map(marker -> new Written(marker.partition(), error, 0)).toList();
    perform(core.onReply(request.reply, written, now()));
  }

  void fail(Sent request) {
    sent.remove(request);
    perform(core.onNoReply(request.reply, ErrorCode.REQUEST_TIMED_OUT, now()));
  }

  void writeMarkers() {
    List.copyOf(sent).forEach(request -> answer(request, ErrorCode.NONE));
  }

  // ---- time

  /** Both clocks run, and each timer fires at its time. */
  void pass(long ms) {
    long endMs = nowMs + ms;
    while (core.nextDeadlineMs().orElse(Long.MAX_VALUE) <= endMs) {
      moveTo(Math.max(nowMs, core.nextDeadlineMs().orElseThrow()));
      perform(core.onTick(now()));
    }
    moveTo(endMs);
  }

  /** The process does nothing for this time. */
  void standStill(long ms) {
    moveTo(nowMs + ms);
    perform(core.onTick(now()));
  }

  void skip(long ms) {
    wallClockMs += ms;
    perform(core.onEvent((machine, step) -> machine.onTimeSkipped(step, ms), now()));
  }

  private void moveTo(long ms) {
    wallClockMs += ms - nowMs;
    nowMs = ms;
  }

  private Moment now() {
    return new Moment(nowMs, wallClockMs);
  }

  // ---- effects

  private void perform(List<Effect<TransactionRecord>> effects) {
    for (Effect<TransactionRecord> effect : effects) {
      if (effect instanceof Effect.Append<TransactionRecord> append) {
        uncommitted.add(append);
      }
    }
    for (Effect<TransactionRecord> effect : effects) {
      switch (effect) {
        case Effect.Answer<TransactionRecord> answer ->
            answers.remove(answer.requestId()).value = Optional.of(answer.reply());
        case Effect.Refusal<TransactionRecord> refusal ->
            answers.remove(refusal.requestId()).value = Optional.of(refusal.reason());
        case Effect.Ask<TransactionRecord, ?, ?> ask -> onAsk(ask);
        case Effect.AskBroker<TransactionRecord, ?, ?> ask -> onAsk(ask);
        case Effect.Write<TransactionRecord> _,
            Effect.Reload<TransactionRecord> _,
            Effect.Report<TransactionRecord> _ -> {}
      }
    }
    if (!holdsLog && !uncommitted.isEmpty()) {
      Effect.Append<TransactionRecord> append = uncommitted.remove();
      append.records().forEach(record -> log.add(throughBytes(record)));
      perform(core.onAppended(append.writeId(), now()));
    }
  }

  @SuppressWarnings("unchecked") // The type of the message tells that of the reply.
  private void onAsk(Effect.Ask<TransactionRecord, ?, ?> ask) {
    assertEquals(CommandAddresses.NEXT_PRODUCER_ID, ask.address());
    var reply = (Step.Reply<TransactionRecord, Long>) ask.reply();
    perform(
        hasProducerIds
            ? core.onReply(reply, nextProducerId++, now())
            : core.onNoReply(reply, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, now()));
  }

  @SuppressWarnings("unchecked") // The type of the message tells that of the reply.
  private void onAsk(Effect.AskBroker<TransactionRecord, ?, ?> ask) {
    var reply = (Step.Reply<TransactionRecord, List<Written>>) ask.reply();
    sent.add(new Sent(ask.brokerId(), ((WriteTransactionMarkers) ask.message()).markers(), reply));
  }

  @Override
  public ClusterImage image() {
    return image;
  }

  @Override
  public long nextAttempt() {
    return ++attempts;
  }

  @Override
  public void onEnded(MeasureTransactions.Ended transaction) {
    ended.add(transaction);
  }
}
