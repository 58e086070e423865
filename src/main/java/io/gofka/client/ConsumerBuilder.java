package io.gofka.client;

import io.smallrye.common.annotation.CheckReturnValue;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Describes a consumer, and starts it. Can't be changed: each method returns a new one.
 *
 * <p><b>At least once.</b> A record is acknowledged when its handler has succeeded. Offsets are
 * committed every second, before a partition moves to another member, and on closing; never past a
 * record that isn't acknowledged. After a crash, records that were handled since the last commit
 * come again.
 *
 * <p><b>Order.</b> The records of a partition are handled one after the other, partitions side by
 * side. With {@link #concurrency(int)}, order is kept per key.
 *
 * <p><b>Slow handlers.</b> Membership doesn't depend on handlers: there is no limit like {@code
 * max.poll.interval.ms}. Only what can be handled is fetched, with some records ahead. In one
 * partition, handlers run at most 1,000 records ahead of the first one that isn't done, or one list
 * if that is longer.
 *
 * <p><b>Rebalances.</b> Before a partition moves to another member, its running handlers finish,
 * for at most 30 seconds. A record that takes longer comes again at the next member.
 *
 * <p>With {@code concurrency}, a finished record comes again after a rebalance if an earlier record
 * of its partition had not begun. A member that can't reach its coordinator goes on with its
 * partitions. If the group has given them to others meanwhile, some records are handled twice, the
 * member's commits are refused, and {@code Revoked} reports the lost partitions.
 *
 * <p>In a classic group, a new member votes for the assignor that the group uses, if that is {@code
 * range}, {@code roundrobin}, {@code sticky} or {@code cooperative-sticky}. If the members share
 * none of these assignors, or the broker can't convert a running group to the consumer protocol,
 * the member is {@code Refused}. If the broker switches the consumer protocol off, the group pauses
 * for one session timeout. In the consumer protocol, the session timeout is the brokers' {@code
 * group.consumer.session.timeout.ms}, or the group's {@code consumer.session.timeout.ms}.
 *
 * @param <T> what a handler gets: a record, or with {@link #batches} a list of records
 */
public interface ConsumerBuilder<T> {
  /**
   * The group that shares the work. Required, unless there is a {@link #queue}.
   *
   * <p>The group notes in the metadata of its offsets that it has begun with its topic or pattern.
   * The position applies if the group is new, has changed to another topic or pattern, or has
   * offsets of another client in only some partitions.
   *
   * <p>A group may have no offsets although it had members, or has members that still wait for
   * partitions. Its topic is then read from the beginning if no record's timestamp is older than an
   * hour; otherwise the position applies, and the client logs a warning. Brokers forget a group
   * without offsets and members within ten minutes ({@code offsets.retention.check.interval.ms}),
   * and it then counts as new.
   *
   * <p>A topic whose offsets you delete while other topics of the pattern keep theirs is read from
   * its beginning; to skip records, use {@code planReset}. A topic that you add to the consumer's
   * list is read from {@code ifNoOffset}.
   *
   * @param ifNoOffset where to start in a partition for which the group has no offset, or one that
   *     no longer exists. {@link Position#latest()} skips only what was there when the group began:
   *     partitions and topics that are added or created again later are read from their beginning.
   */
  ConsumerBuilder<T> group(String name, Position ifNoOffset);

  /**
   * Instead of a group: a share group (KIP-932), whose members take single records from the same
   * partitions, in no order. With the group's {@code gofka.share.key.order}, the records of each
   * key come one after the other, also across members. One handler runs at a time, or as many as
   * {@link #concurrency} says.
   *
   * <p>A record is accepted when its handler succeeds. After a failure it is tried again, as {@link
   * #onFailure} says: it is released at most once, and then stays with its member, so the broker's
   * {@code share.delivery.count.limit} doesn't end the tries. The end of a {@link FailurePolicy}
   * rejects it, except that {@link FailurePolicy#stop()} releases it. Locks are renewed while a
   * handler runs or waits for its next try.
   *
   * <p>A new queue begins at the earliest record, unless the group sets {@code
   * share.auto.offset.reset}; on Apache Kafka, that setting's default applies. {@link #instanceId},
   * {@link #startTransactional}, {@code seek} and {@link RunningConsumer#pausePartitions} fail with
   * an {@link IllegalStateException}.
   *
   * <p>The member acquires about as many records as its free handlers can take, or 100 ms of work
   * if the handlers are fast. A cluster without share groups gives {@code Refused}.
   *
   * <ul>
   *   <li>With {@code stop()}, a failed record stays locked from its first delivery on.
   *   <li>While a record stays locked, the queue reads at most {@code
   *       share.partition.max.record.locks} records ahead of it in its partition.
   *   <li>When the consumer is paused or closed, running handlers finish, and waiting records are
   *       released. A paused consumer keeps the records that it has to try again.
   *   <li>When the leader changes or the connection breaks, the record comes again. If it was
   *       handled, {@code onEvent} gets {@code Failed} with a {@code NotAcknowledged} as the cause.
   * </ul>
   *
   * <p>A delivery also ends when its consumer closes, stops or crashes, when the leader changes,
   * and when the lock expires on Kafka 4.1, which renews no locks. If a record's last delivery ends
   * in such a way, the broker gives the record up without your policy. So if you need every dead
   * letter, don't lower the delivery limit to 2.
   */
  default ConsumerBuilder<T> queue(String name) {
    throw new UnsupportedOperationException("this builder has no queues");
  }

  /**
   * A name for this member that stays the same after a restart ({@code group.instance.id}). When it
   * is back within the session timeout, 45 seconds by default, its partitions have not moved.
   */
  ConsumerBuilder<T> instanceId(String id);

  /**
   * Handles up to so many records at once, whatever partitions they are of. Records with the same
   * key are still handled one after the other, those without a key in any order.
   */
  ConsumerBuilder<T> concurrency(int handlers);

  /**
   * Hands over lists of records instead of single ones: one list at a time, or as many as {@link
   * #concurrency(int)} says. A list may hold records of several partitions. It isn't filled beyond
   * 32 MiB, and when a partition is about to move, its records wait no longer. When a list fails,
   * its records are handed over one by one, so that {@link #onFailure} hits only the bad one.
   *
   * @param maxWait how long the first record of a list waits for others
   */
  ConsumerBuilder<List<T>> batches(int maxRecords, Duration maxWait);

  /**
   * What to do when a handler fails. Default: try again until it succeeds, after 200 ms, then after
   * twice as long each time, up to 30 s. No record is skipped unless a policy says so.
   */
  ConsumerBuilder<T> onFailure(FailurePolicy policy);

  /**
   * Tells what happens to this consumer. All of it is logged, too. The listener must not block.
   * That the consumer has stopped by itself, and why, is no event: {@link RunningConsumer#closed()}
   * tells it.
   */
  ConsumerBuilder<T> onEvent(Consumer<ConsumerEvent> listener);

  /**
   * Starts, with a handler that doesn't block. A record is acknowledged when the {@code Uni}
   * completes.
   *
   * <p>Handlers are called on the Vert.x context on which this method is called; without one, on an
   * event loop of the client. It is the same for all of them: what they share needs no lock. A
   * consumer that a verticle has started is closed when that is undeployed. With {@link
   * Gofka.Builder#executor}, they are called there instead, one at a time.
   *
   * @throws IllegalStateException when no group is said
   */
  RunningConsumer start(Function<? super T, ? extends Uni<?>> handler);

  /**
   * Starts, with a handler that may block, such as one that writes to a database by JDBC. It is
   * called on worker threads of the client: as many as {@link #concurrency(int)} says, or else one
   * for each partition, up to 100. A record is acknowledged when the handler returns. It must
   * {@code await()} each {@code Uni} that it creates, since nobody else subscribes to it; a
   * forgotten {@code send} is logged as a mistake.
   */
  RunningConsumer startBlocking(BlockingHandler<? super T> handler);

  /**
   * Starts, exactly once: what the handler sends by the {@link Sender} that it is given is
   * committed together with the offset of its record, or not at all. Records that are handled
   * within some 100 ms share a transaction. Other effects of a handler, such as writes to a
   * database, can happen twice.
   *
   * <p>When a handler fails after it has sent something, the transaction is aborted, and its other
   * records are handled again. A handler has to end within {@code transaction.timeout.ms}.
   *
   * <ul>
   *   <li>{@code onFailure} applies to a failed handler as usual. Dead letters are part of the
   *       transaction.
   *   <li>When the cluster is unavailable or a transaction times out, its records are handled
   *       again. {@code onFailure} doesn't count that.
   *   <li>The commit and all other handlers wait for a slow handler.
   *   <li>Before a partition moves, the transaction is committed. The group refuses the offsets of
   *       a member that has lost its partitions.
   *   <li>When the answer to a commit is lost, the group's offsets tell whether it was committed.
   *   <li>The cluster's feature {@code transaction.version} selects the protocol. A cluster without
   *       transactions gives {@code Refused}.
   * </ul>
   *
   * <p>This needs Kafka 2.5 or later. The transactional id is the group's name, a dash, and the
   * {@code instanceId} or else a random UUID. After a crash, readers of the output wait for {@code
   * transaction.timeout.ms}, or until a member with the same {@code instanceId} starts.
   */
  RunningConsumer startTransactional(BiFunction<? super T, Sender, ? extends Uni<?>> handler);

  /**
   * Joins the group when subscribed, and leaves it when cancelled. Each delivery is acknowledged by
   * hand, in any order; {@link #onFailure} and {@link #concurrency} don't apply. What isn't
   * acknowledged when its partition moves, or when the subscription ends, comes again.
   */
  @CheckReturnValue
  Multi<Delivery<T>> stream();

  /** A handler that may block, and throw what it likes. */
  @FunctionalInterface
  interface BlockingHandler<T> {
    void handle(T item) throws Exception;
  }
}
