package io.gofka.coordinator.runtime;

import static io.gofka.support.Hang.LIMIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindEpochEnds;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A log shard with one partition in memory, whose appends wait for the test. */
public final class MemoryShardVerticle extends VerticleBase {
  private final Bus bus;
  private final List<ByteBuf> batches = new CopyOnWriteArrayList<>();
  private final BlockingQueue<HeldAppend> appends = new LinkedBlockingQueue<>();
  private final List<HeldAppend> everyAppend = new CopyOnWriteArrayList<>();
  private final AtomicInteger numLoads = new AtomicInteger();
  private final AtomicInteger numReads = new AtomicInteger();
  private final AtomicLong endOffset = new AtomicLong();
  private volatile int numUncommitted;
  private volatile int leaderEpoch;
  private volatile boolean endUnknown;

  public MemoryShardVerticle(Bus bus) {
    this.bus = bus;
  }

  /** One append that the coordinator waits for. */
  public final class HeldAppend {
    private final TopicIdPartition partition;
    private final ByteBuf batch;
    private final int timeoutMs;
    private final Promise<List<AppendResult>> reply = Promise.promise();

    private HeldAppend(AppendRecords append) {
      this.partition = append.partitions().get(0).partition();
      this.timeoutMs = append.timeoutMs();
      this.batch = Unpooled.copiedBuffer(append.partitions().get(0).records());
    }

    public int numRecords() {
      return new RecordBatch(batch, 0).recordsCount();
    }

    public int timeoutMs() {
      return timeoutMs;
    }

    public void commit() {
      answer(ErrorCode.NONE, true);
    }

    /** What the coordinator is told, and whether anything was written. */
    public void answer(ErrorCode error, boolean written) {
      vertx.runOnContext(
          now -> {
            if (written) {
              new RecordBatch(batch, 0).assign(endOffset.get(), 0);
              add(batch);
            }
            reply.complete(List.of(result(error)));
          });
    }

    /** Completes when the coordinator has been answered. */
    public Future<?> answered() {
      return reply.future();
    }

    private AppendResult result(ErrorCode error) {
      return new AppendResult(partition, error, Optional.empty(), 0, 0, -1, 0, List.of());
    }
  }

  @Override
  public Future<?> start() {
    return Future.all(
        bus.serve(LogAddresses.LOG_APPEND.at(0), this::append),
        bus.serve(LogAddresses.LOG_WRITE_MARKERS.at(0), this::writeMarker),
        bus.serve(LogAddresses.LOG_READ.at(0), this::read),
        bus.serve(LogAddresses.LOG_FIND_OFFSETS.at(0), this::start),
        bus.serve(LogAddresses.LOG_FIND_EPOCH_ENDS.at(0), this::end));
  }

  /** A shard that stops answers whoever waits. */
  @Override
  public Future<?> stop() {
    everyAppend.forEach(
        held -> held.reply.tryComplete(List.of(held.result(ErrorCode.NOT_LEADER_OR_FOLLOWER))));
    return Future.succeededFuture();
  }

  // ---- for the test

  /** The next append that comes, or has come since the last call. */
  public HeldAppend nextAppend() {
    try {
      HeldAppend append = appends.poll(LIMIT_MS, TimeUnit.MILLISECONDS);
      if (append == null) {
        throw new AssertionError("nothing is appended");
      }
      return append;
    } catch (InterruptedException stopped) {
      throw new AssertionError(stopped);
    }
  }

  public boolean hasAppend() {
    return !appends.isEmpty();
  }

  /** How often somebody has begun to read the log. */
  public int numLoads() {
    return numLoads.get();
  }

  /** How many reads there were in all loads. */
  public int numReads() {
    return numReads.get();
  }

  /** So many records at the end of the log are not committed. */
  public void holdBack(int numRecords) {
    numUncommitted = numRecords;
  }

  /** Whether the log can't say where its current leader epoch ends. */
  public void endUnknown(boolean now) {
    endUnknown = now;
  }

  /** The log is led in this epoch from now on. */
  public void lead(int inLeaderEpoch) {
    leaderEpoch = inLeaderEpoch;
  }

  /** Puts a batch at the end of the log, as another coordinator may have done. */
  public void add(ByteBuf batch) {
    batches.add(batch);
    endOffset.addAndGet(new RecordBatch(batch, 0).recordsCount());
  }

  /** Takes the last batch off. */
  public void remove(ByteBuf batch) {
    batches.remove(batch);
    endOffset.addAndGet(-new RecordBatch(batch, 0).recordsCount());
  }

  // ---- for the coordinator

  private Future<List<AppendResult>> append(AppendRecords append) {
    HeldAppend held = new HeldAppend(append);
    if (append.partitions().get(0).expectedLeaderEpoch() != leaderEpoch) {
      return Future.succeededFuture(List.of(held.result(ErrorCode.FENCED_LEADER_EPOCH)));
    }
    assertEquals(-1, append.requiredAcks());
    assertEquals(AppendRecords.Origin.COORDINATOR, append.origin());
    everyAppend.add(held);
    appends.add(held);
    return held.reply.future();
  }

  /** The marker is written, but the coordinator doesn't learn that. */
  private Future<List<Written>> writeMarker(WriteTransactionMarkers write) {
    PartitionMarker marker = write.markers().get(0);
    assertEquals(leaderEpoch, marker.leaderEpoch());
    ByteBuf built =
        Batches.marker(marker.type(), marker.producerId(), marker.producerEpoch(), 0, 0);
    ByteBuf batch = Unpooled.copiedBuffer(built);
    built.release();
    new RecordBatch(batch, 0).assign(endOffset.get(), 0);
    add(batch);
    return Future.succeededFuture(
        List.of(new Written(marker.partition(), ErrorCode.REQUEST_TIMED_OUT, -1)));
  }

  private Future<List<FindOffsets.Found>> start(FindOffsets find) {
    numLoads.incrementAndGet();
    if (find.queries().get(0).currentLeaderEpoch() != leaderEpoch) {
      return Future.failedFuture(
          new ApiException(ErrorCode.UNKNOWN_LEADER_EPOCH, "not led in that epoch yet"));
    }
    return Future.succeededFuture(
        List.of(
            new FindOffsets.Found(find.queries().get(0).partition(), ErrorCode.NONE, 0, -1, 0)));
  }

  private Future<List<FindEpochEnds.EpochEnd>> end(FindEpochEnds find) {
    return Future.succeededFuture(
        List.of(
            new FindEpochEnds.EpochEnd(
                find.queries().get(0).partition(),
                ErrorCode.NONE,
                endUnknown ? -1 : 0,
                endUnknown ? -1 : endOffset.get())));
  }

  private Future<List<ReadResult>> read(ReadRecords read) {
    numReads.incrementAndGet();
    ReadRecords.PartitionRead asked = read.partitions().get(0);
    assertEquals(ReadRecords.Form.BUFFER, read.form());
    ByteBuf found = Unpooled.buffer();
    long highWatermark = endOffset.get() - numUncommitted;
    for (ByteBuf batch : batches) {
      long offset = new RecordBatch(batch, 0).baseOffset();
      if (offset >= asked.fetchOffset() && offset < highWatermark) {
        found.writeBytes(batch.duplicate());
      }
    }
    return Future.succeededFuture(
        List.of(
            new ReadResult(
                asked.partition(),
                ErrorCode.NONE,
                highWatermark,
                highWatermark,
                0,
                Payload.of(found),
                List.of(),
                Optional.empty())));
  }
}
