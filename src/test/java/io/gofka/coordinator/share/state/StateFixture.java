package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.CoordinatorCore;
import io.gofka.coordinator.runtime.CoordinatorMemory;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** A share coordinator with its log, clock and topics in the test's hands. */
final class StateFixture {
  static final int INTERVAL_MS = 1_000;
  static final TopicImage ORDERS = topic("orders", 3);
  static final ShareKey KEY = key("group", 0);

  /** The committed records by offset; they have been through the codec. */
  final NavigableMap<Long, ShareRecord> log = new TreeMap<>();

  long endOffset;

  /** From the next {@link #failOver} on. */
  long limitBytes = Long.MAX_VALUE;

  ErrorCode deletionError = ErrorCode.NONE;

  private final ShareCoordinatorSettings settings;
  private final Deque<Effect.Append<ShareRecord>> uncommitted = new ArrayDeque<>();
  private final Map<Long, Consumer<StateResult>> waiting = new HashMap<>();
  private CoordinatorCore<ShareRecord, ShareCoordinator> core;
  private ClusterImage image = Images.with(ClusterImage.EMPTY, ORDERS);
  private boolean holdsLog;
  private long nowMs;
  private long nextRequestId;

  StateFixture(int updatesPerSnapshot) {
    settings = new ShareCoordinatorSettings(updatesPerSnapshot, INTERVAL_MS, INTERVAL_MS);
    failOver();
  }

  static TopicImage topic(String name, int numPartitions) {
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    return new TopicImage(
        new UUID(1, name.hashCode()), name, Collections.nCopies(numPartitions, partition));
  }

  static ShareKey key(String groupId, int partition) {
    return new ShareKey(groupId, new PartitionId(ORDERS.id(), partition));
  }

  /** Another coordinator takes over with the committed records. */
  void failOver() {
    uncommitted.clear();
    waiting.clear();
    holdsLog = false;
    var partition = new TopicIdPartition(new UUID(9, 9), TopicImage.SHARE_GROUP_STATE, 0);
    core =
        new CoordinatorCore<>(
            new ShareCoordinator(settings, () -> image, partition, 0),
            Integer.MAX_VALUE,
            new CoordinatorMemory(limitBytes, () -> core.machine().heapUse()));
    log.forEach(
        (offset, record) -> {
          core.machine().onReplayOffset(offset);
          core.replay(record);
        });
    core.machine().onReplayOffset(endOffset);
    perform(core.onLoaded(now()));
  }

  void send(StateOperation operation, Consumer<StateResult> answer) {
    waiting.put(nextRequestId, answer);
    perform(
        core.onRequest(
            nextRequestId++, (machine, step, id) -> machine.on(step, id, operation), now()));
  }

  StateResult ask(StateOperation operation) {
    List<StateResult> answers = new ArrayList<>();
    send(operation, answers::add);
    assertEquals(1, answers.size());
    return answers.get(0);
  }

  ShareState done(StateOperation operation) {
    StateResult result = ask(operation);
    assertEquals(ErrorCode.NONE, result.error(), result.message());
    return result.state();
  }

  /** Fences nobody. */
  ShareState state(ShareKey key) {
    return ask(new Read(key, NOT_SET)).state();
  }

  void holdLog() {
    holdsLog = true;
  }

  void releaseLog() {
    holdsLog = false;
    perform(List.of());
  }

  /** The topic is gone, and the coordinator isn't told. */
  void forget(TopicImage topic) {
    image = Images.without(image, topic);
  }

  void delete(TopicImage topic) {
    forget(topic);
    var change = new ImageChange(image, List.of(), List.of(topic), Set.of());
    perform(core.onEvent((machine, step) -> machine.onMetadataChanged(step, change), now()));
  }

  void create(TopicImage topic) {
    image = Images.with(image, topic);
  }

  void passIntervals(int count) {
    for (int i = 0; i < count; i++) {
      nowMs = core.nextDeadlineMs().orElseThrow();
      perform(core.onTick(now()));
    }
  }

  private Moment now() {
    return new Moment(nowMs, 1_800_000_000_000L + nowMs);
  }

  private void perform(List<Effect<ShareRecord>> first) {
    Deque<Effect<ShareRecord>> effects = new ArrayDeque<>(first);
    while (!effects.isEmpty() || (!holdsLog && !uncommitted.isEmpty())) {
      Effect<ShareRecord> effect = effects.poll();
      switch (effect) {
        case null -> {
          Effect.Append<ShareRecord> append = uncommitted.remove();
          append.records().forEach(record -> log.put(endOffset++, throughBytes(record)));
          effects.addAll(core.onAppended(append.writeId(), now()));
        }
        case Effect.Append<ShareRecord> append -> uncommitted.add(append);
        case Effect.Answer<ShareRecord> answer ->
            waiting.remove(answer.requestId()).accept((StateResult) answer.reply());
        case Effect.Ask<ShareRecord, ?, ?> ask -> effects.addAll(deleteRecords(ask));
        default -> assertInstanceOf(Effect.Report.class, effect);
      }
    }
  }

  @SuppressWarnings("unchecked") // The coordinator asks for nothing else.
  private List<Effect<ShareRecord>> deleteRecords(Effect.Ask<ShareRecord, ?, ?> ask) {
    var deletion = ((DeleteRecordsBefore) ask.message()).deletions().get(0);
    assertTrue(deletion.offset() <= endOffset, "only committed records are deleted");
    if (deletionError == ErrorCode.NONE) {
      log.headMap(deletion.offset()).clear();
    }
    return core.onReply(
        (Step.Reply<ShareRecord, List<DeleteRecordsBefore.Deleted>>) ask.reply(),
        List.of(
            new DeleteRecordsBefore.Deleted(
                deletion.partition(), deletionError, deletion.offset())),
        now());
  }

  private static ShareRecord throughBytes(ShareRecord record) {
    var codec = new ShareRecordCodec();
    ByteBuf key = codec.key(UnpooledByteBufAllocator.DEFAULT, record);
    Optional<ByteBuf> value = codec.value(UnpooledByteBufAllocator.DEFAULT, record);
    ShareRecord read = codec.read(key, value).orElseThrow();
    key.release();
    value.ifPresent(ByteBuf::release);
    return read;
  }
}
