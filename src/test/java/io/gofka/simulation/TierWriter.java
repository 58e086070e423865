package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.simulation.TierHistory.Entry;
import io.gofka.simulation.TierWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.List;
import java.util.Optional;

/**
 * The producers of one partition at one broker, whenever that takes itself for the leader. They go
 * on from their last batches on its branch, or repeat them, so that no lost record excuses a wrong
 * answer. They also stand in for their coordinator: an epoch's number decides its transactions.
 */
final class TierWriter {
  /** Of the producers, whose ids end in these numbers. */
  private static final int[] TURNS = {0, 0, 0, 0, 0, 0, 1, 2, 2, 2, 2, 2, 3};

  private static final int PRODUCERS = 4;
  private static final int FIRST_TRANSACTIONAL = 2;
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final TierWorkload workload;
  private final World world;
  private final SimulatedBroker broker;
  private final int index;
  private final TierHistory history;
  private boolean isWaiting;

  TierWriter(TierWorkload workload, SimulatedBroker broker, int index) {
    this.workload = workload;
    this.world = broker.world();
    this.broker = broker;
    this.index = index;
    this.history = workload.history(index);
  }

  static EndTxnMarker.Type outcome(int producerEpoch) {
    return producerEpoch % 2 == 0 ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT;
  }

  /** Its transactions last long, and its last batch is often only in the bucket. */
  private static boolean isRare(long producerId) {
    return producerId % 2 == 1;
  }

  /** Until the broker's process ends. */
  void start() {
    broker.afterwards(world.about(600 * World.MILLIS), this::start);
    SimulatedShard shard = workload.replicas(broker).map(SimulatedReplicas::shard).orElse(null);
    if (shard == null) {
      return; // It is closing its logs.
    }
    TopicIdPartition id = workload.id(index).orElse(null);
    if (id == null || isWaiting || shard.leadsInEpoch(id) < 0) {
      return;
    }
    List<Open> open = shard.openTransactions(id);
    Open one = open.isEmpty() ? null : open.get((int) world.between(0, open.size() - 1));
    if (one != null
        && (!workload.isWriting() || world.chance(isRare(one.producerId()) ? 0.1 : 0.3))) {
      var marker =
          new PartitionMarker(
              id, one.producerId(), one.epoch(), MarkerEpoch.SAME, 0, outcome(one.epoch()));
      shard.writeMarkers(
          new WriteTransactionMarkers(List.of(marker.inLeaderEpoch(shard.leadsInEpoch(id)))),
          written -> {});
    } else if (workload.isWriting()) {
      write(shard, id, nextProducer(shard.standing(id).orElseThrow().logStartOffset()));
    }
  }

  /** Prefers a producer that can repeat a batch from the bucket, since that chance soon passes. */
  private int nextProducer(long localStartOffset) {
    for (int producer = 0; producer < PRODUCERS; producer++) {
      boolean canRepeat =
          batchesOf(producer).stream()
              .limit(1)
              .anyMatch(
                  last ->
                      !last.batch.isControl()
                          && last.end() <= localStartOffset
                          && history.mayBeInFlight(last));
      if (canRepeat && world.chance(0.5)) {
        return producer;
      }
    }
    return TURNS[(int) world.between(0, TURNS.length - 1)];
  }

  /** The newest batch first. */
  private List<Entry> batchesOf(int producer) {
    return history.last(broker).stream()
        .flatMap(it -> it.backTo(history.start()))
        .filter(it -> it.batch.baseOffset() >= history.start())
        .filter(it -> it.batch.producerId() % PRODUCERS == producer)
        .filter(it -> workload.isOwnProducer(it.batch.producerId()))
        .toList();
  }

  private void write(SimulatedShard shard, TopicIdPartition id, int producer) {
    workload.onTouched(broker);
    List<Entry> own = batchesOf(producer);
    Entry last = own.stream().filter(it -> !it.batch.isControl()).findFirst().orElse(null);
    if (last == null) {
      long producerId = workload.nextProducerNumber() * PRODUCERS + producer;
      send(shard, id, batch(producerId, (int) world.between(0, 1), 0), Optional.empty());
      return;
    }
    long producerId = last.batch.producerId();
    boolean hasEnded =
        own.stream().anyMatch(it -> it.end() > last.end() && it.batch.producerId() == producerId);
    if (!hasEnded && world.chance(isRare(producerId) ? 0.6 : 0.15) && history.mayBeInFlight(last)) {
      if (last.end() <= shard.standing(id).orElseThrow().logStartOffset()) {
        workload.count(Situation.REPEATED_FROM_THE_BUCKET);
      }
      ByteBuf again = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(last.bytes));
      send(shard, id, again.setLong(0, 0), Optional.of(last)); // A producer's base offset is 0.
      return;
    }
    int lastEpoch = last.batch.producerEpoch();
    // No transaction begins in an epoch that its producer has left on another branch.
    int epoch = hasEnded ? history.latestEpoch(producerId) + (int) world.between(0, 2) : lastEpoch;
    int sequence = epoch > lastEpoch ? 0 : last.batch.baseSequence() + last.batch.recordsCount();
    send(shard, id, batch(producerId, epoch, sequence), Optional.empty());
  }

  private ByteBuf batch(long producerId, int epoch, int sequence) {
    var builder = new RecordBatchBuilder(HEAP).producer(producerId, (short) epoch, sequence);
    if (producerId % PRODUCERS >= FIRST_TRANSACTIONAL) {
      builder.transactional();
    }
    long timestampMs = workload.dataClients().machine().timestampMs() - world.between(0, 2_000);
    for (long left = world.between(1, 3); left > 0; left--) {
      builder.add(timestampMs, Optional.empty(), Optional.of(Batches.utf8("v" + world.events())));
    }
    return builder.build();
  }

  private static boolean isOfUnknownProducer(AppendResult result) {
    return result.errorMessage().orElse("").contains("is unknown to this leader");
  }

  private void send(
      SimulatedShard shard, TopicIdPartition id, ByteBuf bytes, Optional<Entry> repeated) {
    isWaiting = true;
    var append = new PartitionAppend(id, bytes, shard.leadsInEpoch(id));
    var transaction = Optional.of(new Transaction("t", Optional.empty()));
    shard.append(
        new AppendRecords(List.of(append), Origin.CLIENT, (short) 1, 1_000, "", transaction),
        results -> {
          isWaiting = false;
          AppendResult result = results.get(0);
          broker.trace("answers %s with %s", new RecordBatch(bytes, 0), result);
          boolean isRight =
              result.error() == ErrorCode.NONE
                  ? repeated.stream().allMatch(it -> it.batch.baseOffset() == result.baseOffset())
                  : DataClients.RETRIABLE.contains(result.error())
                      && (repeated.isEmpty() || !isOfUnknownProducer(result));
          if (!isRight) {
            throw new Violation(
                "a leader knows its producers and their repeated batches",
                "%s answers %s; repeated is %s".formatted(broker.name(), result, repeated));
          }
        });
  }
}
