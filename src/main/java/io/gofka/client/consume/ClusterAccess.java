package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.RecordSource;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchedLog;
import io.gofka.client.group.MemberListener;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.queue.QueueClient;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Map;

/** What a consumer needs of the cluster. Tests stand in for it. */
interface ClusterAccess {
  Member member(MemberListener listener);

  Partitions partitions(FetchListener listener);

  /** Instead of both, for the consumer of a queue. */
  QueueClient queue(QueueClient.Listener listener);

  /** Fails when there is no such topic. */
  Future<?> topic(String name);

  RetryBackoff backoff();

  /** From any thread. */
  boolean isReached();

  /** Stores a dead letter. */
  Uni<SentRecord> send(NewRecord record);

  /** As {@link io.gofka.client.group.GroupMember}. */
  interface Member {
    void join();

    State state();

    Future<Void> commit(Map<TopicPartition, StartingPoint> offsets);

    Future<Long> findStart(TopicPartition partition);

    Future<Void> leave();

    /** A producer whose transactions commit the offsets of this member. */
    TransactionAccess transactions();
  }

  /** As {@link io.gofka.client.fetch.Fetcher} and {@link io.gofka.client.fetch.OffsetLookup}. */
  interface Partitions extends RecordSource {
    void seek(TopicPartition partition, long offset, FetchedLog log);

    void remove(TopicPartition partition);

    Future<Map<TopicPartition, Long>> find(Collection<TopicPartition> partitions, Place place);

    Future<Void> close();
  }
}
