package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.compact.SurvivingRecords;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.LogCleaning.Cleaned;
import io.gofka.log.partition.LogCleaning.Replaced;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.SegmentScan;
import io.gofka.log.segment.SegmentScan.Part;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Writes a damaged segment anew: its intact batches from its own file, and the damaged batches from
 * good copies. A new file avoids bad sectors, and a crash leaves either the old or the new segment.
 *
 * <p>The log's owner creates the rewrite while compaction and retention leave the segment alone.
 * One worker at a time then calls {@link #copyIntact} and {@link #fill} until {@link #isAtEnd}, and
 * {@link #complete}. The owner calls {@link #install}, or a worker {@link #discard}; then {@link
 * #close}.
 */
public final class SegmentRewrite {
  private static final int STEP_BYTES = 4 << 20;
  private static final int BUFFER_BYTES = 256 << 10;
  private static final int SECTOR_BYTES = 4 << 10;

  /** A failed read can take seconds. */
  private static final int MAX_FAILED_READS = 8;

  private final PartitionLog log;
  private final SegmentCheck check;
  private final CleanedSegment.Target target;
  private final String path;
  private final long nextBaseOffset;
  private final long visibleStartOffset;
  private final boolean continuesBucket;
  private final AbortedLoad abortedLoad;
  private final DiskFile file;
  private final SegmentPatch patch;
  private final AwaitedMarkers awaited = new AwaitedMarkers();
  // Checked, and not written yet.
  private final Deque<Span> spans = new ArrayDeque<>();
  private Optional<CleanedSegment> output = Optional.empty();
  private Optional<Indexed> old = Optional.empty();
  // Empty if the index is damaged too.
  private Optional<List<AbortedTransaction>> aborted = Optional.empty();
  // Those of the new segment.
  private List<AbortedTransaction> stillAborted = List.of();
  // Without the old list, this state finds the aborted transactions in the written batches.
  private Optional<ProducerState> producers = Optional.empty();
  private final List<AbortedTransaction> foundAborted = new ArrayList<>();
  // Everything below it is written.
  private long offset;

  /** What {@link #fill} has made of a copy. */
  public enum Filled {
    /** The copy has the very batches that were damaged. */
    SAME,
    /** The copy may have other batches, because compaction has reached another state. */
    EQUIVALENT,
    REFUSED
  }

  SegmentRewrite(PartitionLog log, Disk disk, Segment segment, AbortedLoad abortedLoad)
      throws IOException {
    this.log = log;
    this.check = log.reader().check(segment);
    this.target =
        new CleanedSegment.Target(
            disk,
            log.folder(),
            log.partition(),
            segment.baseOffset(),
            log.config().indexIntervalBytes());
    this.path = segment.path();
    this.nextBaseOffset = log.compaction().nextBaseOffset(LogCompaction.shape(segment));
    this.visibleStartOffset = log.tier().visibleStartOffset();
    this.continuesBucket = visibleStartOffset < log.logStartOffset();
    this.abortedLoad = abortedLoad;
    this.offset = segment.baseOffset();
    this.file = segment.file().retain();
    this.patch = new SegmentPatch(log, disk, check, file);
  }

  /** The offsets up to the next segment. */
  public OffsetRange offsets() {
    return new OffsetRange(target.baseOffset(), nextBaseOffset);
  }

  /** For the old segment; usable until {@link #close}. */
  public SegmentPatch patch() {
    return patch;
  }

  public boolean isAtEnd() {
    return offset >= check.summary().endOffset();
  }

  /**
   * Copies a few megabytes.
   *
   * @return the damaged offsets at which it has stopped
   */
  public Optional<OffsetRange> copyIntact() throws IOException {
    checkAhead(STEP_BYTES);
    while (!spans.isEmpty() && spans.element().isIntact()) {
      copyUpTo(spans.element().offsets().endOffset(), this::add);
    }
    return spans.isEmpty() ? Optional.empty() : Optional.of(nextRange());
  }

  /** The next offsets to write, which are all intact or all damaged. */
  public record Next(OffsetRange offsets, boolean isIntact) {}

  /** Writes nothing; not at the end. */
  public Next next() throws IOException {
    checkAhead(CopyBatches.USUAL_BYTES);
    return new Next(nextRange(), spans.element().isIntact());
  }

  /**
   * Copies the {@link #next} intact batches as far as another replica's copy reaches, without the
   * records that the copy lacks. So the log is compacted as that replica is.
   *
   * @return whether a record was removed
   */
  public boolean copySurviving(Copy other) throws IOException {
    var surviving =
        new SurvivingRecords(
            new OffsetRange(other.startOffset(), other.endOffset()),
            other.verifiedBatches().orElseThrow(() -> new IOException("a copy is damaged")));
    var thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
    ByteBuf rest = Unpooled.buffer();
    var hasRemoved = new AtomicBoolean();
    copyUpTo(
        Math.min(other.endOffset(), nextRange().endOffset()),
        batch -> {
          if (thinning.thinInPlace(batch, surviving.of(batch), rest.clear())) {
            hasRemoved.set(true);
          }
          add(new RecordBatch(rest, 0));
        });
    thinning.release();
    return hasRemoved.get();
  }

  /** Copies the {@link #next} intact batches as they are. */
  public OffsetRange copyNext() throws IOException {
    OffsetRange range = nextRange();
    copyUpTo(range.endOffset(), this::add);
    return range;
  }

  private OffsetRange nextRange() {
    return new OffsetRange(offset, spans.element().offsets().endOffset());
  }

  private void copyUpTo(long endOffset, HeaderWalk.Visitor writer) throws IOException {
    Span span = spans.element();
    span.read(
        file,
        path,
        batch -> {
          if (offset <= batch.baseOffset() && batch.baseOffset() < endOffset) {
            writer.visit(batch);
          }
        });
    offset = endOffset;
    if (offset == span.offsets().endOffset()) {
      spans.remove();
    }
  }

  private void checkAhead(int maxBytes) throws IOException {
    if (output.isEmpty()) {
      old = Optional.of(check.indexed(file));
      loadAborted();
      beginOutput();
    }
    if (spans.isEmpty() && !isAtEnd()) {
      var rest = new OffsetRange(offset, check.summary().endOffset());
      spans.addAll(check.run(file, rest, maxBytes));
    }
  }

  private void loadAborted() throws IOException {
    try {
      stillAborted = abortedLoad.load(target.baseOffset());
      aborted = Optional.of(stillAborted);
    } catch (LogCorruptException | UnreadableException indexAndSegmentAreDamaged) {
      if (!continuesBucket) { // A transaction may have all its records in the bucket.
        producers = abortedLoad.producersBefore(target.baseOffset());
      }
    }
  }

  /**
   * Otherwise every copy is refused, until earlier damage is repaired or the log is copied again.
   */
  private boolean knowsAborted() {
    return aborted.isPresent() || producers.isPresent();
  }

  private void add(RecordBatch batch) throws IOException {
    output.orElseThrow().add(batch);
    producers.flatMap(state -> state.appended(batch, 0)).ifPresent(foundAborted::add);
    if (batch.nextOffset() > visibleStartOffset) { // Deleted records need no marker.
      awaited.onBatch(batch);
    }
  }

  /** Of the batches that are written so far; not while a worker runs. */
  public AwaitedMarkers awaited() {
    return awaited;
  }

  private void beginOutput() throws IOException {
    output.ifPresent(CleanedSegment::close);
    output = Optional.empty();
    output =
        Optional.of(
            new CleanedSegment(target, target.create(), Unpooled.buffer(BUFFER_BYTES), n -> {}));
  }

  /**
   * Adds a copy of the beginning of the damaged offsets.
   *
   * @param mayDiffer whether the copy may be taken even if it has other batches, see {@link
   *     CopyRules}
   */
  public Filled fill(Copy copy, boolean mayDiffer) throws IOException {
    return take(copy, mayDiffer && !mayLackUnlistedAbort(copy));
  }

  /**
   * Adds what replaces given-up offsets, and keeps their damaged bytes.
   *
   * @throws IOException with the reason, when a transaction could get another outcome
   */
  public void fillGap(Copy gap) throws IOException {
    keepDamagedBytes();
    if (fill(gap, true) == Filled.REFUSED) {
      throw new IOException(whyRefused(gap));
    }
  }

  private String whyRefused(Copy gap) {
    Optional<List<RecordBatch>> batches = batchesOf(gap, spans.element());
    if (batches.isEmpty()) {
      return "the damaged offsets have changed. Run the command again";
    }
    String unlisted =
        "its index of aborted transactions is damaged, and %s. Make another replica the leader and"
            + " run the command again, or restore a backup";
    if (!knowsAborted()) {
      return unlisted.formatted(
          continuesBucket
              ? "a transaction may have begun in the bucket"
              : "so is an earlier segment, from which the index could be rebuilt");
    }
    if (mayLackUnlistedAbort(gap)) {
      return unlisted.formatted(
          "a transaction is open at offset " + offset + ", whose abort marker may be lost");
    }
    return "no marker was restored for the abort at offset %s. Run the command again"
        .formatted(withoutAbortMarker(gap, batches.get()).get(0).lastOffset());
  }

  /** Without the old list, any open transaction may have had its abort marker in the damage. */
  private boolean mayLackUnlistedAbort(Copy copy) {
    return producers.filter(state -> state.openTransactions() > 0).isPresent()
        && Math.max(copy.source().expiredEndOffset(), copy.source().givenUpEndOffset()) > offset;
  }

  private Filled take(Copy copy, boolean mayDiffer) throws IOException {
    Span span = spans.element();
    Optional<List<RecordBatch>> batches = batchesOf(copy, span);
    if (batches.isEmpty() || !knowsAborted()) {
      return Filled.REFUSED;
    }
    boolean isSame = offset == span.offsets().startOffset() && patch.isSame(span, copy);
    if (!isSame && !(mayDiffer && withoutAbortMarker(copy, batches.get()).isEmpty())) {
      return Filled.REFUSED;
    }
    if (!isSame
        && copy.startOffset() > offset
        && batches.get().stream().noneMatch(batch -> batch.baseOffset() == offset)) {
      beginOutput(); // Deleted records are missing. Earlier records go too, so no hole remains.
      producers = producers.map(ofDeletedRecords -> AbortedRebuild.noProducers());
      foundAborted.clear();
    }
    for (RecordBatch batch : batches.get()) {
      add(batch);
    }
    offset = copy.endOffset();
    if (offset == span.offsets().endOffset()) {
      spans.remove();
    }
    return isSame ? Filled.SAME : Filled.EQUIVALENT;
  }

  /**
   * Adds a copy from the replica that all earlier batches of the log are compacted like. If the
   * copy lacks an abort marker, this log lacks the records of that transaction too.
   */
  public Filled fillAfterSurviving(Copy copy) throws IOException {
    List<AbortedTransaction> before = stillAborted;
    var gone = Set.copyOf(withoutAbortMarker(copy, copy.verifiedBatches().orElse(List.of())));
    stillAborted = before.stream().filter(each -> !gone.contains(each)).toList();
    Filled filled = take(copy, true);
    if (filled == Filled.REFUSED) {
      stillAborted = before;
    }
    return filled;
  }

  /** Empty unless the copy has valid batches that continue the new segment. */
  private Optional<List<RecordBatch>> batchesOf(Copy copy, Span span) {
    if (copy.endOffset() <= offset || copy.endOffset() > span.offsets().endOffset()) {
      return Optional.empty();
    }
    return copy.verifiedBatches()
        .filter(batches -> batches.isEmpty() || batches.get(0).baseOffset() >= offset);
  }

  /**
   * Consumers skip the records of an aborted transaction's producer until they see the marker. So
   * the marker must stay as long as this segment lists the transaction.
   */
  private List<AbortedTransaction> withoutAbortMarker(Copy copy, List<RecordBatch> batches) {
    Map<Long, Long> producerByOffset =
        batches.stream()
            .filter(SegmentRewrite::isAbortMarker)
            .collect(Collectors.toMap(RecordBatch::baseOffset, RecordBatch::producerId));
    long from = Math.max(offset, copy.startOffset());
    return stillAborted.stream()
        .filter(each -> from <= each.lastOffset() && each.lastOffset() < copy.endOffset())
        .filter(each -> !Objects.equals(producerByOffset.get(each.lastOffset()), each.producerId()))
        .toList();
  }

  private static boolean isAbortMarker(RecordBatch batch) {
    return batch.isControl()
        && EndTxnMarker.in(batch).filter(it -> it.type() == EndTxnMarker.Type.ABORT).isPresent();
  }

  /**
   * Saves the damaged bytes at which the rewrite stands, as {@link LogFiles#LOST}: a person may
   * still get records out of them. Unreadable sectors become zeros.
   */
  private void keepDamagedBytes() throws IOException {
    Span span = spans.element();
    String name = LogFiles.name(span.offsets().startOffset(), LogFiles.LOST);
    try (DiskFile kept = target.disk().open(LogFiles.in(target.folder(), name))) {
      int failedReads = 0;
      for (int at = span.from(); at < span.to() && failedReads < MAX_FAILED_READS; ) {
        byte[] sector = new byte[Math.min(SECTOR_BYTES - at % SECTOR_BYTES, span.to() - at)];
        try {
          file.read(ByteBuffer.wrap(sector), at);
        } catch (IOException unreadable) {
          failedReads++;
        }
        kept.write(Unpooled.wrappedBuffer(sector), 0, sector.length, at - span.from());
        at += sector.length;
      }
      kept.sync();
    }
  }

  /** Makes the new segment durable, and reads it back from the disk. */
  public Indexed complete() throws IOException {
    if (!knowsAborted()) {
      throw new IOException("the aborted transactions of " + path + " can't be read");
    }
    if (aborted.isEmpty()) {
      stillAborted = foundAborted;
    }
    CleanedSegment written = output.orElseThrow();
    written.complete(nextBaseOffset, stillAborted);
    Indexed indexed = written.indexed();
    try (DiskFile onDisk = target.disk().openUncached(target.path())) {
      Part all = new Part(0, indexed.summary().sizeBytes());
      SegmentScan.verify(onDisk, target.partition(), target.baseOffset(), indexed, all);
    }
    return indexed;
  }

  /**
   * Issues the disk tasks that put the new segment in place.
   *
   * @param indexed the result of {@link #complete}
   * @param rules have seen each {@link Filled#EQUIVALENT} copy
   */
  public void install(Indexed indexed, CopyRules rules) throws IOException {
    boolean hasOtherBatches = indexed.summary().headerHash() != check.summary().headerHash();
    if (hasOtherBatches
        && !rules.hasRemovals()
        && !log.compaction().mayHaveChanged(check.segment())
        && log.logStartOffset() <= target.baseOffset()) {
      throw new IOException("the copies differ from what " + path + " had");
    }
    // As in compaction, a record goes only when the record that replaces it is durable.
    log.syncBefore(rules.removals().replacingEndOffset());
    var replaced = new Replaced(target.baseOffset(), file.retain(), old.orElseThrow(), aborted);
    var group = List.of(LogCompaction.shape(check.segment()));
    var cleaned =
        new Cleaned(group, List.of(replaced), indexed, stillAborted, rules.removals(), true);
    log.compaction().replace(cleaned, rules.cleanOffset(), hasOtherBatches ? nextBaseOffset : 0);
  }

  /** Removes the new segment. */
  public void discard() throws IOException {
    if (old.isPresent()) {
      target.discard();
    }
  }

  public void close() {
    output.ifPresent(CleanedSegment::close);
    file.release();
  }
}
