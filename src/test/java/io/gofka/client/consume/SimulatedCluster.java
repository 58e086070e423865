package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.SimulatedLog;
import io.gofka.client.consume.order.SimulatedSource;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchedLog;
import io.gofka.client.group.MemberListener;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.queue.QueueClient;
import io.gofka.client.value.Place;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cluster in memory with one member, whose partitions a test assigns and revokes. */
final class SimulatedCluster implements ClusterAccess {
  final Map<TopicPartition, SimulatedLog> logs = new LinkedHashMap<>();
  final Map<TopicPartition, Long> committed = new TreeMap<>();
  final List<EncodedRecord> sent = new CopyOnWriteArrayList<>();
  final Promise<Void> joined = Promise.promise();
  MemberListener member;
  FetchListener fetcher;
  boolean hasLeft;
  Throwable commitFailure;

  /** Thrown instead of the next record, which is lost by that. */
  Error takeError;

  SimulatedLog log(int partition) {
    return logs.computeIfAbsent(
        new TopicPartition("orders", partition),
        name -> new SimulatedLog(name.topic(), name.partition()));
  }

  /** Assigns partitions from their committed offsets on. */
  void assign(Set<TopicPartition> partitions) {
    Map<TopicPartition, StartingPoint> points = new HashMap<>();
    partitions.forEach(
        each -> points.put(each, StartingPoint.at(committed.getOrDefault(each, 0L))));
    member.onAssigned(points);
  }

  @Override
  public QueueClient queue(QueueClient.Listener listener) {
    throw new UnsupportedOperationException("only groups are simulated here");
  }

  @Override
  public Member member(MemberListener listener) {
    member = listener;
    return new Member() {
      @Override
      public void join() {
        joined.complete();
      }

      @Override
      public State state() {
        return joined.future().isComplete() ? State.RUNNING : State.STARTING;
      }

      @Override
      public Future<Void> commit(Map<TopicPartition, StartingPoint> offsets) {
        if (commitFailure != null) {
          return Future.failedFuture(commitFailure);
        }
        offsets.forEach((partition, point) -> committed.put(partition, point.offset()));
        return Future.succeededFuture();
      }

      @Override
      public Future<Long> findStart(TopicPartition partition) {
        return Future.succeededFuture(logs.get(partition).records.firstKey());
      }

      @Override
      public TransactionAccess transactions() {
        throw new UnsupportedOperationException("this cluster has no transactions");
      }

      @Override
      public Future<Void> leave() {
        hasLeft = true;
        return Future.succeededFuture();
      }
    };
  }

  @Override
  public Partitions partitions(FetchListener listener) {
    fetcher = listener;
    SimulatedSource source = new SimulatedSource(logs);
    return new Partitions() {
      @Override
      public StoredRecord take(TopicPartition partition) {
        StoredRecord taken = source.take(partition);
        if (takeError != null) {
          Error thrown = takeError;
          takeError = null;
          throw thrown;
        }
        return taken;
      }

      @Override
      public long position(TopicPartition partition) {
        return source.position(partition);
      }

      @Override
      public void seek(TopicPartition partition, long offset, FetchedLog log) {
        source.seek(partition, offset);
        Vertx.currentContext().runOnContext(v -> fetcher.onRecords(partition));
      }

      @Override
      public void remove(TopicPartition partition) {}

      @Override
      public Future<Map<TopicPartition, Long>> find(
          Collection<TopicPartition> partitions, Place place) {
        Map<TopicPartition, Long> found = new HashMap<>();
        partitions.forEach(
            each ->
                found.put(each, place instanceof Place.Earliest ? 0 : logs.get(each).endOffset));
        return Future.succeededFuture(found);
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    };
  }

  @Override
  public Uni<SentRecord> send(NewRecord record) {
    return Uni.createFrom()
        .item(
            () -> {
              sent.add(RecordToSend.of(record).encode(0));
              return new SentRecord("dead", 0, sent.size(), Instant.EPOCH);
            });
  }

  @Override
  public RetryBackoff backoff() {
    return RetryBackoff.UNSET;
  }

  @Override
  public boolean isReached() {
    return true;
  }

  @Override
  public Future<?> topic(String name) {
    return name.equals("dead")
        ? Future.succeededFuture()
        : Future.failedFuture(
            new ApiException(ErrorCode.INVALID_TOPIC_EXCEPTION, "there is no topic " + name));
  }
}
