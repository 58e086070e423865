package io.gofka.mirror.verify;

import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.BatchRecords;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.fetch.RawBatches;
import io.gofka.client.fetch.RawFetcher;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.CommittedLog.Entry;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.record.LogRecord;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads one of the two clusters. All methods block, and throw a {@link Failure}. */
final class ClusterSide implements AutoCloseable {
  /** A failure of the client, with the cluster that it belongs to. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final Side side;
    final GofkaException reason;

    private Failure(Side side, GofkaException reason) {
      super(reason);
      this.side = side;
      this.reason = reason;
    }
  }

  private final Side side;
  private final Gofka client;
  private final Cluster cluster;
  private final NodeConnections connections;
  private final RawFetcher fetcher;

  ClusterSide(Side side, Gofka client) {
    this.side = side;
    this.client = client;
    this.cluster = ClientParts.of(client).cluster();
    this.connections = cluster.connections();
    this.fetcher = new RawFetcher(cluster, connections);
  }

  int partitions(String topic) {
    return await(ask(() -> cluster.refreshNow(topic))).partitions().size();
  }

  /** False if the cluster has no DescribeConfigs. */
  boolean isCompacted(String topic) {
    return setting(topic, "cleanup.policy").orElse("").contains("compact");
  }

  /** Empty if the cluster has no DescribeConfigs. */
  Optional<String> setting(String topic, String name) {
    List<TopicSettings> told = await(Tools.of(client).topics().settings(List.of(topic)));
    if (told.stream().anyMatch(it -> it.error() == ErrorCode.UNSUPPORTED_VERSION)) {
      return Optional.empty();
    }
    return Optional.ofNullable(
            await(client.admin().settings(ConfigResource.topic(topic))).get(name))
        .flatMap(setting -> setting.value());
  }

  long start(TopicPartition partition) {
    return await(ask(() -> lookup(false).earliest(List.of(partition)))).get(partition);
  }

  /** The last stable offset, or else the high watermark. */
  long end(TopicPartition partition, boolean readCommitted) {
    return await(ask(() -> lookup(readCommitted).latest(List.of(partition)))).get(partition);
  }

  void pause(long ms) {
    await(ask(() -> cluster.pause(ms)));
  }

  private OffsetLookup lookup(boolean readCommitted) {
    return new OffsetLookup(cluster, readCommitted, Optional.of(connections));
  }

  /** The batches that have offsets in a range. Fetches one answer ahead. */
  Iterator<RecordBatch> batches(
      TopicPartition partition, long start, long end, boolean readCommitted) {
    return batches(
        partition,
        start,
        end,
        readCommitted,
        readCommitted ? RawBatches::committed : RawBatches::all);
  }

  private Iterator<RecordBatch> batches(
      TopicPartition partition,
      long start,
      long end,
      boolean readCommitted,
      Function<RawBatches, List<RecordBatch>> wanted) {
    return new Iterator<>() {
      private CompletableFuture<RawBatches> ahead = fetch(start); // Null at the end.
      private Iterator<RecordBatch> fetched = Collections.emptyIterator();

      private CompletableFuture<RawBatches> fetch(long offset) {
        return offset >= end
            ? null
            : ask(() -> fetcher.fetch(partition, offset, readCommitted))
                .subscribeAsCompletionStage();
      }

      @Override
      public boolean hasNext() {
        while (!fetched.hasNext() && ahead != null) {
          RawBatches answer = await(Uni.createFrom().completionStage(ahead));
          ahead = answer.all().isEmpty() ? null : fetch(answer.nextOffset());
          fetched =
              wanted.apply(answer).stream()
                  .filter(batch -> batch.nextOffset() > start && batch.baseOffset() < end)
                  .iterator();
        }
        return fetched.hasNext();
      }

      @Override
      public RecordBatch next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return fetched.next();
      }
    };
  }

  /** Reads the committed records of a range. */
  void read(TopicPartition partition, long start, long end, BiConsumer<Side, LogRecord> target) {
    long from = start; // A source that forms its batches anew may repeat records.
    for (Iterator<RecordBatch> all = batches(partition, start, end, true); all.hasNext(); ) {
      RecordBatch batch = all.next();
      try (RecordReader reader = new RecordReader(batch)) {
        while (reader.next()) {
          if (reader.offset() >= from && reader.offset() < end) {
            target.accept(side, reader.record());
          }
        }
      } catch (ApiException invalid) {
        throw invalid(partition, batch, invalid);
      }
      from = batch.nextOffset();
    }
  }

  /** The committed records and the transaction markers of a range. */
  Iterator<Entry> entries(TopicPartition partition, long start, long end) {
    var from = new AtomicLong(start);
    return new Flattened<>(
        batches(partition, start, end, true, ClusterSide::committedAndMarkers),
        batch ->
            entries(partition, batch, from.getAndSet(batch.nextOffset())).stream()
                .filter(entry -> entry.offset() < end)
                .iterator());
  }

  private static List<RecordBatch> committedAndMarkers(RawBatches answer) {
    return Stream.concat(
            answer.committed().stream(), answer.all().stream().filter(RecordBatch::isControl))
        .sorted(Comparator.comparingLong(RecordBatch::baseOffset))
        .toList();
  }

  private List<Entry> entries(TopicPartition partition, RecordBatch batch, long start) {
    if (batch.isControl()) {
      return List.of(new Entry(batch.baseOffset(), batch.producerId(), true, Optional.empty()));
    }
    List<Entry> entries = new ArrayList<>();
    if (batch.recordsCount() > 0) {
      try (var records = new BatchRecords(partition, batch)) {
        for (var record = records.next(start); record != null; record = records.next(start)) {
          entries.add(
              new Entry(
                  record.offset(),
                  batch.producerId(),
                  batch.isTransactional(),
                  Optional.of(record)));
        }
      } catch (IOException invalid) {
        throw invalid(partition, batch, invalid);
      }
    }
    return entries;
  }

  private Failure invalid(TopicPartition partition, RecordBatch batch, Exception cause) {
    String message =
        "%s has an invalid batch at offset %s: %s"
            .formatted(partition, batch.baseOffset(), cause.getMessage());
    return new Failure(side, new GofkaException.BadData(message, cause));
  }

  private <T> Uni<T> ask(Supplier<Future<T>> question) {
    return cluster.loop().uni(question);
  }

  /** The client ends every question within its time-outs. */
  private <T> T await(Uni<T> answer) {
    try {
      return answer.await().indefinitely();
    } catch (GofkaException failure) {
      throw new Failure(side, failure);
    }
  }

  @Override
  public void close() {
    await(ask(fetcher::close));
  }
}
