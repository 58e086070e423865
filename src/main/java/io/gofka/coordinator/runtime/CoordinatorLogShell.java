package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.FindEpochEnds;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.WireException;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.LogRecord;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.RecordReader;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * One partition of a coordinator's topic as the coordinator reads and writes it: over the bus, from
 * the log shard that owns it. Part of {@link PartitionCoordinatorShell}.
 */
final class CoordinatorLogShell<R> {
  private static final Logger LOG = Loggers.of(CoordinatorLogShell.class);

  /**
   * Maximum size of one read while loading. The event loop serves other coordinators and the votes
   * of controllers between two reads.
   */
  private static final int MAX_LOAD_READ_BYTES = 128 * 1024;

  /** How long a read waits for records that are not committed yet. */
  private static final int LOAD_READ_WAIT_MS = 500;

  /**
   * How long an append may wait for the in-sync replicas. After that, its outcome is unknown and
   * the log has to be loaded again. This time is long because no request is served during a load,
   * and a load waits for the same replicas.
   */
  private static final int MAX_APPEND_WAIT_MS = 300_000;

  /**
   * For keys, values and batches. The garbage collector frees a batch that is never released: an
   * append can end after the coordinator has stopped, and the bus may then drop its answer.
   */
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  /** Ids for the reads of all coordinators. Those of client connections count up from 0. */
  private static final AtomicLong NEXT_READ_ID = new AtomicLong(Long.MIN_VALUE);

  private final Bus bus;
  private final TopicIdPartition partition;
  private final int leaderEpoch;
  private final int shard;
  private final CoordinatorSettings settings;
  private final RecordCodec<R> codec;
  private final Compression compression;

  CoordinatorLogShell(
      Bus bus,
      LogShards shards,
      TopicIdPartition partition,
      int leaderEpoch,
      CoordinatorSettings settings,
      RecordCodec<R> codec) {
    this.bus = bus;
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
    this.shard = shards.of(partition);
    this.settings = settings;
    this.codec = codec;
    this.compression = Compression.of(settings.compression());
  }

  // ---- reading

  /**
   * Reads all records that the log had when this was called, in order; completes with their number.
   * Waits until all of them are committed, because the next leader might not have the others. Their
   * writers may have got an error; they count all the same.
   *
   * @param isWanted asked before each read; the load fails when it isn't wanted any more
   */
  Future<Long> load(StateMachine<R> machine, BooleanSupplier isWanted) {
    return logStartOffset()
        .compose(start -> logEndOffset().compose(end -> load(start, end, 0, machine, isWanted)));
  }

  private Future<Long> logStartOffset() {
    FindOffsets earliest =
        new FindOffsets(
            List.of(new FindOffsets.Query(partition, leaderEpoch, FindOffsets.EARLIEST)),
            IsolationLevel.READ_UNCOMMITTED);
    return bus.request(LogAddresses.LOG_FIND_OFFSETS.at(shard), earliest)
        .map(
            found -> {
              check(found.get(0).error(), "log start offset");
              return found.get(0).offset();
            });
  }

  /** The end of the current leader epoch is the end of the log, committed or not. */
  private Future<Long> logEndOffset() {
    FindEpochEnds current =
        new FindEpochEnds(List.of(new FindEpochEnds.Query(partition, leaderEpoch, leaderEpoch)));
    return bus.request(LogAddresses.LOG_FIND_EPOCH_ENDS.at(shard), current)
        .map(
            ends -> {
              check(ends.get(0).error(), "log end offset");
              if (ends.get(0).endOffset()
                  < 0) { // Otherwise the log would be taken for an empty one.
                throw new ApiException(
                    ErrorCode.UNKNOWN_LEADER_EPOCH, "the log doesn't know epoch " + leaderEpoch);
              }
              return ends.get(0).endOffset();
            });
  }

  private Future<Long> load(
      long fetchOffset,
      long endOffset,
      long numRecords,
      StateMachine<R> machine,
      BooleanSupplier isWanted) {
    if (fetchOffset >= endOffset) {
      machine.onReplayOffset(fetchOffset);
      return Future.succeededFuture(numRecords);
    }
    if (!isWanted.getAsBoolean()) {
      return Future.failedFuture(
          new ApiException(ErrorCode.NOT_COORDINATOR, "the coordinator was closed"));
    }
    int maxBytes = Math.min(settings.loadBufferSize(), MAX_LOAD_READ_BYTES);
    ReadRecords read =
        new ReadRecords(
            NEXT_READ_ID.getAndIncrement(),
            List.of(new PartitionRead(partition, fetchOffset, maxBytes, leaderEpoch, -1)),
            1,
            maxBytes,
            LOAD_READ_WAIT_MS,
            IsolationLevel.READ_UNCOMMITTED,
            ReadRecords.Form.BUFFER);
    return bus.request(LogAddresses.LOG_READ.at(shard), read)
        .compose(
            results -> {
              Replayed replayed = replay(results.get(0), fetchOffset, machine);
              return load(
                  replayed.nextOffset,
                  endOffset,
                  numRecords + replayed.numRecords,
                  machine,
                  isWanted);
            });
  }

  private record Replayed(long nextOffset, long numRecords) {}

  private Replayed replay(ReadResult result, long fetchOffset, StateMachine<R> machine) {
    try {
      check(result.error(), "read at " + fetchOffset);
      return replay((ByteBuf) result.records().part(), fetchOffset, machine);
    } finally {
      result.records().release();
    }
  }

  private Replayed replay(ByteBuf bytes, long fetchOffset, StateMachine<R> machine) {
    long nextOffset = fetchOffset;
    long numRecords = 0;
    int at = bytes.readerIndex();
    while (bytes.writerIndex() - at >= RecordBatch.HEADER_BYTES) {
      RecordBatch batch = new RecordBatch(bytes, at);
      if (batch.sizeInBytes() > bytes.writerIndex() - at) {
        break; // The read ends within this batch; the next one begins with it.
      }
      machine.onReplayOffset(batch.baseOffset());
      if (batch.isControl()) {
        // Compaction empties a marker only after all records of its transaction.
        EndTxnMarker.in(batch)
            .ifPresent(marker -> machine.replayMarker(batch.producerId(), marker.type()));
      } else if (batch.isTransactional()) {
        numRecords +=
            replay(batch, record -> machine.replayInTransaction(batch.producerId(), record));
      } else {
        numRecords += replay(batch, machine::replay);
      }
      nextOffset = batch.nextOffset();
      at += batch.sizeInBytes();
    }
    return new Replayed(nextOffset, numRecords);
  }

  private long replay(RecordBatch batch, Consumer<R> replay) {
    long numRecords = 0;
    try (RecordReader records = new RecordReader(batch)) {
      while (records.next()) {
        LogRecord record = records.record();
        numRecords++;
        decode(record).ifPresent(replay);
      }
    } catch (ApiException unreadable) {
      // Without this batch, the state would silently be an older one. Retries can't repair it.
      throw new UnreadableLogException(
          "the batch at offset "
              + batch.baseOffset()
              + " cannot be read: "
              + unreadable.getMessage());
    }
    return numRecords;
  }

  /** Skips an unreadable record, so that those of all other keys can be used. */
  private Optional<R> decode(LogRecord record) {
    if (record.key().isEmpty()) {
      LOG.error("{}: the record at offset {} has no key", partition, record.offset());
      return Optional.empty();
    }
    try {
      return codec.read(record.key().get(), record.value());
    } catch (WireException unreadable) {
      LOG.error(
          "{}: the record at offset {} cannot be read: {}",
          partition,
          record.offset(),
          unreadable.getMessage());
      return Optional.empty();
    }
  }

  private static void check(ErrorCode error, String what) {
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, what + ": " + error);
    }
  }

  // ---- writing

  /** Starts a batch: {@link #add} records to it, then {@link #append} it. */
  RecordBatchBuilder newBatch() {
    return new RecordBatchBuilder(HEAP).compression(compression);
  }

  void add(RecordBatchBuilder batch, List<R> records, long timestampMs) {
    for (R record : records) {
      ByteBuf key = codec.key(HEAP, record);
      Optional<ByteBuf> value = codec.value(HEAP, record);
      batch.add(timestampMs, Optional.of(key), value);
      key.release();
      value.ifPresent(ByteBuf::release);
    }
  }

  /** Completes with NONE when the batch is committed, otherwise with the error. Doesn't fail. */
  Future<ErrorCode> append(RecordBatchBuilder builder, OptionalLong expectedOffset) {
    ByteBuf batch = builder.build();
    AppendRecords append =
        new AppendRecords(
            List.of(new PartitionAppend(partition, batch, leaderEpoch, expectedOffset)),
            Origin.COORDINATOR,
            (short) -1,
            MAX_APPEND_WAIT_MS);
    return bus.request(LogAddresses.LOG_APPEND.at(shard), append)
        .transform(
            outcome -> {
              batch.release();
              return Future.succeededFuture(
                  outcome.succeeded() ? error(outcome.result()) : error(outcome.cause()));
            });
  }

  /** Writes the marker in this leader epoch only. Doesn't fail. */
  Future<Written> append(PartitionMarker marker) {
    WriteTransactionMarkers write =
        new WriteTransactionMarkers(List.of(marker.inLeaderEpoch(leaderEpoch)));
    return bus.request(LogAddresses.LOG_WRITE_MARKERS.at(shard), write)
        .map(results -> results.get(0))
        .otherwise(cause -> new Written(partition, error(cause), -1));
  }

  private static ErrorCode error(List<AppendResult> results) {
    return results.get(0).error();
  }

  static ErrorCode error(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused.errorCode()
        : ErrorCode.UNKNOWN_SERVER_ERROR;
  }

  @Override
  public String toString() {
    return partition + " (leader epoch " + leaderEpoch + ")";
  }
}
