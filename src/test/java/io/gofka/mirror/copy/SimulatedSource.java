package io.gofka.mirror.copy;

import io.gofka.common.ErrorCode;
import io.gofka.log.Batches;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.BatchThinning.Horizon;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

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

    /** As a source would send it that forms its batches anew. */
    public Answer reformed(long fetchOffset, Random random) {
      var batches = ReformedBatches.of(records.nioBuffer(), fetchOffset, random);
      return new Answer(error, logStartOffset, highWatermark, Unpooled.copiedBuffer(batches));
    }
  }

  private final Random random;
  private final List<RecordBatch> log = new ArrayList<>();
  private final List<RecordBatch> written = new ArrayList<>();
  private final List<RecordBatch> everWritten = new ArrayList<>();
  private final Set<ByteBuf> everStored = new HashSet<>();
  private final Set<Long> lost = new HashSet<>();
  private final Map<Long, Integer> epochs = new HashMap<>();
  private final Map<Long, Integer> sequences = new HashMap<>();
  private SourceLeader leader;
  private long start;
  private long highWatermark;
  private long end;
  private int serial;
  private boolean keepsLastBatch = true;

  public SimulatedSource(Random random, UUID topicId) {
    this.random = random;
    this.leader = new SourceLeader(0, 0, topicId);
  }

  /**
   * Commits a plain batch, an idempotent one, a transactional one, or a marker. Idempotent
   * producers have the ids that the brokers of any new cluster give first. Each key is in use for a
   * while.
   */
  public void produce(boolean needsProducerId) {
    int kind = random.nextInt(needsProducerId ? 1 : 0, 5);
    long id = kind == 1 ? ProducerIdBlock.SIZE * random.nextLong(4) : 11 + random.nextLong(2);
    if (kind == 4 && openTransactions().containsKey(id)) {
      endTransaction(id);
      return;
    }
    serial++;
    int count = 1 + random.nextInt(3);
    RecordBatchBuilder builder = new RecordBatchBuilder(HEAP, 128);
    if (kind > 0) {
      builder.producer(id, epoch(id), sequences.merge(id, count, Integer::sum) - count);
    }
    if (kind > 1) {
      builder.transactional();
    }
    for (int i = 0; i < count; i++) {
      builder.add(
          serial,
          Optional.of(Batches.utf8("k" + (serial / 3 + random.nextInt(5)))),
          random.nextInt(4) == 0 ? Optional.empty() : Optional.of(Batches.utf8("v" + serial)));
    }
    add(builder.build());
  }

  /** Commits a plain batch with one record. */
  public void produce(String key, Optional<String> value) {
    RecordBatchBuilder builder = new RecordBatchBuilder(HEAP, 128);
    builder.add(++serial, Optional.of(Batches.utf8(key)), value.map(Batches::utf8));
    add(builder.build());
  }

  /** Adds a batch with one record to a producer's transaction. */
  public void produce(long producerId, String key, String value) {
    RecordBatchBuilder builder = new RecordBatchBuilder(HEAP, 128);
    builder
        .producer(producerId, epoch(producerId), sequences.merge(producerId, 1, Integer::sum) - 1)
        .transactional();
    builder.add(++serial, Optional.of(Batches.utf8(key)), Optional.of(Batches.utf8(value)));
    add(builder.build());
  }

  /** Commits a plain batch with one record, and a real time in place of the serial number. */
  public void produceAt(long timestampMs) {
    RecordBatchBuilder builder = new RecordBatchBuilder(HEAP, 128);
    builder.add(timestampMs, Optional.empty(), Optional.of(Batches.utf8("v" + ++serial)));
    add(builder.build());
  }

  private short epoch(long producerId) {
    return epochs.getOrDefault(producerId, 0).shortValue();
  }

  private void endTransaction(long id) {
    endTransaction(id, random.nextBoolean() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT);
  }

  /** Each marker begins a producer epoch (KIP-890). */
  public void endTransaction(long id, EndTxnMarker.Type type) {
    epochs.merge(id, 1, Integer::sum);
    sequences.remove(id);
    add(new EndTxnMarker(type, 0).batch(HEAP, id, epoch(id), ++serial));
  }

  public void endTransactions() {
    openTransactions().keySet().forEach(this::endTransaction);
  }

  /** Their first offsets, by producer id. */
  private Map<Long, Long> openTransactions() {
    Map<Long, Long> open = new TreeMap<>();
    for (RecordBatch batch : written) {
      if (batch.isControl()) {
        open.remove(batch.producerId());
      } else if (batch.isTransactional()) {
        open.putIfAbsent(batch.producerId(), batch.baseOffset());
      }
    }
    return open;
  }

  /** As if so many records had been written, and compaction had removed them. */
  public void leap(long offsets) {
    end += offsets;
    produce(true);
  }

  private void add(ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
    batch.assign(end, leader.epoch());
    log.add(batch);
    written.add(batch);
    everWritten.add(batch);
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
    written.removeIf(batch -> batch.nextOffset() > end);
    settle();
    elect();
  }

  /**
   * As Kafka's cleaner: removes aborted and replaced records before the first open transaction and
   * the last batch. Tombstones, and markers without records, stay for {@code retentionMs} more.
   */
  public void compact(long timestampMs, long retentionMs) {
    long limit = Math.min(lastStableOffset(), keepsLastBatch ? end - 1 : end);
    List<RecordBatch> dirty = log.stream().filter(batch -> batch.nextOffset() <= limit).toList();
    Map<Long, EndTxnMarker.Type> outcomes = new HashMap<>();
    Map<ByteBuf, Long> newest = new HashMap<>();
    for (int i = log.size() - 1; i >= 0; i--) {
      RecordBatch batch = log.get(i);
      if (batch.isControl()) {
        outcomes.put(batch.producerId(), EndTxnMarker.in(batch).orElseThrow().type());
      } else if (i < dirty.size() && outcomes.get(batch.producerId()) != EndTxnMarker.Type.ABORT) {
        try (RawRecords records = new RawRecords(batch)) {
          while (records.next()) {
            newest.merge(key(records), records.offset(), Math::max);
          }
        }
      }
    }
    BatchThinning thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
    Set<Long> withRecords = new HashSet<>();
    List<RecordBatch> kept = new ArrayList<>();
    for (RecordBatch batch : dirty) {
      boolean expires = batch.hasDeleteHorizon() && batch.deleteHorizonMs() <= timestampMs;
      Predicate<RawRecords> keeps =
          it -> newest.getOrDefault(key(it), -1L) == it.offset() && (it.hasValue() || !expires);
      Horizon horizon = Horizon.WITH_TOMBSTONES;
      if (batch.isControl()) {
        keeps = marker -> !expires;
        horizon = withRecords.remove(batch.producerId()) ? Horizon.NEVER : Horizon.ALWAYS;
      } else {
        withRecords.add(batch.producerId());
      }
      ByteBuf rest = Unpooled.buffer();
      thinning.thin(batch, keeps, horizon, timestampMs + retentionMs, rest);
      if (!rest.isReadable() && !batch.isControl() && random.nextInt(4) == 0) {
        BatchThinning.writeEmpty(batch, rest); // As the last batch of a producer.
      }
      if (rest.isReadable()) {
        kept.add(new RecordBatch(rest, 0));
        everStored.add(withoutEpoch(new RecordBatch(rest, 0)));
      }
    }
    log.subList(0, dirty.size()).clear();
    log.addAll(0, kept);
  }

  /** From now on, the log may end in a gap, as before KAFKA-17076. */
  public void cleanLastBatch() {
    keepsLastBatch = false;
  }

  private static ByteBuf key(RawRecords records) {
    return Unpooled.copiedBuffer(records.bytes(), records.keyAt(), records.keyLength());
  }

  /** Moves the start to any offset up to the high watermark, also into a batch. */
  public void deleteRecords() {
    deleteBefore(random.nextLong(start, highWatermark + 1));
  }

  public void deleteBefore(long offset) {
    start = offset;
    log.removeIf(batch -> batch.nextOffset() <= start);
  }

  /** As when the disks go back to a time before the deletions. */
  public void bringBackDeletedRecords() {
    start = 0;
    log.clear();
    log.addAll(written);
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

  public long lastStableOffset() {
    return Math.max(start, openTransactions().values().stream().reduce(highWatermark, Math::min));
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

  /**
   * Whether the source has ever had these bytes at this offset, the leader epoch aside. After a
   * loss that left nothing to compare, a copy may also continue with the end of a batch.
   */
  public boolean hasStored(RecordBatch copy) {
    return everStored.contains(withoutEpoch(copy))
        || (hasLostAny() && everStored.stream().anyMatch(stored -> endsWith(stored, copy)));
  }

  private static boolean endsWith(ByteBuf stored, RecordBatch copy) {
    RecordBatch whole = new RecordBatch(stored, 0);
    if (whole.baseOffset() >= copy.baseOffset() || whole.lastOffset() != copy.lastOffset()) {
      return false;
    }
    ByteBuf end = Unpooled.buffer();
    new BatchThinning(Unpooled.buffer(), Unpooled.buffer())
        .cutBefore(whole, copy.baseOffset(), end);
    return end.equals(withoutEpoch(copy));
  }

  /** The batches that unclean elections have cut off, and all others, before any compaction. */
  List<RecordBatch> everWritten() {
    return everWritten;
  }

  /** Whether an unclean election has cut this batch off. */
  public boolean hasLost(RecordBatch copy) {
    return lost.contains(copy.maxTimestamp());
  }

  public boolean hasLostAny() {
    return !lost.isEmpty();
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
