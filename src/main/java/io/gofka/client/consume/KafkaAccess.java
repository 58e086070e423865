package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchedLog;
import io.gofka.client.fetch.Fetcher;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.GroupMember;
import io.gofka.client.group.MemberListener;
import io.gofka.client.group.Membership;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.queue.QueueClient;
import io.gofka.client.value.Place;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Map;

/** A member and a fetcher of a real cluster. */
final class KafkaAccess implements ClusterAccess {
  private final Cluster cluster;
  private final ConsumerParts parts;
  private final Membership membership;
  private final OffsetLookup lookup;

  KafkaAccess(ConsumerParts parts, Membership membership) {
    this.cluster = parts.cluster();
    this.parts = parts;
    this.membership = membership;
    this.lookup = new OffsetLookup(cluster, parts.fetching().readCommitted());
  }

  @Override
  public Future<?> topic(String name) {
    return cluster
        .refresh(name)
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof ApiException refused
                            && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                        ? new ApiException(
                            ErrorCode.INVALID_TOPIC_EXCEPTION,
                            "there is no topic "
                                + name
                                + " for dead letters; create it before the consumer starts")
                        : cause));
  }

  @Override
  public RetryBackoff backoff() {
    return cluster.settings().backoff();
  }

  @Override
  public boolean isReached() {
    return cluster.isReached();
  }

  @Override
  public Uni<SentRecord> send(NewRecord record) {
    return parts.producer().send(record);
  }

  @Override
  public QueueClient queue(QueueClient.Listener listener) {
    return new QueueClient(cluster, membership, parts.groups(), parts.fetching(), listener);
  }

  @Override
  public Member member(MemberListener listener) {
    GroupMember member = new GroupMember(cluster, lookup, membership, parts.groups(), listener);
    return new Member() {
      @Override
      public void join() {
        member.join();
      }

      @Override
      public State state() {
        return member.state();
      }

      @Override
      public Future<Void> commit(Map<TopicPartition, StartingPoint> offsets) {
        return member.commit(offsets);
      }

      @Override
      public Future<Long> findStart(TopicPartition partition) {
        return member.findStart(partition);
      }

      @Override
      public TransactionAccess transactions() {
        return new TransactionAccess(parts.transactions(), membership, member);
      }

      @Override
      public Future<Void> leave() {
        return member.leave();
      }
    };
  }

  @Override
  public Partitions partitions(FetchListener listener) {
    Fetcher fetcher = new Fetcher(cluster, parts.fetching(), listener);
    return new Partitions() {
      @Override
      public StoredRecord take(TopicPartition partition) {
        return fetcher.take(partition);
      }

      @Override
      public long position(TopicPartition partition) {
        return fetcher.position(partition);
      }

      @Override
      public void seek(TopicPartition partition, long offset, FetchedLog log) {
        fetcher.seek(partition, offset, log);
      }

      @Override
      public void remove(TopicPartition partition) {
        fetcher.remove(partition);
      }

      @Override
      public Future<Map<TopicPartition, Long>> find(
          Collection<TopicPartition> partitions, Place place) {
        return lookup.find(partitions, place);
      }

      @Override
      public Future<Void> close() {
        return fetcher.close();
      }
    };
  }
}
