package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One partition on three brokers, with {@code min.insync.replicas} of 2. Only a {@link
 * FaultSequence} writes and causes faults. A step returns after the virtual time that it needs.
 */
final class SequenceWorkload extends ReplicationWorkload {
  private static final int MAX_SESSIONS_PER_STEP = 20;
  private static final long PRODUCER_ID = 100;

  private final World world;
  private boolean losesAnswers;
  private int nextValue;

  SequenceWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    watchOnly(Map.of(TOPIC, List.of(new CommittedRecords(TOPIC, batch -> {}))));
  }

  @Override
  int minInsyncReplicas() {
    return 2;
  }

  @Override
  void startClients() {
    await("active brokers", () -> brokers().stream().allMatch(SimulatedBroker::isActive));
    dataClients().createTopic(Requests.topic(TOPIC, 1, 3, topicConfigs()));
    await("all replicas", () -> missing().isEmpty());
    awaitLeader(replica(0));
    writeCommitted(replica(0));
  }

  @Override
  void strike() {}

  @Override
  boolean losesAnswer() {
    return losesAnswers;
  }

  @Override
  public void heal() {
    super.heal();
    losesAnswers = false;
    brokers().forEach(broker -> broker.limitMetadata(Long.MAX_VALUE));
  }

  /** By its position in the assignment, which is also the order of elections. */
  SimulatedBroker replica(int position) {
    return broker(state().replicas().get(position)).orElseThrow();
  }

  private PartitionImage state() {
    return topic(TOPIC).orElseThrow().partitions().get(0);
  }

  private TopicIdPartition partition() {
    return topic(TOPIC).orElseThrow().partition(0);
  }

  private SimulatedShard shard(SimulatedBroker broker) {
    return replicas(broker).orElseThrow().shard();
  }

  // ---- faults, which last until the healing

  void disconnect(SimulatedProcess process, SimulatedProcess... others) {
    for (SimulatedProcess other : others) {
      cluster().network().cut(process.index(), other.index(), true);
      cluster().network().cut(other.index(), process.index(), true);
    }
    await("broken streams", () -> !streams().isAnyOpenAcrossACut());
  }

  void disconnectFromController(SimulatedBroker broker) {
    disconnect(broker, cluster().nodes().get(0));
  }

  void stallControllerDisk(int sessions) {
    cluster().stallDisksUntil(world.nowMicros() + sessions * sessionMicros());
  }

  void reconnectAll() {
    cluster().network().heal();
  }

  /** The controller executes commands, but their senders get a timeout. */
  void loseControllerAnswers() {
    losesAnswers = true;
  }

  /** The broker gets the current metadata and nothing later. Its heartbeats go on. */
  void freezeMetadata(SimulatedBroker broker) {
    broker.limitMetadata(agreed().image().metadataOffset());
  }

  /** Calls to the broker and answers for it arrive just before their timeout. */
  void delayMessagesTo(SimulatedBroker broker) {
    long untilMicros = world.nowMicros() + sessionMicros() * 9 / 10;
    brokers()
        .forEach(other -> cluster().network().clog(other.index(), broker.index(), untilMicros));
  }

  // ---- clients

  void writeCommitted(SimulatedBroker leader) {
    require(ErrorCode.NONE, write(leader, -1, batch()));
  }

  /** A committed batch that just fits into the smallest segments. */
  void writeLarge(SimulatedBroker leader) {
    require(ErrorCode.NONE, write(leader, -1, batch("v".repeat(2_500))));
  }

  /** With {@code acks=1}. */
  void writeLocally(SimulatedBroker leader) {
    require(ErrorCode.NONE, write(leader, 1, batch()));
  }

  /** With {@code acks=all}, which may fail. */
  void tryWrite(SimulatedBroker leader) {
    write(leader, -1, batch());
  }

  void writeIdempotently(SimulatedBroker leader, int sequence, ErrorCode expected) {
    require(expected, write(leader, -1, batch().producer(PRODUCER_ID, (short) 0, sequence)));
  }

  private static void require(ErrorCode expected, AppendResult result) {
    if (result.error() != expected) {
      throw new Violation("producers get the right answer", result + " instead of " + expected);
    }
  }

  private RecordBatchBuilder batch() {
    return batch("v");
  }

  private RecordBatchBuilder batch(String prefix) {
    return new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
        .add(
            dataClients().machine().timestampMs(),
            Optional.empty(),
            Optional.of(Batches.utf8(prefix + nextValue++)));
  }

  private AppendResult write(SimulatedBroker leader, int acks, RecordBatchBuilder batch) {
    ByteBuf built = batch.build();
    var append = new AppendRecords.PartitionAppend(partition(), Unpooled.copiedBuffer(built));
    built.release();
    var request =
        new AppendRecords(
            List.of(append),
            AppendRecords.Origin.CLIENT,
            (short) acks,
            (int) (3 * sessionTimeoutMs()));
    List<AppendResult> results = new ArrayList<>();
    shard(leader).append(request, results::addAll);
    await("the answer to a write", () -> !results.isEmpty());
    AppendResult result = results.get(0);
    if (acks == -1 && result.error() == ErrorCode.NONE) {
      onTouched(leader);
      acknowledged(leader, TOPIC, 0, result.baseOffset(), result.baseOffset());
    }
    return result;
  }

  void deleteAllRecords(SimulatedBroker leader) {
    long endOffset = shard(leader).logEndOffset(partition());
    mayDelete(0, endOffset);
    var deletion = new DeleteRecordsBefore.Deletion(partition(), endOffset);
    shard(leader)
        .deleteRecords(new DeleteRecordsBefore(List.of(deletion), patienceMs()), deleted -> {});
    await(
        "the deletion",
        () -> shard(leader).standing(partition()).orElseThrow().logStartOffset() == endOffset);
  }

  void reassign(SimulatedBroker first, SimulatedBroker second) {
    int epoch = state().partitionEpoch();
    first
        .services()
        .ask(
            Commands.ALTER_PARTITION_REASSIGNMENTS,
            Requests.move(new TopicPartition(TOPIC, 0), List.of(idOf(first), idOf(second))),
            patienceMs());
    await("the reassignment", () -> state().partitionEpoch() > epoch);
  }

  /** Asks as a coordinator does after the end of its lease. */
  Future<Verdict> confirmLeadership(SimulatedBroker broker) {
    int epoch = shard(broker).leadsInEpoch(partition());
    if (epoch < 0) {
      throw new Violation("the sequence reaches its situation", broker.name() + " has resigned");
    }
    return broker
        .services()
        .bus()
        .request(ReplicaAddresses.CONFIRM_LEADERSHIP, new LeadershipClaim(partition(), epoch));
  }

  void requireUnconfirmed(SimulatedBroker formerLeader) {
    Future<Verdict> verdict = confirmLeadership(formerLeader);
    await("a verdict", verdict::isComplete);
    if (verdict.result() == Verdict.CONFIRMED) {
      throw new Violation(
          "a replaced leader isn't confirmed", formerLeader.name() + " in " + state());
    }
  }

  // ---- waiting

  void awaitLeader(SimulatedBroker broker) {
    await(
        broker.name() + " as leader",
        () -> shard(broker).leadsInEpoch(partition()) == state().leaderEpoch());
  }

  void awaitSuccessorOf(SimulatedBroker broker) {
    await("an election", () -> state().hasLeader() && state().leader() != idOf(broker));
    awaitLeader(broker(state().leader()).orElseThrow());
  }

  void awaitIsrSize(int size) {
    await("an ISR of " + size, () -> state().isr().size() == size);
  }

  void await(String what, BooleanSupplier condition) {
    long deadlineMicros = world.nowMicros() + MAX_SESSIONS_PER_STEP * sessionMicros();
    while (!condition.getAsBoolean()) {
      if (world.nowMicros() > deadlineMicros) {
        throw new Violation("the sequence reaches its situation", "waited in vain for " + what);
      }
      passSessions(0.01);
    }
  }

  private long sessionMicros() {
    return sessionTimeoutMs() * World.MILLIS;
  }
}
