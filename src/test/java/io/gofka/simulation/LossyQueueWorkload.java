package io.gofka.simulation;

import static io.gofka.platform.config.TopicConfigs.GOFKA_DURABILITY;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.state.LogEpochs;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A share group on a partition that loses committed records: its two replicas are often cut off
 * from each other and elected uncleanly, and all brokers lose their power. The group's state is
 * synced, because the invariant is about a state that is ahead of its log. Each batch has one
 * record, whose timestamp is its number.
 */
final class LossyQueueWorkload extends ReplicationWorkload {
  private static final String QUEUE = "queue";
  private static final ShareMember MEMBER = new ShareMember("workers", "worker");
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  /** No record is given up, and the locks of lost answers end soon. */
  private static final BrokerConfig CONFIG =
      BrokerConfig.of(
          Map.of(
              "group.share.delivery.count.limit", "10",
              "group.share.min.record.lock.duration.ms", "1000",
              "group.share.record.lock.duration.ms", "3000"));

  /** Records below the offset need not be delivered, if their number is lower too. */
  private record Skip(long offset, long number) {}

  private final World world;
  private final LateCalls lateCalls;
  private final boolean resets;
  private final Set<OffsetAndEpoch> delivered = new HashSet<>();
  private final List<Skip> skips = new ArrayList<>();
  private final Set<List<Integer>> checkedWriters = new HashSet<>();
  private Optional<String> failure = Optional.empty();
  private long nextNumber = 1;
  private long nextAcquireId;
  private long restsUntilMicros;
  private long cutUntilMicros;
  private int stateEpoch = 1;
  private boolean started;

  LossyQueueWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.lateCalls = new LateCalls(this, 0.01 * world.between(0, 2));
    this.resets = world.chance(0.5);
    watchOnly(Map.of());
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    broker
        .services()
        .bus()
        .observe((address, message, answer) -> onRequest(broker, address, message));
    new ShareServices(this, lateCalls, CONFIG).start(broker);
  }

  private void onRequest(SimulatedBroker broker, Address<?, ?> address, Object message) {
    if (!(message instanceof StateRequest request)) {
      return;
    }
    StateOperation operation = request.operations().get(0);
    if (address.equals(ShareStateAddresses.SHARE_STATE_HERE)
        && operation instanceof Initialize reset) {
      // A reset whose log can't be asked skips whatever gets these offsets.
      boolean blind = reset.epochs().equals(LogEpochs.UNKNOWN);
      skips.add(new Skip(reset.startOffset(), blind ? Long.MAX_VALUE : nextNumber));
    } else if (address.equals(ShareStateAddresses.SHARE_STATE)
        && operation instanceof Write write) {
      onWrite(broker, write);
    }
  }

  /** Checks where each leader begins: the next election may remove what it has skipped. */
  private void onWrite(SimulatedBroker leader, Write write) {
    if (!checkedWriters.add(List.of(write.leaderEpoch(), write.stateEpoch()))) {
      return;
    }
    replicas(leader)
        .map(SimulatedReplicas::shard)
        .filter(shard -> shard.leadsInEpoch(queue()) == write.leaderEpoch())
        .flatMap(shard -> skipped(shard.rawBatches(queue(), 0), write.startOffset()))
        .ifPresent(what -> failure = failure.or(() -> Optional.of(what + " before " + write)));
  }

  /** In place of the usual faults, among which a leader seldom gets far on its own. */
  @Override
  void strike() {
    if (isHealed()) {
      return;
    }
    world.after(sessionsMicros(1, 4), this::strike);
    if (!started) {
      return;
    }
    PartitionImage state = topic(QUEUE).orElseThrow().partitions().get(0);
    List<SimulatedBroker> both =
        state.replicas().stream().flatMap(id -> broker(id).stream()).toList();
    if (both.size() == 2 && world.nowMicros() >= cutUntilMicros && world.chance(0.7)) {
      long micros = sessionsMicros(5, 40);
      cutUntilMicros = world.nowMicros() + micros;
      cut(both.get(0), both.get(1), micros, true);
    }
    if (world.chance(0.1)) {
      losePowerEverywhere();
    } else if (state.isr().size() == 1 && world.chance(0.5)) {
      broker(state.leader()).ifPresent(this::crash);
    }
  }

  private long sessionsMicros(int least, int most) {
    long session = sessionTimeoutMs() * World.MILLIS;
    return world.between(least * session, most * session);
  }

  @Override
  boolean choosesOs() {
    return true;
  }

  // ---- clients

  @Override
  void startClients() {
    Map<String, String> unclean =
        Map.of(
            "min.insync.replicas",
            "1",
            "unclean.leader.election.enable",
            "true",
            "retention.ms",
            "-1");
    Map<String, String> synced =
        Map.of("min.insync.replicas", "1", GOFKA_DURABILITY.name(), "fsync");
    dataClients().createTopic(Requests.topic(QUEUE, 1, 2, unclean));
    dataClients().createTopic(Requests.topic(TopicImage.SHARE_GROUP_STATE, 1, 3, synced));
    initialize();
  }

  private void initialize() {
    if (topic(QUEUE).isEmpty()) {
      soon(this::initialize);
      return;
    }
    atLeader(broker -> reset(broker, 1, 0))
        .onComplete(
            done -> {
              started = done.succeeded() && done.result();
              if (started) {
                produce();
                fetch(List.of());
                maybeReset();
              } else {
                soon(this::initialize);
              }
            });
  }

  private Future<Boolean> reset(SimulatedBroker at, int epoch, long offset) {
    var key = new ShareKey(MEMBER.groupId(), new PartitionId(queue().topicId(), 0));
    return at.services()
        .bus()
        .request(
            ShareStateAddresses.SHARE_STATE, StateRequest.of(new Initialize(key, epoch, offset)))
        .map(results -> results.get(0).succeeded());
  }

  /** The member stays away for a while; sometimes its group is then reset to the log's end. */
  private void maybeReset() {
    if (isHealed()) {
      return;
    }
    world.after(sessionsMicros(4, 12), this::maybeReset);
    restsUntilMicros = world.nowMicros() + sessionsMicros(1, 6);
    if (resets) {
      int epoch = ++stateEpoch;
      leadersEnd().ifPresent(end -> atLeader(broker -> reset(broker, epoch, end)));
    }
  }

  private Optional<Long> leadersEnd() {
    return broker(topic(QUEUE).orElseThrow().partitions().get(0).leader())
        .flatMap(this::replicas)
        .map(SimulatedReplicas::shard)
        .filter(shard -> shard.has(queue()))
        .map(shard -> shard.highWatermark(queue()));
  }

  private void produce() {
    if (dataClients().isStopped()) {
      return;
    }
    soon(this::produce);
    atLeader(
        broker -> {
          var batch = new RecordBatchBuilder(HEAP);
          batch.add(nextNumber++, null, new byte[1]);
          var append = new PartitionAppend(queue(), batch.build());
          return broker
              .services()
              .bus()
              .request(
                  LogAddresses.LOG_APPEND.at(0),
                  new AppendRecords(List.of(append), Origin.CLIENT, (short) 1, 1));
        });
  }

  private void fetch(List<AcknowledgeRecords.Batch> accepted) {
    if (world.nowMicros() < restsUntilMicros) {
      soon(() -> fetch(accepted));
      return;
    }
    var request =
        new AcquireRecords(
            ++nextAcquireId,
            MEMBER,
            accepted.isEmpty()
                ? List.of()
                : List.of(new AcknowledgeRecords.Partition(queue(), accepted)),
            List.of(queue()),
            new AcquireRecords.Limits(50, 50, 1, 1 << 20, 100, AcquireRecords.Mode.RECORD_LIMIT));
    atLeader(
            broker ->
                broker
                    .services()
                    .bus()
                    .request(ShareAddresses.SHARE_ACQUIRE.at(0), request)
                    .map(this::process))
        .otherwise(List.of())
        .onSuccess(next -> soon(() -> fetch(next)));
  }

  private List<AcknowledgeRecords.Batch> process(AcquireRecords.Reply reply) {
    List<AcknowledgeRecords.Batch> accepted = new ArrayList<>();
    for (AcquireRecords.Result result : reply.results()) {
      for (int at = 0; at < result.records().size(); ) {
        ByteBuf bytes = (ByteBuf) result.records().part();
        RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex() + at);
        at += batch.sizeInBytes();
        long offset = batch.baseOffset();
        if (result.acquired().stream()
            .anyMatch(range -> range.firstOffset() <= offset && offset <= range.lastOffset())) {
          delivered.add(placeOf(batch));
          accepted.add(
              new AcknowledgeRecords.Batch(
                  offset, offset, List.of(AcknowledgeRecords.Type.ACCEPT)));
        }
      }
      result.records().release();
    }
    return accepted;
  }

  private static OffsetAndEpoch placeOf(RecordBatch batch) {
    return new OffsetAndEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
  }

  private TopicIdPartition queue() {
    return topic(QUEUE).orElseThrow().partition(0);
  }

  private <R> Future<R> atLeader(Function<SimulatedBroker, Future<R>> request) {
    return dataClients()
        .ask(QUEUE, 0)
        .flatMap(state -> broker(state.leader()))
        .map(leader -> lateCalls.ask(dataClients().machine(), leader, () -> request.apply(leader)))
        .orElseGet(() -> Future.failedFuture("no leader"));
  }

  private void soon(Runnable action) {
    world.after(world.about(dataClients().gapMicros()), action);
  }

  // ---- at the end

  /**
   * A record of the final log, or of an earlier leader's, that the group should have got, and
   * hasn't.
   */
  Optional<String> skipped() {
    Optional<List<RecordBatch>> log = started ? committedLog(QUEUE, 0) : Optional.empty();
    if (log.isEmpty()) {
      return Optional.of("the queue has no committed log");
    }
    return failure.or(() -> skipped(log.get(), Long.MAX_VALUE));
  }

  private Optional<String> skipped(List<RecordBatch> log, long belowOffset) {
    return log.stream()
        .filter(batch -> batch.baseOffset() < belowOffset)
        .filter(batch -> !delivered.contains(placeOf(batch)))
        .filter(
            batch ->
                skips.stream()
                    .noneMatch(
                        skip ->
                            batch.baseOffset() < skip.offset && batch.maxTimestamp() < skip.number))
        .findFirst()
        .map(batch -> placeOf(batch) + " is not delivered; resets: " + skips);
  }

  /** Records that the group has got, and that the log doesn't have any more. */
  long numLost() {
    Set<OffsetAndEpoch> lost = new HashSet<>(delivered);
    committedLog(QUEUE, 0).orElseThrow().forEach(batch -> lost.remove(placeOf(batch)));
    return lost.size();
  }

  /** Resets that have to move back when the log loses its end. */
  long numResetsWithEpoch() {
    return skips.stream().filter(skip -> skip.number < Long.MAX_VALUE).count();
  }
}
