package io.gofka.coordinator.share.partition;

import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.ACCEPT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.REJECT;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RELEASE;
import static io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Type.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters;
import io.gofka.coordinator.share.partition.ShareHistory.Held;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.metadata.image.ImageChange;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One share partition on two brokers, with members that lose answers and are slow, a share
 * coordinator whose writes fail, are late or are repeated, and replaced leaders that keep running.
 */
final class ShareSimulation {
  private static final int LOCK_MS = 15_000;
  private static final int FAULTS_MS = 120_000;
  private static final int MAX_CALM_MS = 6_000_000;
  private static final List<AcknowledgeRecords.Type> CHOICES =
      Stream.of("ACCEPT", "ACCEPT", "ACCEPT", "RELEASE", "RELEASE", "REJECT", "RENEW")
          .map(AcknowledgeRecords.Type::valueOf)
          .toList();

  enum Records {
    WITHOUT_KEYS,
    /** Without keys, in a group that names no dead-letter topic. */
    WITH_AUTOMATIC_LETTERS,
    /** See {@link KeyOrderWorkload}. */
    IN_KEY_ORDER
  }

  /** One life of a broker in one leader epoch. */
  private record Leader(ShareGroupsShell broker, int epoch) {}

  private final ShareWorld world = new ShareWorld();
  private final VirtualTime time = world.time;
  private final MemoryLog log = world.logs.get(0);
  private final List<Leader> leaders = new ArrayList<>();
  private final List<Throwable> violations = new ArrayList<>();
  private final Random random;
  private final ShareHistory history;
  private final Optional<KeyOrderWorkload> keyed;
  private final boolean oneLeader;
  private final boolean keepsRejected;
  private long lastAcquireId;
  private boolean stopped;

  /**
   * @param backoffMs after the first delivery; 0 for none
   */
  ShareSimulation(long seed, int backoffMs, Records records) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    oneLeader = seed % 3 == 0;
    int limit = 2 + random.nextInt(4);
    history = new ShareHistory(world.states.get(0), limit, backoffMs);
    if (backoffMs > 0) {
      world.settings.put("gofka.share.retry.backoff.ms", "" + backoffMs);
      world.settings.put("gofka.share.retry.backoff.max.ms", "" + 3 * backoffMs);
    }
    world.settings.put("share.delivery.count.limit", "" + limit);
    world.settings.put("share.record.lock.duration.ms", "" + LOCK_MS);
    world.settings.put("share.partition.max.record.locks", "100");
    keepsRejected = records != Records.WITH_AUTOMATIC_LETTERS;
    if (keepsRejected) {
      world.settings.put("errors.deadletterqueue.topic.name", "dlq.jobs");
    }
    world.coordinator = this::coordinate;
    world.deadLetterTopic = this::takeDeadLetters;
    keyed =
        records == Records.IN_KEY_ORDER
            ? Optional.of(new KeyOrderWorkload(world, random, history))
            : Optional.empty();
    startLeader(1);
  }

  private void startLeader(int brokerId) {
    keyed.ifPresent(workload -> workload.onSettingsKnown(leaders.size()));
    leaders.add(new Leader(world.start(brokerId), leaders.size()));
  }

  void run() {
    List.of("a", "b", "c").forEach(member -> fetch(member, List.of()));
    while (hasFaults()) {
      Leader leader = leaders.get(leaders.size() - 1);
      keyed.ifPresentOrElse(
          workload -> workload.step(leader.broker(), leader.epoch()),
          () -> log.append(1 + random.nextInt(12)));
      if (!oneLeader && random.nextInt(6) == 0) {
        changeLeader();
      }
      time.pass(random.nextInt(8_000));
    }
    while (world.states.get(0).startOffset < log.endOffset && time.nowMs() < MAX_CALM_MS) {
      time.pass(1_000);
    }
    stopped = true;
    time.pass(2 * LOCK_MS);
    assertEquals(List.of(), violations);
    history.checkAllDone(
        log.endOffset,
        oneLeader,
        offset ->
            keyed
                .map(workload -> workload.isOwed(offset))
                .orElse(keepsRejected || !history.rejected.contains(offset)));
    assertEquals(0, log.unreleasedBuffers());
  }

  private boolean hasFaults() {
    return time.nowMs() < FAULTS_MS;
  }

  private boolean fault(int oneIn) {
    return hasFaults() && random.nextInt(oneIn) == 0;
  }

  private int delayMs() {
    return random.nextInt(fault(15) ? 10_000 : 20);
  }

  private void changeLeader() {
    ShareGroupsShell old = leaders.get(leaders.size() - 1).broker();
    int brokerId = leaders.size() % 2 + 1;
    world.elect(brokerId);
    history.electionsMs.put(leaders.size(), time.nowMs());
    startLeader(brokerId);
    ImageChange news = world.metadata();
    time.after(random.nextInt(20_000), () -> old.onMetadataChanged(news));
  }

  private Future<StateResult> coordinate(StateOperation operation) {
    Promise<StateResult> answer = Promise.promise();
    if (fault(8)) {
      var unknown = StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, "no answer");
      time.after(delayMs(), () -> answer.tryComplete(unknown));
    }
    for (int copies = fault(8) ? 2 : 1; copies > 0; copies--) {
      time.after(
          delayMs(),
          () -> {
            if (!answer.future().isComplete() || random.nextBoolean()) {
              StateResult result = world.carryOut(operation).result();
              time.after(delayMs(), () -> answer.tryComplete(result));
            }
          });
    }
    return answer.future();
  }

  /** Takes a part of the first range. */
  private Future<Long> takeDeadLetters(WriteDeadLetters request) {
    WriteDeadLetters.Offsets first = request.offsets().get(0);
    long end = Math.min(first.endOffset(), first.firstOffset() + 1 + random.nextInt(5));
    boolean fails = fault(3);
    if (!fails || random.nextBoolean()) {
      LongStream.range(first.firstOffset(), end).forEach(history.deadLetters::add);
    }
    Promise<Long> answer = Promise.promise();
    time.after(delayMs(), fails ? () -> answer.fail("no answer") : () -> answer.complete(end));
    return answer.future();
  }

  // ---- members

  private void fetch(String member, List<Held> held) {
    if (stopped) {
      return;
    }
    Leader leader =
        leaders.get(held.isEmpty() || fault(5) ? recentLeader() : held.get(0).leaderEpoch());
    var types = held.stream().map(one -> CHOICES.get(random.nextInt(CHOICES.size()))).toList();
    var request =
        new AcquireRecords(
            ++lastAcquireId,
            new ShareMember(ShareWorld.GROUP, member),
            List.of(acknowledgements(member, held, types)),
            List.of(ShareWorld.FIRST),
            limits());
    leader
        .broker()
        .acquire(request)
        .map(reply -> onReply(member, leader, reply, confirmed(reply, held, types)))
        .onComplete(next -> time.after(workMs(), () -> fetch(member, next)), violations::add);
    if (fault(15)) {
      time.after(random.nextInt(30), () -> disconnect(request.member(), leader));
    }
  }

  private int recentLeader() {
    return Math.max(0, leaders.size() - (fault(4) ? 2 : 1));
  }

  private int workMs() {
    return random.nextInt(fault(15) ? 2 * LOCK_MS : 1_000);
  }

  private void disconnect(ShareMember member, Leader leader) {
    history.onDisconnected(member.memberId(), time.nowMs());
    assertTrue(leader.broker().release(new ReleaseRecords(member)).succeeded());
  }

  private AcquireRecords.Limits limits() {
    int minBytes = random.nextInt(5) == 0 ? 1_000 : 1;
    int maxBytes = random.nextInt(5) == 0 ? 1_000 : Integer.MAX_VALUE;
    AcquireRecords.Mode mode =
        random.nextBoolean()
            ? AcquireRecords.Mode.RECORD_LIMIT
            : AcquireRecords.Mode.BATCH_OPTIMIZED;
    return new AcquireRecords.Limits(
        1 + random.nextInt(15), 5, minBytes, maxBytes, 1_000 * random.nextInt(4), mode);
  }

  private AcknowledgeRecords.Partition acknowledgements(
      String member, List<Held> held, List<AcknowledgeRecords.Type> types) {
    List<AcknowledgeRecords.Batch> batches = new ArrayList<>();
    for (int i = 0; i < held.size(); i++) {
      long offset = held.get(i).offset();
      batches.add(new AcknowledgeRecords.Batch(offset, offset, List.of(types.get(i))));
      switch (types.get(i)) {
        case ACCEPT -> history.accepted.add(offset);
        case REJECT -> history.rejected.add(offset);
        case RELEASE -> history.onReleased(offset, member, time.nowMs());
        default -> {}
      }
    }
    return new AcknowledgeRecords.Partition(ShareWorld.FIRST, batches);
  }

  /** Returns the records whose locks were renewed. */
  private List<Held> confirmed(
      AcquireRecords.Reply reply, List<Held> held, List<AcknowledgeRecords.Type> types) {
    List<Held> renewed = new ArrayList<>();
    for (int i = 0; i < held.size() && reply.acknowledged().get(0).error() == ErrorCode.NONE; i++) {
      switch (types.get(i)) {
        case ACCEPT, REJECT -> history.onConfirmed(held.get(i).offset());
        case RENEW -> renewed.add(held.get(i));
        default -> {}
      }
    }
    return renewed;
  }

  /** Returns what the member acknowledges next. */
  private List<Held> onReply(
      String member, Leader leader, AcquireRecords.Reply reply, List<Held> renewed) {
    TreeMap<Long, Held> next = new TreeMap<>();
    renewed.forEach(held -> next.put(held.offset(), held));
    for (AcquireRecords.Result result : reply.results()) {
      keyed.ifPresent(workload -> workload.onAnswer(result, leader.epoch()));
      result.records().release();
      for (AcquireRecords.Range range : result.acquired()) {
        for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
          Held held = new Held(offset, member, leader.epoch(), time.nowMs() + LOCK_MS);
          history.onDelivered(held, range.deliveryCount(), time.nowMs());
          next.put(offset, held);
        }
      }
    }
    boolean answerIsLost = fault(10);
    return answerIsLost ? List.of() : List.copyOf(next.values());
  }
}
