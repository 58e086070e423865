package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.Standing;
import io.gofka.log.tier.PieceChain;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.simulation.TierWorkload.Situation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every batch that a replica of one tiered partition has had, each linked to the one before it:
 * after an unclean election there are several branches. Checks replicas and bucket against them.
 */
final class TierHistory {
  /** A batch, which is known by its end and its leader epoch. */
  static final class Entry {
    final ByteBuf bytes;
    final RecordBatch batch;

    /** Null at the log's beginning, or where a leader began after deleted records. */
    final Entry before;

    private final long bytesUpToIt;
    private boolean isCommitted;

    private Entry(RecordBatch original, Entry before, long bytesUpToIt) {
      this.bytes = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytesOf(original)));
      this.batch = new RecordBatch(bytes, 0);
      this.before = before;
      this.bytesUpToIt = bytesUpToIt;
    }

    /** This batch and those before it on its branch, as far as they end after the offset. */
    Stream<Entry> backTo(long offset) {
      return Stream.iterate(this, it -> it != null && it.end() > offset, it -> it.before);
    }

    long end() {
      return batch.nextOffset();
    }

    @Override
    public String toString() {
      return SimulatedShard.Batch.of(batch).toString();
    }
  }

  private record Place(long endOffset, int leaderEpoch) {}

  /** A replica at the last look; {@code last} is null if its branch is unknown. */
  private record Seen(int life, Standing standing, Entry last) {}

  /** For each manifest, the latest leader epoch in which its commit was requested. */
  private final Map<String, Integer> proposedIn = new HashMap<>();

  private final TierWorkload workload;
  private final int index;
  private final Map<Place, Entry> entries = new HashMap<>();
  private final Map<SimulatedBroker, Seen> replicas = new HashMap<>();

  /** By their ends, in the current folder. */
  private final TreeMap<Long, Entry> uploaded = new TreeMap<>();

  private final Set<String> named = new HashSet<>();
  private final Set<Piece> checked = new HashSet<>();
  private TierPointer pointer = TierPointer.EMPTY;
  private Entry lastCommitted;
  private long uploads;
  private long writtenBytes;
  private long deletable;
  private long untieredStart;

  TierHistory(TierWorkload workload, int index) {
    this.workload = workload;
    this.index = index;
  }

  private void require(boolean holds, String invariant, Object... facts) {
    if (!holds) {
      throw new Violation(
          invariant, "partition " + index + " with " + pointer + ": " + Arrays.toString(facts));
    }
  }

  /** As the controllers have agreed on it; empty while the topic is not tiered. */
  TierPointer pointer() {
    return pointer;
  }

  /** How many commits have raised the pointer's end offset. */
  long uploads() {
    return uploads;
  }

  /** From here on, every leader has all records and knows their producers. */
  long start() {
    return Math.max(pointer.startOffset(), untieredStart);
  }

  long committedEnd() {
    return lastCommitted == null ? 0 : lastCommitted.end();
  }

  /** The keys of the committed manifest and of its objects. */
  Set<String> named() {
    return named;
  }

  /** The keys of the pieces and metas whose records every replica has. */
  List<String> replaceable() {
    long from =
        replicas.values().stream()
            .mapToLong(seen -> seen.standing().logStartOffset())
            .max()
            .orElseThrow();
    return checked.stream()
        .filter(piece -> piece.baseOffset() >= from)
        .flatMap(piece -> Stream.of(piece.key().toString(), piece.metaKey().toString()))
        .filter(named::contains)
        .sorted()
        .toList();
  }

  /** The last batch of a replica's branch. */
  Optional<Entry> last(SimulatedBroker broker) {
    return Optional.ofNullable(replicas.get(broker)).map(Seen::last);
  }

  /**
   * Whether its producer may still wait for the answer: on no branch has it sent five batches
   * behind it, which is the most in flight, or one of a later epoch.
   */
  boolean mayBeInFlight(Entry entry) {
    RecordBatch first = entry.batch;
    return latestEpoch(first.producerId()) == first.producerEpoch()
        && batchesOf(first.producerId())
                .filter(it -> it.producerEpoch() == first.producerEpoch())
                .filter(it -> it.baseSequence() > first.baseSequence())
                .count()
            < 5;
  }

  /** Of a producer that has written, on any branch. */
  int latestEpoch(long producerId) {
    return batchesOf(producerId).mapToInt(RecordBatch::producerEpoch).max().orElseThrow();
  }

  private Stream<RecordBatch> batchesOf(long producerId) {
    return entries.values().stream()
        .map(it -> it.batch)
        .filter(it -> it.producerId() == producerId);
  }

  /** The batches that the bucket has from its start on. */
  List<Entry> inBucket() {
    return List.copyOf(uploaded.tailMap(pointer.startOffset(), false).values());
  }

  boolean isInBucket(Entry entry) {
    return entry.equals(uploaded.get(entry.end()));
  }

  /** The same batch, which a replica must have committed. */
  Entry committed(RecordBatch batch, String where) {
    Entry entry = entries.get(new Place(batch.nextOffset(), batch.partitionLeaderEpoch()));
    boolean isSame = entry != null && entry.bytes.equals(bytesOf(batch));
    require(isSame && entry.isCommitted, "only committed batches are " + where, batch, entry);
    return entry;
  }

  void mayDelete(long before) {
    deletable = Math.max(deletable, before);
  }

  /** Whether DeleteRecords or the total retention allow this start; sizes are estimates. */
  boolean isDeletable(long start) {
    return start <= Math.max(deletable, start())
        || entries.values().stream()
            .anyMatch(
                it ->
                    it.end() >= start
                        && workload.hasExpired(
                            it.batch.maxTimestamp(), 2 * (writtenBytes - it.bytesUpToIt)));
  }

  // ---- replicas

  void look(SimulatedBroker broker, SimulatedShard shard, TopicIdPartition id, int newestEpoch) {
    Standing now = shard.standing(id).orElse(null);
    Seen seen = replicas.get(broker);
    if (now == null || (seen != null && seen.life() != broker.incarnation())) {
      replicas.remove(broker);
      seen = null;
    }
    if (now == null || (seen != null && seen.standing().equals(now))) {
      return;
    }
    broker.trace("has %s of partition %d", now, index);
    Standing before = seen == null ? new Standing(0, 0, 0, -1) : seen.standing();
    Optional<TierPointer> known = shard.pointer(id);
    boolean hasGrown =
        now.logStartOffset() == before.logStartOffset()
            && now.logEndOffset() >= before.logEndOffset();
    long from = Math.max(hasGrown ? before.logEndOffset() - 1 : 0, now.logStartOffset());
    Entry last = scan(shard.rawBatches(id, from), now, known);
    replicas.put(broker, new Seen(broker.incarnation(), now, last));
    if (last != null && now.highWatermark() > now.logStartOffset()) {
      last.backTo(now.logStartOffset())
          .filter(it -> it.end() <= now.highWatermark())
          .findFirst()
          .ifPresent(this::onCommitted);
    }
    if (now.logStartOffset() > Math.max(pointer.nextOffset(), start())) {
      require(
          isDeletable(now.logStartOffset()),
          "a record is local or in the bucket",
          broker.name(),
          now);
      untieredStart = now.logStartOffset();
    }
    boolean mayBeRebuilt = seen == null || now.logEndOffset() < before.logEndOffset();
    if (mayBeRebuilt && last != null && continuesBucket(replicas.get(broker))) {
      requireOpenTransactions(broker, last, shard.openTransactions(id));
    }
    if (now.logStartOffset() > before.logEndOffset() && seen != null && known.isPresent()) {
      boolean leads = workload.isLeader(broker, index);
      workload.count(leads ? Situation.LEADER_ADOPTS : Situation.FOLLOWER_ADOPTS);
    }
    if (now.leadsInEpoch() == newestEpoch && before.leadsInEpoch() != newestEpoch) {
      requireContinued(broker);
      if (lastCommitted != null && !has(replicas.get(broker), lastCommitted)) {
        require(
            workload.isLossy(),
            "nothing that is committed is lost",
            broker.name(),
            now,
            lastCommitted);
        workload.count(Situation.COMMITTED_RECORDS_LOST);
        lastCommitted = null;
      }
    }
  }

  /** Notes the new ones, and gives the last. */
  private Entry scan(List<RecordBatch> batches, Standing log, Optional<TierPointer> known) {
    Entry last =
        known
            .filter(
                it -> it.endOffset() == log.logStartOffset() && it.endOffset() > it.startOffset())
            .map(it -> entries.get(new Place(it.endOffset(), it.lastEpoch())))
            .orElse(null);
    for (RecordBatch batch : batches) {
      Place place = new Place(batch.nextOffset(), batch.partitionLeaderEpoch());
      if (!entries.containsKey(place)) {
        writtenBytes += batch.sizeInBytes();
        boolean follows = last != null && last.end() == batch.baseOffset();
        entries.put(place, new Entry(batch, follows ? last : null, writtenBytes));
        if (workload.cluster().world().tracing()) {
          workload.cluster().world().trace("partition " + index + " gets " + batch);
        }
        boolean isRight =
            !batch.isControl()
                || EndTxnMarker.in(batch).orElseThrow().type()
                    == TierWriter.outcome(batch.producerEpoch());
        require(isRight, "a transaction ends as it was decided", entries.get(place));
      }
      last = entries.get(place);
      require(last.bytes.equals(bytesOf(batch)), "log matching", batch, last);
    }
    return last;
  }

  private void onCommitted(Entry newest) {
    newest.backTo(0).takeWhile(it -> !it.isCommitted).forEach(it -> it.isCommitted = true);
    if (newest.end() > committedEnd()) {
      lastCommitted = newest;
    }
  }

  boolean has(SimulatedBroker broker, Entry entry) {
    return has(replicas.get(broker), entry);
  }

  private boolean has(Seen replica, Entry entry) {
    return entry.end() <= Math.min(start(), replica.standing().logEndOffset())
        || (replica.last() != null
            && replica.last().backTo(entry.end() - 1).anyMatch(entry::equals));
  }

  private boolean continuesBucket(Seen replica) {
    return replica.standing().logEndOffset() >= pointer.nextOffset()
        && (pointer.endOffset() <= start() || has(replica, uploaded.lastEntry().getValue()));
  }

  private void requireContinued(SimulatedBroker leader) {
    Seen seen = replicas.get(leader);
    require(continuesBucket(seen), "a leader continues the bucket", leader.name(), seen);
  }

  /** A transaction is open if its producer's last batch on the replica's branch is no marker. */
  private void requireOpenTransactions(SimulatedBroker broker, Entry last, List<Open> open) {
    Set<Long> passed = new HashSet<>();
    open.forEach(transaction -> passed.add(transaction.producerId()));
    for (Entry entry : last.backTo(start()).toList()) {
      RecordBatch batch = entry.batch;
      if (batch.isTransactional() && passed.add(batch.producerId())) {
        require(batch.isControl(), "a replica knows its open transactions", broker.name(), entry);
      }
    }
  }

  // ---- the bucket

  /** Its folder is given up: replicas may have deleted all that was there. */
  void onDisabled() {
    untieredStart = Math.max(untieredStart, pointer.nextOffset());
    pointer = TierPointer.EMPTY;
    uploaded.clear();
    named.clear();
  }

  /** What a cluster that restores the topic knows: only batches that an old log has had. */
  void onRestored(TierPointer restored, TierHistory old) {
    entries.putAll(old.entries);
    deletable = restored.startOffset();
    onPointer(restored, -1);
    entries.values().retainAll(new HashSet<>(uploaded.values()));
  }

  void onProposed(TierUpdate update) {
    proposedIn.merge(update.manifest(), update.leaderEpoch(), Math::max);
  }

  void onPointer(TierPointer next, int leaderEpoch) {
    if (next.equals(pointer)) {
      return;
    }
    require(
        next.generation() >= pointer.generation()
            && next.startOffset() >= pointer.startOffset()
            && next.endOffset() >= pointer.endOffset(),
        "a pointer never falls",
        next);
    require(isDeletable(next.startOffset()), "only expired records are deleted", next, deletable);
    boolean hasNewManifest = !next.manifest().equals(pointer.manifest());
    uploads += next.endOffset() > pointer.endOffset() ? 1 : 0;
    pointer = next;
    if (hasNewManifest) {
      int proposerEpoch = proposedIn.getOrDefault(next.manifest(), -1); // Also -1 for a restore.
      require(
          proposerEpoch == leaderEpoch,
          "only the current leader commits",
          proposerEpoch,
          leaderEpoch);
      checkManifest();
    }
    for (SimulatedBroker broker : workload.brokers()) {
      Seen seen = replicas.get(broker);
      if (seen != null && leaderEpoch >= 0 && seen.standing().leadsInEpoch() == leaderEpoch) {
        requireContinued(broker);
      }
    }
  }

  private void checkManifest() {
    MemoryBucket objects = workload.bucket().objects();
    named.clear();
    named.add(pointer.manifest());
    Manifest manifest;
    try {
      manifest = readManifest(objects);
      for (Piece piece : manifest.pieces()) {
        named.addAll(List.of(piece.key().toString(), piece.metaKey().toString()));
        if (checked.add(piece)) {
          TierObjects.meta(objects, piece);
          checkPiece(piece, Unpooled.wrappedBuffer(objects.bytes(piece.key().toString())));
        }
        workload.noteIndex(Math.max(2L * piece.metaBytes(), 112L * manifest.pieces().size()));
      }
    } catch (BucketException missing) {
      throw new Violation("the committed manifest's objects exist", missing.getMessage());
    }
    require(
        manifest.endOffset() == pointer.endOffset()
            && manifest.startOffset() <= pointer.startOffset(),
        "the manifest has all records of its pointer",
        manifest);
  }

  /** A restore may end with a piece whose manifest was never put. */
  private Manifest readManifest(MemoryBucket objects) {
    ObjectKey key = ObjectKey.parse(pointer.manifest()).orElseThrow();
    if (key.folder().startsWith(workload.folder()) || objects.keys().contains(key.toString())) {
      return TierObjects.manifest(objects, key);
    }
    List<Piece> pieces = new PieceChain(objects, key.folder()).of(pointer, mark -> false);
    var topic = new Manifest.Topic(ReplicationWorkload.TOPIC, 1, 1, Map.of());
    return new Manifest(topic, pointer.startOffset(), pointer.endOffset(), -1, pieces);
  }

  private void checkPiece(Piece piece, ByteBuf bytes) {
    long end = piece.baseOffset();
    for (RecordBatch batch : batches(bytes)) {
      Entry entry = committed(batch, "uploaded");
      boolean isNew = uploaded.higherKey(end) == null;
      require(isNew || isInBucket(entry), "an uploaded offset never changes", piece);
      Entry before = uploaded.get(end);
      boolean follows =
          batch.baseOffset() <= end
              && (end <= start() || entry.before == null || entry.before.equals(before));
      require(follows, "pieces have one history without a hole", piece, before, entry);
      end = entry.end();
      uploaded.put(end, entry);
    }
    require(end == piece.endOffset(), "pieces have one history without a hole", piece, end);
  }

  private static ByteBuf bytesOf(RecordBatch batch) {
    return batch.bytes().slice(batch.start(), batch.sizeInBytes());
  }

  static List<RecordBatch> batches(ByteBuf bytes) {
    List<RecordBatch> batches = new ArrayList<>();
    for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
      RecordBatch batch = new RecordBatch(bytes, at);
      batches.add(batch);
      at += batch.sizeInBytes();
    }
    return batches;
  }
}
