package io.gofka.log.shard.read;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentRange;
import io.gofka.log.shard.table.ActiveRead;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardAborts.Missing;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Serves the read requests of a shard: answers at once, or parks a read until enough records are
 * available. A worker first loads and verifies all records but the newest; the shard's thread never
 * reads from disk. A read ends before damaged records, and fails if it begins in them. {@link
 * ShardReadAhead} loads what a lagging consumer will read next. Records below a tiered log's local
 * start come from {@link ShardTier}.
 */
public final class ShardReads {
  private static final Logger LOG = Loggers.of(ShardReads.class);

  /** Reads that may wait for appends; further ones are answered at once with what is available. */
  static final int MAX_PARKED_READS = 100_000;

  /** Limit of a read's waiting time: requests on the event bus time out after ten minutes. */
  static final int MAX_WAIT_MS = 300_000;

  /**
   * A read returns records of at most this many partitions; the next read continues with the
   * others. Opening and searching the files of thousands of partitions would block the event loop.
   */
  public static final int MAX_PARTITIONS_WITH_RECORDS = 500;

  /**
   * Partitions are prepared until their records fill the response, and at least this many bytes.
   * The sizes are estimates, so a small response is filled from all partitions.
   */
  static final int MIN_PREPARED_BYTES = 8 << 20;

  /** How often a worker may load data for a read before it is answered with what is in memory. */
  private static final int MAX_PREPARATIONS = 3;

  private static final Payload EMPTY = Payload.of(Unpooled.EMPTY_BUFFER);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardAborts aborts;
  private final ShardTier tier;
  private final ShardReadAhead readAhead;
  private final Map<Long, ActiveRead> active = new HashMap<>();
  private final Set<ActiveRead> enough = new LinkedHashSet<>();
  private final Set<ActiveRead> released = new LinkedHashSet<>();
  private int parked;
  private boolean wakeUpDue;

  public ShardReads(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardAborts aborts,
      ShardTier tier) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.aborts = aborts;
    this.tier = tier;
    this.readAhead = new ShardReadAhead(table, loop, work, failures);
  }

  public void read(ReadRecords request, Consumer<List<ReadResult>> reply) {
    attempt(new ActiveRead(request, reply), 0);
  }

  /** Answers a read that is still waiting. */
  public void complete(long readId) {
    ActiveRead read = active.get(readId);
    if (read != null) {
      answerNow(read);
    }
  }

  /**
   * More records of a partition can be read.
   *
   * @param stable whether read_committed reads can return them, too
   */
  void onReadable(ShardPartition partition, int bytes, boolean stable) {
    for (ActiveRead read : partition.parkedReads()) {
      if ((stable || !read.readsCommitted()) && read.onAppended(bytes)) {
        enough.add(read);
      }
    }
    wakeUpSoon();
  }

  /**
   * The last stable offset has advanced after an open transaction held it back. How many bytes that
   * releases is unknown, so the waiting read_committed reads are tried again.
   */
  void onReleased(ShardPartition partition) {
    for (ActiveRead read : partition.parkedReads()) {
      if (read.readsCommitted()) {
        released.add(read);
      }
    }
    wakeUpSoon();
  }

  /** More can be read, but how many bytes is unknown: all waiting reads are tried again. */
  void onUncounted(ShardPartition partition) {
    released.addAll(partition.parkedReads());
    wakeUpSoon();
  }

  private void wakeUpSoon() {
    if (!(enough.isEmpty() && released.isEmpty()) && !wakeUpDue) {
      // In a later turn: the producer is answered first, and further appends of this turn are
      // included.
      wakeUpDue = true;
      loop.soon(this::wakeUp);
    }
  }

  /** Something has changed that every waiting read of the partition has to report. */
  public void wake(ShardPartition partition) {
    List.copyOf(partition.parkedReads()).forEach(this::answerNow);
  }

  /** Answers all waiting reads. */
  public void wakeAll() {
    List.copyOf(active.values()).forEach(this::answerNow);
  }

  private void wakeUp() {
    wakeUpDue = false;
    List<ActiveRead> ready = List.copyOf(enough);
    List<ActiveRead> maybeReady = List.copyOf(released);
    enough.clear();
    released.clear();
    ready.forEach(this::tryAgain);
    maybeReady.forEach(this::tryAgain);
  }

  /** Answers a parked read if enough is available now; otherwise it keeps waiting. */
  private void tryAgain(ActiveRead read) {
    if (read.isParked()) {
      unpark(read);
      attempt(read, 0);
    }
  }

  private void answerNow(ActiveRead read) {
    read.answerNow();
    tryAgain(read);
  }

  // ---- one attempt

  private void attempt(ActiveRead read, int preparations) {
    long nowMs = loop.nowMs(); // Records that need no preparation now must not need it below.
    read.forgetExpiredLoads(nowMs);
    // Counted separately: a partition with a damaged index must leave the others their
    // preparations.
    if (read.abortLoads() < MAX_PREPARATIONS) {
      List<Missing> missing = aborts.missing(read.request());
      if (!missing.isEmpty()) {
        active.put(read.request().readId(), read);
        read.onAbortLoad();
        aborts.load(missing, () -> attempt(read, preparations));
        return;
      }
    }
    if (preparations < MAX_PREPARATIONS) {
      List<Preparation> needed = preparations(read, preparations < MAX_PREPARATIONS - 1, nowMs);
      if (!needed.isEmpty()) {
        prepare(read, needed, preparations);
        return;
      }
    }
    ReadRecords request = read.request();
    List<Finding> findings = new ArrayList<>(request.partitions().size());
    long foundBytes = 0;
    long countedBytes = 0;
    boolean conclusive = read.mustAnswerNow() || request.maxWaitMs() <= 0;
    int budget = request.maxBytes();
    int withRecords = 0;
    List<ReadRemote.Part> inBucket = new ArrayList<>();
    for (PartitionRead partition : request.partitions()) {
      boolean isPrepared = findings.size() < read.preparedPartitions();
      budget = isPrepared ? budget : 0;
      Finding finding =
          read.isUnreadable(partition.partition())
              ? Finding.Failed.UNREADABLE
              : find(partition, read, budget, isPrepared && foundBytes == 0, inBucket, nowMs);
      if (finding instanceof Finding.Failed && isPrepared && read.hasUnpreparedPartitions()) {
        // Otherwise a partition that keeps failing would take the room of the others in each fetch.
        read.prepareAll();
        attempt(read, 0);
        return;
      }
      findings.add(finding);
      conclusive |= finding.isConclusive(request.form());
      foundBytes += finding.length();
      countedBytes += finding.countedBytes();
      budget = Math.max(0, budget - finding.length());
      if (finding.length() > 0 && ++withRecords == MAX_PARTITIONS_WITH_RECORDS) {
        budget = 0;
        conclusive = true;
      }
    }
    boolean isEnough = countedBytes >= request.minBytes() && (foundBytes > 0 || inBucket.isEmpty());
    if (!inBucket.isEmpty() && !read.hasAskedRemote()) {
      readCache(read, inBucket, preparations);
    } else if (conclusive || isEnough || parked >= MAX_PARKED_READS) {
      answer(read, findings);
    } else {
      park(read, countedBytes);
      if (!inBucket.isEmpty()) {
        awaitBucket(read, inBucket);
      }
    }
  }

  /** The next attempt finds the cached records in {@link ActiveRead#remote}. */
  private void readCache(ActiveRead read, List<ReadRemote.Part> parts, int preparations) {
    active.put(read.request().readId(), read);
    tier.read(
        new ReadRemote(parts, read.request().maxBytes()),
        results -> {
          for (int i = 0; i < parts.size(); i++) {
            read.onRemote(parts.get(i), results.get(i));
          }
          attempt(read, preparations);
        });
  }

  private void awaitBucket(ActiveRead read, List<ReadRemote.Part> parts) {
    parts.removeIf(part -> read.remote(part).failure().isPresent());
    tier.await(
        new ReadRemote(parts, read.request().maxBytes()),
        arrived -> {
          if (arrived || read.request().form() == Form.BUFFER) {
            tryAgain(read);
          } else {
            answerNow(read);
          }
        });
  }

  /**
   * @param inBucket the partition is added to this list if its records are only in the bucket
   */
  private Finding find(
      PartitionRead read,
      ActiveRead of,
      int budget,
      boolean atLeastOneBatch,
      List<ReadRemote.Part> inBucket,
      long nowMs) {
    ReadRecords request = of.request();
    try {
      ShardPartition partition = table.readable(read.partition());
      PartitionLog log = readable(partition, read, request);
      Optional<OffsetAndEpoch> diverging = diverging(log, read);
      if (diverging.isPresent() && read.fetchOffset() >= partition.visibleStartOffset()) {
        return new Finding.Diverged(diverging.get());
      }
      if (isOnlyInBucket(partition, read.fetchOffset())) {
        var part =
            new ReadRemote.Part(
                read.partition(),
                log.tier().pointer().orElseThrow(),
                read.fetchOffset(),
                read.maxBytes());
        inBucket.add(part);
        return Finding.Remote.within(of.remote(part), budget, atLeastOneBatch);
      }
      log.reader().checkReadable(read.fetchOffset());
      OptionalInt closer = closer(partition, read);
      if (closer.isPresent()) {
        return new Finding.Elsewhere(closer.getAsInt());
      }
      long endOffset = Math.min(visibleEnd(log, request), of.readableEnd(read));
      LogSlice slice = read.fetchOffset() < endOffset ? LogSlice.NO_ROOM : LogSlice.NOTHING;
      if (budget > 0 || atLeastOneBatch) {
        slice =
            log.reader()
                .find(
                    read.fetchOffset(),
                    Math.min(read.maxBytes(), budget),
                    atLeastOneBatch,
                    endOffset,
                    nowMs);
      }
      if (slice.equals(LogSlice.NOTHING) && endOffset < visibleEnd(log, request)) {
        return Finding.Failed.UNREADABLE; // Only a gap lies between the offset and the damage.
      }
      if (!of.isVerified(read, slice, nowMs)) {
        // The bytes could not be verified this time; the client will read again.
        slice = LogSlice.NOTHING;
      }
      return new Finding.Local(
          slice,
          countedBytes(slice, read.maxBytes(), budget),
          aborted(log, request, read.fetchOffset(), slice, endOffset));
    } catch (ApiException refused) {
      return new Finding.Failed(refused.errorCode());
    } catch (IOException failure) {
      onReadFailure(read.partition(), failure);
      return Finding.Failed.UNREADABLE;
    }
  }

  /**
   * How many bytes a slice counts towards the read's minimum. A partition with more records than
   * its maximum counts as that maximum, even if the last batch doesn't fit. A slice that was cut
   * short for another reason is always enough: either the response is full, or the reader is at
   * least a whole segment behind; as in Kafka.
   */
  private static int countedBytes(LogSlice slice, int maxBytes, int budget) {
    return switch (slice.end()) {
      case LAST_VISIBLE -> slice.length();
      case SEGMENT -> ReadResult.ENOUGH;
      case MAX_BYTES -> maxBytes <= budget ? Math.max(slice.length(), maxBytes) : ReadResult.ENOUGH;
    };
  }

  /**
   * Records that are only in the bucket must not be out of range, which would reset the consumer. A
   * follower's image may be older than its local start, and not even show that the topic is tiered,
   * so it leaves the answer to the leader.
   */
  private boolean isOnlyInBucket(ShardPartition partition, long offset) {
    PartitionLog log = partition.log();
    boolean isTiered = log.tier().pointer().isPresent();
    if (offset < log.logStartOffset() && !partition.leads() && (isTiered || tier.hasBucket())) {
      throw new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "only leaders read from the bucket");
    }
    if (!isTiered) {
      return false;
    }
    if (offset < partition.visibleStartOffset()) {
      throw new ApiException(ErrorCode.OFFSET_OUT_OF_RANGE, offset + " is before the log's start");
    }
    return offset < log.logStartOffset();
  }

  private static PartitionLog readable(
      ShardPartition partition, PartitionRead read, ReadRecords request) {
    return request.source() == Source.LEADER
        ? partition.leaderLog(read.currentLeaderEpoch())
        : partition.replicaLog(read.currentLeaderEpoch());
  }

  /** A replica closer to the client, if this broker is the leader and knows one. */
  private static OptionalInt closer(ShardPartition partition, PartitionRead read) {
    return read.closeReplicas().isEmpty() || partition.led().isEmpty()
        ? OptionalInt.empty()
        : partition.led().get().replica().closest(read.closeReplicas(), read.fetchOffset());
  }

  private void onReadFailure(TopicIdPartition id, IOException failure) {
    table.partition(id).ifPresent(partition -> failures.onReadFailure(partition, failure));
  }

  private static List<ReadResult.AbortedTransaction> aborted(
      PartitionLog log, ReadRecords request, long fetchOffset, LogSlice slice, long visibleEnd) {
    if (!readsCommitted(request) || slice.length() == 0 || !log.reader().hasAborted(fetchOffset)) {
      return List.of();
    }
    long endOffset = Math.min(slice.endOffset(), visibleEnd);
    return log.reader().aborted(fetchOffset, endOffset).stream()
        .map(
            transaction ->
                new ReadResult.AbortedTransaction(
                    transaction.producerId(), transaction.firstOffset()))
        .toList();
  }

  private static boolean readsCommitted(ReadRecords request) {
    return request.isolationLevel() == IsolationLevel.READ_COMMITTED;
  }

  private static long visibleEnd(PartitionLog log, ReadRecords request) {
    return readsCommitted(request) ? log.lastStableOffset() : log.highWatermark();
  }

  /** Where the reader has to truncate its log, if the logs have diverged. */
  private static Optional<OffsetAndEpoch> diverging(PartitionLog log, PartitionRead read) {
    // A follower that has adopted the bucket knows no epoch until it gets a record.
    if (read.lastFetchedEpoch() < 0
        || (log.latestEpoch() < 0 && log.tier().pointer().isPresent())) {
      return Optional.empty();
    }
    OffsetAndEpoch end =
        log.epochEnd(read.lastFetchedEpoch())
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        read.partition() + " has no leader epoch " + read.lastFetchedEpoch()));
    return end.leaderEpoch() < read.lastFetchedEpoch() || end.offset() < read.fetchOffset()
        ? Optional.of(end)
        : Optional.empty();
  }

  private void answer(ActiveRead read, List<Finding> findings) {
    active.remove(read.request().readId(), read);
    List<ReadResult> results = new ArrayList<>(findings.size());
    for (int i = 0; i < findings.size(); i++) {
      TopicIdPartition id = read.request().partitions().get(i).partition();
      results.add(result(id, findings.get(i), read.request()));
    }
    read.answer(results);
    readAhead.maybeLoad();
  }

  private ReadResult result(TopicIdPartition id, Finding finding, ReadRecords request) {
    // With OFFSET_OUT_OF_RANGE, the reader learns the valid range.
    if (finding instanceof Finding.Failed && finding.error() != ErrorCode.OFFSET_OUT_OF_RANGE) {
      return new ReadResult(id, finding.error(), -1, -1, -1, EMPTY, List.of(), Optional.empty());
    }
    ShardPartition partition = table.partition(id).orElseThrow();
    PartitionLog log = partition.log();
    Payload records = EMPTY;
    ErrorCode error = finding.error();
    try {
      if (finding instanceof Finding.Local local && local.length() > 0) {
        records =
            request.form() == Form.BUFFER
                ? Payload.of(local.slice().buffer())
                : local.slice().sendable();
      } else if (finding instanceof Finding.Remote remote && remote.length() > 0) {
        records = Payload.of(remote.found().records().retain());
      }
    } catch (IOException failure) {
      onReadFailure(id, failure);
      error = ErrorCode.KAFKA_STORAGE_ERROR;
    }
    return new ReadResult(
        id,
        error,
        log.highWatermark(),
        log.lastStableOffset(),
        partition.visibleStartOffset(),
        records,
        error == ErrorCode.NONE && readsCommitted(request) ? finding.aborted() : List.of(),
        finding instanceof Finding.Diverged diverged
            ? Optional.of(diverged.end())
            : Optional.empty(),
        finding instanceof Finding.Elsewhere other
            ? OptionalInt.of(other.replicaId())
            : OptionalInt.empty(),
        finding.countedBytes());
  }

  // ---- parked reads

  private void park(ActiveRead read, long available) {
    int maxWaitMs = Math.min(read.request().maxWaitMs(), MAX_WAIT_MS);
    long nowMs = loop.nowMs();
    long leftMs = Math.max(0, read.waitUntilMs(nowMs + maxWaitMs) - nowMs);
    active.put(read.request().readId(), read);
    read.park(available, loop.after(leftMs, () -> answerNow(read)));
    parked++;
    for (PartitionRead partition : read.request().partitions()) {
      table.partition(partition.partition()).ifPresent(found -> found.park(read));
    }
  }

  private void unpark(ActiveRead read) {
    loop.cancel(read.timer());
    read.unpark();
    parked--;
    for (PartitionRead partition : read.request().partitions()) {
      table.partition(partition.partition()).ifPresent(found -> found.unpark(read));
    }
  }

  // ---- work for a worker before reading

  /** Work on a worker thread for one partition. */
  private record Preparation(ShardPartition partition, PartitionRead read, ReadPreparation work) {}

  private void prepare(ActiveRead read, List<Preparation> needed, int preparations) {
    active.put(read.request().readId(), read);
    List<Runnable> failed = new ArrayList<>();
    work.unordered(
        () -> {
          List<Runnable> results = new ArrayList<>();
          for (Preparation preparation : needed) {
            // Handled separately: an unreadable sector must not affect the other partitions.
            try {
              ReadPreparation.Result result = preparation.work().run();
              long verifiedAtMs = loop.nowMs(); // The next partition's read may take long.
              results.add(() -> onPrepared(read, preparation, result, verifiedAtMs));
            } catch (IOException failure) {
              failed.add(
                  () -> {
                    read.onUnreadable(preparation.partition().id());
                    failures.onReadFailure(preparation.partition(), failure);
                  });
            }
          }
          return results;
        },
        results -> {
          results.forEach(Runnable::run);
          failed.forEach(Runnable::run);
          attempt(read, preparations + 1);
        },
        failure -> {
          LOG.error("Failed to prepare a read", failure);
          attempt(read, MAX_PREPARATIONS);
        });
  }

  private void onPrepared(
      ActiveRead read, Preparation done, ReadPreparation.Result result, long verifiedAtMs) {
    done.work().apply(result, failures, verifiedAtMs);
    long readableEnd = result.readableEnd(done.read().fetchOffset());
    done.work()
        .loads()
        .ifPresent(range -> read.onLoaded(done.read(), range, readableEnd, verifiedAtMs));
  }

  /**
   * @param mayWait whether the read waits for a running verification of its bytes, and doesn't
   *     repeat it
   */
  private List<Preparation> preparations(ActiveRead active, boolean mayWait, long nowMs) {
    ReadRecords request = active.request();
    List<Preparation> needed = List.of();
    long room =
        active.preparesAll() ? Long.MAX_VALUE : Math.max(request.maxBytes(), MIN_PREPARED_BYTES);
    int withRecords = 0;
    int prepared = 0;
    for (PartitionRead read : request.partitions()) {
      if (withRecords == MAX_PARTITIONS_WITH_RECORDS || room <= 0) {
        break;
      }
      prepared++;
      Optional<ShardPartition> partition =
          table
              .partition(read.partition())
              .filter(found -> table.isReadable(found) && found.mayLoadFor(request));
      if (partition.isEmpty() || active.isUnreadable(read.partition())) {
        continue;
      }
      PartitionLog log = partition.get().log();
      long endOffset = visibleEnd(log, request);
      if (read.fetchOffset() >= endOffset || read.fetchOffset() < log.logStartOffset()) {
        continue; // Usually a reader that keeps up: nothing to read, nothing to prepare.
      }
      Segment segment = log.reader().segmentFor(read.fetchOffset());
      withRecords++;
      int estimatedBytes = segment.estimateBytes(read.fetchOffset(), endOffset);
      room -= Math.max(0, Math.min(read.maxBytes(), estimatedBytes));
      try {
        Optional<ReadPreparation> preparation =
            preparation(active, read, partition.get(), segment, mayWait, nowMs);
        if (preparation.isPresent()) {
          needed = needed.isEmpty() ? new ArrayList<>() : needed;
          needed.add(new Preparation(partition.get(), read, preparation.get()));
        }
      } catch (IOException failure) {
        active.onUnreadable(read.partition());
        onReadFailure(read.partition(), failure);
      }
    }
    active.preparedPartitions(room <= 0 ? prepared : Integer.MAX_VALUE);
    return needed;
  }

  private Optional<ReadPreparation> preparation(
      ActiveRead active,
      PartitionRead read,
      ShardPartition partition,
      Segment segment,
      boolean mayWait,
      long nowMs)
      throws IOException {
    if (!segment.isIndexed()) {
      return ReadPreparation.of(partition, read.fetchOffset(), read.maxBytes(), nowMs);
    }
    if (active.hasLoaded(read, segment)) {
      return Optional.empty();
    }
    SegmentRange range = SegmentRange.ofRead(segment, read.fetchOffset(), read.maxBytes());
    if (mayWait && range.isBeingVerified(nowMs)) {
      return Optional.of(ReadPreparation.afterEarlierWork(partition, segment));
    }
    Optional<ReadPreparation> load = ReadPreparation.of(partition, range, nowMs);
    readAhead.onRead(
        partition.id(), read.fetchOffset(), range, load.flatMap(ReadPreparation::loads));
    return load;
  }
}
