/**
 * Hands the records of a group member to handlers. {@link io.gofka.client.consume.Consumers} starts
 * a {@code ConsumerShell} for each consumer, which connects four parts on the client's event loop:
 *
 * <ul>
 *   <li>the {@link io.gofka.client.group.GroupMember}, which says which partitions it has,
 *   <li>the {@link io.gofka.client.fetch.Fetcher}, from which records are taken when they can be
 *       handled,
 *   <li>{@link io.gofka.client.consume.order.Consumption}, which decides what is handled when, and
 *       what is committed,
 *   <li>the handlers: {@code ReactiveHandlers} on the user's context, {@code BlockingHandlers} on
 *       worker threads, {@code Deliveries} for a subscriber, {@code DeadLetters} for what is given
 *       up.
 * </ul>
 *
 * <p>{@code Commits} commits the offsets, or {@code TransactionalCommits} does it in the
 * transactions that {@link io.gofka.client.consume.order.TransactionCycle} decides on.
 *
 * <p>{@code Health} has what other threads may read of a consumer.
 *
 * <p>For a queue, a {@code QueueShell} connects the same handlers with {@link
 * io.gofka.client.queue.QueueCore} instead.
 */
package io.gofka.client.consume;
