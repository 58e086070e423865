package io.gofka.log.shard.table;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.message.ReadResult;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** A read that has not been answered yet. */
public final class ActiveRead {
  static final long NO_TIMER = -1;

  private record Loaded(SegmentRange range, long readableEnd, long verifiedAtMs) {}

  private final ReadRecords request;
  private final Consumer<List<ReadResult>> reply;
  private long availableBytes;
  private long timer = NO_TIMER;
  private OptionalLong waitsUntilMs = OptionalLong.empty();
  private Set<TopicIdPartition> unreadable = Set.of();
  private Map<Part, ReadRemote.Result> remote = Map.of();
  private Map<PartitionRead, Loaded> loaded = Map.of();
  private int preparedPartitions = Integer.MAX_VALUE;
  private int abortLoads;
  private boolean preparesAll;
  private boolean hasAskedRemote;
  private boolean parked;
  private boolean mustAnswerNow;

  public ActiveRead(ReadRecords request, Consumer<List<ReadResult>> reply) {
    this.request = request;
    this.reply = reply;
  }

  public ReadRecords request() {
    return request;
  }

  public void answer(List<ReadResult> results) {
    releaseRemote();
    reply.accept(results);
  }

  /** Keeps the records until this read is answered or parked. Keeps a failure until the answer. */
  public void onRemote(Part part, ReadRemote.Result result) {
    if (remote.isEmpty()) {
      remote = new HashMap<>();
    }
    hasAskedRemote = true;
    if (result.records().isReadable() || result.failure().isPresent()) {
      remote(part).records().release(); // The partition may be named twice.
      remote.put(part, result);
    }
  }

  public boolean hasAskedRemote() {
    return hasAskedRemote;
  }

  /**
   * {@code NOT_YET} if the part wasn't cached, or its pointer has changed since this read asked.
   */
  public ReadRemote.Result remote(Part part) {
    return remote.getOrDefault(part, ReadRemote.Result.NOT_YET);
  }

  private void releaseRemote() {
    if (hasAskedRemote) {
      hasAskedRemote = false;
      remote.values().forEach(result -> result.records().release());
      remote.values().removeIf(result -> result.failure().isEmpty());
    }
  }

  /** The partition's data could not be loaded from disk for this read. */
  public void onUnreadable(TopicIdPartition partition) {
    if (unreadable.isEmpty()) {
      unreadable = new HashSet<>();
    }
    unreadable.add(partition);
  }

  public boolean isUnreadable(TopicIdPartition partition) {
    return unreadable.contains(partition);
  }

  /**
   * A worker has loaded and checked the partition's records. That holds until this read is parked,
   * or the verification expires.
   *
   * @param readableEnd the offset at which damage begins, or the largest number
   * @param verifiedAtMs monotonic
   */
  public void onLoaded(
      PartitionRead partition, SegmentRange range, long readableEnd, long verifiedAtMs) {
    if (loaded.isEmpty()) {
      loaded = new HashMap<>();
    }
    loaded.put(partition, new Loaded(range, readableEnd, verifiedAtMs));
    if (readableEnd <= partition.fetchOffset()) {
      onUnreadable(partition.partition());
    }
  }

  /** While a worker read other partitions, the records may have left the page cache. */
  public void forgetExpiredLoads(long nowMs) {
    if (!loaded.isEmpty()) {
      loaded.values().removeIf(each -> Segment.isVerificationExpired(nowMs - each.verifiedAtMs));
    }
  }

  public boolean hasLoaded(PartitionRead partition, Segment segment) {
    Loaded found = loaded.isEmpty() ? null : loaded.get(partition);
    return found != null && found.range.segment() == segment;
  }

  /**
   * Whether the slice may be served. What was loaded for this read counts even if its verification
   * has ended for other reads.
   *
   * @param slice ends before the {@link #readableEnd}
   */
  public boolean isVerified(PartitionRead partition, LogSlice slice, long nowMs) {
    Loaded found = loaded.isEmpty() ? null : loaded.get(partition);
    return found == null ? slice.isVerified(nowMs) : slice.isVerifiedWith(found.range, nowMs);
  }

  /** See {@link #onLoaded}. */
  public long readableEnd(PartitionRead partition) {
    Loaded found = loaded.isEmpty() ? null : loaded.get(partition);
    return found == null ? Long.MAX_VALUE : found.readableEnd;
  }

  /** A worker is going to load aborted transactions for this read. */
  public void onAbortLoad() {
    abortLoads++;
  }

  /** Since this read began, or was last parked. */
  public int abortLoads() {
    return abortLoads;
  }

  /** Only the first {@code count} partitions of the request may return records. */
  public void preparedPartitions(int count) {
    preparedPartitions = count;
  }

  public int preparedPartitions() {
    return preparedPartitions;
  }

  public boolean hasUnpreparedPartitions() {
    return !preparesAll && preparedPartitions < request.partitions().size();
  }

  /** From now on, partitions are prepared even if the response seems to be full without them. */
  public void prepareAll() {
    preparesAll = true;
  }

  public boolean preparesAll() {
    return preparesAll;
  }

  /** Waits for appends; {@code available} bytes can be read already. */
  public void park(long available, long itsTimer) {
    releaseRemote();
    loaded = Map.of();
    abortLoads = 0;
    parked = true;
    availableBytes = available;
    timer = itsTimer;
  }

  /**
   * Until when the read waits. The first call sets it, later ones change nothing.
   *
   * @param deadlineMs monotonic
   */
  public long waitUntilMs(long deadlineMs) {
    if (waitsUntilMs.isEmpty()) {
      waitsUntilMs = OptionalLong.of(deadlineMs);
    }
    return waitsUntilMs.getAsLong();
  }

  public boolean readsCommitted() {
    return request.isolationLevel() == ReadRecords.IsolationLevel.READ_COMMITTED;
  }

  public boolean isParked() {
    return parked;
  }

  public void unpark() {
    parked = false;
  }

  public long timer() {
    return timer;
  }

  /** More can be read; true when it is enough now. */
  public boolean onAppended(int bytes) {
    availableBytes += bytes;
    return availableBytes >= request.minBytes();
  }

  /** The read has to be answered with what can be read now, without further waiting. */
  public void answerNow() {
    mustAnswerNow = true;
  }

  public boolean mustAnswerNow() {
    return mustAnswerNow;
  }
}
