package io.gofka.mirror.copy;

import io.gofka.common.ErrorCode;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/**
 * One partition of a mirror's source, with real batches, as consumers see it. It has no clock and
 * no network, and knows nothing of the mirror: its owner calls the faults and carries the answers.
 * Every batch has a serial number as its timestamp, which survives compaction.
 */
public final class SimulatedSource {
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);
  private static final int NODES = 3;

  /** The offsets are -1 on error. */
  public record Answer(ErrorCode error, long logStartOffset, long highWatermark, ByteBuf records) {
    static Answer of(ErrorCode error) {
      return new Answer(error, -1, -1, Unpooled.EMPTY_BUFFER);
    }
  }

  private final Random random;
  private final List<RecordBatch> log = new ArrayList<>();
  private final List<RecordBatch> written = new ArrayList<>();
  private final Set<ByteBuf> everStored = new HashSet<>();
  private final Set<Long> lost = new HashSet<>();
  private SourceLeader leader;
  private long start;
  private long highWatermark;
  private long end;
  private int serial;

  public SimulatedSource(Random random) {
    this.random = random;
    this.leader = new SourceLeader(0, 0, new UUID(1, random.nextLong()));
  }

  /** Commits a plain batch, an idempotent one, a transactional one, or a marker. */
  public void produce(boolean needsProducerId) {
    int kind = random.nextInt(needsProducerId ? 1 : 0, 4);
    serial++;
    if (kind == 3) {
      EndTxnMarker.Type type =
          random.nextBoolean() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT;
      add(new EndTxnMarker(type, 0).batch(HEAP, 2, (short) serial, serial));
      return;
    }
    RecordBatchBuilder builder = new RecordBatchBuilder(HEAP, 128);
    if (kind > 0) {
      builder.producer(kind, (short) serial, 0);
    }
    if (kind == 2) {
      builder.transactional();
    }
    for (int i = random.nextInt(4); i >= 0; i--) {
      builder.add(serial, new byte[] {(byte) random.nextInt(8)}, new byte[random.nextInt(20)]);
    }
    add(builder.build());
  }

  private void add(ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
    batch.assign(end, leader.epoch());
    log.add(batch);
    written.add(batch);
    everStored.add(withoutEpoch(batch));
    end = batch.nextOffset();
    highWatermark = end;
  }

  /** A clean election: the new leader has everything, but its high watermark may lag. */
  public void elect() {
    leader = new SourceLeader(random.nextInt(NODES), leader.epoch() + 1, leader.topicId());
    if (!log.isEmpty() && random.nextBoolean()) {
      highWatermark = Math.max(start, log.get(random.nextInt(log.size())).baseOffset());
    }
  }

  /** The followers have fetched from the new leader. */
  public void settle() {
    highWatermark = end;
  }

  /** An unclean election, which loses up to three batches. */
  public void truncate() {
    for (int i = random.nextInt(3); i >= 0 && !log.isEmpty(); i--) {
      if (log.get(log.size() - 1).baseOffset() >= start) {
        log.remove(log.size() - 1);
        end = log.isEmpty() ? start : log.get(log.size() - 1).nextOffset();
      }
    }
    written.stream().filter(b -> b.nextOffset() > end).forEach(b -> lost.add(b.maxTimestamp()));
    settle();
    elect();
  }

  /** Removes batches, or all their records; as Kafka's cleaner, it keeps the last one. */
  public void compact() {
    BatchThinning thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
    for (int i = log.size() - 2; i >= 0; i--) {
      int fate = random.nextInt(4);
      if (fate == 0) {
        log.remove(i);
      } else if (fate == 1) {
        ByteBuf empty = Unpooled.buffer();
        thinning.writeEmpty(log.get(i), empty);
        log.set(i, new RecordBatch(empty, 0));
        everStored.add(withoutEpoch(log.get(i)));
      }
    }
  }

  /** Moves the start to any offset up to the high watermark, also into a batch. */
  public void deleteRecords() {
    start = random.nextLong(start, highWatermark + 1);
    log.removeIf(batch -> batch.nextOffset() <= start);
  }

  /** Deletes the topic, and creates one of the same name. */
  public void recreate() {
    log.clear();
    written.clear();
    start = 0;
    highWatermark = 0;
    end = 0;
    leader = new SourceLeader(leader.nodeId(), 0, new UUID(1, random.nextLong()));
  }

  public SourceLeader leader() {
    return leader;
  }

  public long logStartOffset() {
    return start;
  }

  public long logEndOffset() {
    return end;
  }

  /** The error for a request that names {@code known}. */
  public ErrorCode check(SourceLeader known) {
    if (!known.topicId().equals(leader.topicId())) {
      return ErrorCode.UNKNOWN_TOPIC_ID;
    }
    return known.equals(leader) ? ErrorCode.NONE : ErrorCode.FENCED_LEADER_EPOCH;
  }

  /** A new leader tells no latest offset while its high watermark lags (KIP-207). */
  public Optional<Long> latest() {
    return highWatermark < end ? Optional.empty() : Optional.of(end);
  }

  /** Cuts the answer at {@code maxBytes}, also within the first batch. */
  public Answer fetch(SourceLeader known, long offset, int maxBytes) {
    if (check(known) != ErrorCode.NONE) {
      return Answer.of(check(known));
    }
    if (offset < start || offset > end) {
      return Answer.of(ErrorCode.OFFSET_OUT_OF_RANGE);
    }
    ByteBuf records = Unpooled.buffer();
    for (RecordBatch batch : log) {
      if (batch.nextOffset() > offset && batch.nextOffset() <= highWatermark) {
        records.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
      }
    }
    records.writerIndex(Math.min(maxBytes, records.writerIndex()));
    return new Answer(ErrorCode.NONE, start, highWatermark, records);
  }

  public List<RecordBatch> batches() {
    return List.copyOf(log);
  }

  /** Whether the source has ever had these bytes at this offset, the leader epoch aside. */
  public boolean hasStored(RecordBatch copy) {
    return everStored.contains(withoutEpoch(copy));
  }

  /** Whether an unclean election has cut this batch off. */
  public boolean hasLost(RecordBatch copy) {
    return lost.contains(copy.maxTimestamp());
  }

  /** Whether the log has passed this offset, and deletion or compaction has removed its batch. */
  public boolean hasRemoved(long offset) {
    return offset < start
        || (offset < end
            && log.stream().noneMatch(b -> b.baseOffset() <= offset && offset < b.nextOffset()));
  }

  private static ByteBuf withoutEpoch(RecordBatch batch) {
    byte[] bytes = ByteBufUtil.getBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
    return Unpooled.wrappedBuffer(bytes).setInt(RecordBatch.PARTITION_LEADER_EPOCH_AT, 0);
  }
}
