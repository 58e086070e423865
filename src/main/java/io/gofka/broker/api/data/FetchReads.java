package io.gofka.broker.api.data;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.CompleteRead;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads partitions that may belong to several log shards, and waits for records as long as a fetch
 * allows.
 *
 * <p>If all partitions belong to one shard, the fetch waits there, and the append that brings
 * enough records answers it at once. If they belong to several shards, each shard is first asked
 * for the records that it has. If these are too few, the fetch waits in all shards until one of
 * them has its share of the missing bytes. That ends the waiting in the other shards, and all
 * records are counted again. This is repeated until there are enough, the time is over, or a round
 * has brought no more records.
 *
 * <p>Each shard may return the whole maximum, because the other shards may have nothing. {@link
 * FetchBudget} then removes what is too much.
 */
final class FetchReads {
  /** Names reads for {@link CompleteRead}; unique in the process. */
  private static final AtomicLong READ_IDS = new AtomicLong();

  private final BrokerContext broker;
  private final Map<Long, Waiting> waitingByConnection = new HashMap<>();

  FetchReads(BrokerContext broker) {
    this.broker = broker;
  }

  /**
   * @param maxBytes of the whole answer
   * @param maxWaitMs how long to wait for {@code minBytes}
   */
  record Limits(
      int minBytes, int maxBytes, int maxWaitMs, IsolationLevel isolationLevel, Source source) {
    /**
     * The same limits, with {@code minBytes} lowered to what these partitions can return at most.
     */
    private Limits reachableWith(List<PartitionRead> reads) {
      long most = 0;
      for (PartitionRead read : reads) {
        most += Math.max(0, read.maxBytes());
      }
      // One batch is always returned, however small the maxima are.
      int reachable = (int) Math.max(1, Math.min(most, maxBytes));
      return minBytes <= reachable
          ? this
          : new Limits(reachable, maxBytes, maxWaitMs, isolationLevel, source);
    }

    private ReadRecords request(long readId, Part part, int leastBytes, int mostBytes, int waitMs) {
      return new ReadRecords(
          readId,
          part.reads(),
          leastBytes,
          mostBytes,
          waitMs,
          isolationLevel,
          Form.SENDABLE,
          source);
    }
  }

  private record Waiting(long readId, List<Integer> shards) {}

  /** The partitions of one shard and where their results belong. */
  private record Part(int shard, List<PartitionRead> reads, List<Integer> positions) {}

  /** The result for a partition that couldn't be read. */
  static ReadResult failed(TopicIdPartition partition, ErrorCode error) {
    return new ReadResult(
        partition,
        error,
        -1,
        -1,
        -1,
        Payload.of(Unpooled.EMPTY_BUFFER),
        List.of(),
        Optional.empty());
  }

  /** Reads all partitions; the results are in their order, and the future doesn't fail. */
  Future<List<ReadResult>> read(List<PartitionRead> reads, Limits wanted, long connectionId) {
    if (reads.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    Limits limits = wanted.reachableWith(reads);
    List<Part> parts = split(reads);
    long deadlineMs = nowMs() + limits.maxWaitMs();
    if (parts.size() == 1) {
      List<Integer> all = List.of(limits.minBytes());
      return wait(parts, reads.size(), limits, all, limits.maxWaitMs(), connectionId);
    }
    List<Integer> nothing = Collections.nCopies(parts.size(), 0);
    return wait(parts, reads.size(), limits, nothing, 0, connectionId)
        .compose(results -> enough(results, parts, limits, deadlineMs, connectionId))
        .compose(
            results ->
                new FetchBudget(reads, results, limits.maxBytes())
                    .fit((read, maxBytes) -> readAgain(read, maxBytes, limits)));
  }

  private Future<ReadResult> readAgain(PartitionRead read, int maxBytes, Limits limits) {
    Part part = split(List.of(read)).get(0);
    return ask(part, limits.request(READ_IDS.incrementAndGet(), part, 0, maxBytes, 0))
        .map(results -> results.get(0));
  }

  private Future<List<ReadResult>> enough(
      List<ReadResult> results,
      List<Part> parts,
      Limits limits,
      long deadlineMs,
      long connectionId) {
    long leftMs = deadlineMs - nowMs();
    long before = countedBytes(results);
    if (leftMs <= 0 || before >= limits.minBytes() || cannotWait(results)) {
      return Future.succeededFuture(results);
    }
    List<Integer> minBytes = shares(results, parts, limits.minBytes());
    results.forEach(result -> result.records().release());
    return wait(parts, results.size(), limits, minBytes, (int) leftMs, connectionId)
        .compose(
            more ->
                countedBytes(more) <= before
                    ? Future.succeededFuture(more)
                    : enough(more, parts, limits, deadlineMs, connectionId));
  }

  private static long countedBytes(List<ReadResult> results) {
    long bytes = 0;
    for (ReadResult result : results) {
      bytes += result.countedBytes();
    }
    return bytes;
  }

  /**
   * Whether a result has to reach the client at once. Storage errors are left to the shard: a
   * disk's error ends the shard's wait, and the bucket's error doesn't.
   */
  private static boolean cannotWait(List<ReadResult> results) {
    for (ReadResult result : results) {
      if ((result.error() != ErrorCode.NONE && result.error() != ErrorCode.KAFKA_STORAGE_ERROR)
          || result.divergingEpoch().isPresent()
          || result.preferredReadReplica().isPresent()) {
        return true;
      }
    }
    return false;
  }

  /**
   * How many bytes each shard waits for in the next round: those that it has, and its share of the
   * missing ones.
   */
  private static List<Integer> shares(List<ReadResult> results, List<Part> parts, int minBytes) {
    List<Integer> found = new ArrayList<>(parts.size());
    long missing = minBytes;
    for (Part part : parts) {
      int bytes = 0;
      for (int position : part.positions()) {
        bytes += results.get(position).countedBytes();
      }
      found.add(bytes);
      missing -= bytes;
    }
    int share = (int) ((missing + parts.size() - 1) / parts.size());
    found.replaceAll(bytes -> bytes + share);
    return found;
  }

  /**
   * One round over all shards: ends when the first of them has its {@code minBytes}, or after
   * {@code waitMs}.
   */
  private Future<List<ReadResult>> wait(
      List<Part> parts,
      int size,
      Limits limits,
      List<Integer> minBytes,
      int waitMs,
      long connectionId) {
    long readId = READ_IDS.incrementAndGet();
    int maxBytes = Math.max(1, limits.maxBytes());
    List<Integer> shards = parts.stream().map(Part::shard).toList();
    if (waitMs > 0) {
      waitingByConnection.put(connectionId, new Waiting(readId, shards));
    }
    List<Future<List<ReadResult>>> asked = new ArrayList<>(parts.size());
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      asked.add(ask(part, limits.request(readId, part, minBytes.get(i), maxBytes, waitMs)));
    }
    if (waitMs > 0 && parts.size() > 1) {
      Future.any(asked).onComplete(first -> complete(new Waiting(readId, shards)));
    }
    return Future.all(asked)
        .map(
            all -> {
              waitingByConnection.remove(connectionId);
              ReadResult[] results = new ReadResult[size];
              for (int p = 0; p < parts.size(); p++) {
                List<Integer> positions = parts.get(p).positions();
                for (int i = 0; i < positions.size(); i++) {
                  results[positions.get(i)] = asked.get(p).result().get(i);
                }
              }
              return Arrays.asList(results);
            });
  }

  private Future<List<ReadResult>> ask(Part part, ReadRecords message) {
    return broker
        .bus()
        .request(LogAddresses.LOG_READ.at(part.shard()), message)
        .otherwise(
            cause -> {
              ErrorCode error =
                  cause instanceof ApiException refused
                      ? refused.errorCode()
                      : ErrorCode.UNKNOWN_SERVER_ERROR;
              return part.reads().stream().map(read -> failed(read.partition(), error)).toList();
            });
  }

  private List<Part> split(List<PartitionRead> reads) {
    Part[] byShard = new Part[broker.shards().count()];
    for (int i = 0; i < reads.size(); i++) {
      int shard = broker.shards().of(reads.get(i).partition());
      if (byShard[shard] == null) {
        byShard[shard] = new Part(shard, new ArrayList<>(), new ArrayList<>());
      }
      byShard[shard].reads().add(reads.get(i));
      byShard[shard].positions().add(i);
    }
    List<Part> parts = new ArrayList<>(byShard.length);
    for (Part part : byShard) {
      if (part != null) {
        parts.add(part);
      }
    }
    return parts;
  }

  /** The connection is closed: ends the wait of its fetch, whose answer is dropped. */
  void giveUp(long connectionId) {
    Waiting waiting = waitingByConnection.remove(connectionId);
    if (waiting != null) {
      complete(waiting);
    }
  }

  private void complete(Waiting waiting) {
    for (int shard : waiting.shards()) {
      broker
          .bus()
          .request(LogAddresses.LOG_COMPLETE_READ.at(shard), new CompleteRead(waiting.readId()))
          .otherwiseEmpty(); // The shard is gone, and with it the read.
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
