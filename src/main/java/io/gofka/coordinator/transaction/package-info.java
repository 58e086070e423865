/**
 * The transaction coordinator. Its state is in {@code __transaction_state}, in Kafka's format.
 *
 * <p>{@link io.gofka.coordinator.transaction.TransactionCoordinator} has the rules, {@link
 * io.gofka.coordinator.transaction.TransactionState} the states. A transaction is decided when the
 * record that prepares its end is committed. {@link
 * io.gofka.coordinator.transaction.MarkerDelivery} then writes a marker to each of its partitions,
 * for as long as that takes; the next coordinator continues from the same record. {@link
 * io.gofka.coordinator.transaction.TransactionRouterVerticle} takes the questions of partitions to
 * the coordinator, and markers to the log shards and the group coordinator. {@link
 * io.gofka.coordinator.transaction.OrphanVerticle} ends the transactions that a power failure has
 * left open.
 *
 * <p>What a partition checks is in {@code log/shard/append}, offsets in transactions are in {@code
 * group}.
 *
 * <p>A partition accepts a transaction's first records only after the coordinator has confirmed
 * that the partition belongs to the transaction. A coordinator that has been replaced answers
 * nothing.
 *
 * <p>{@link io.gofka.coordinator.transaction.CommitHold} lets commits wait for a moment, so that a
 * backup finds each transaction whole or open.
 *
 * <h2>Orphaned transactions</h2>
 *
 * <p>The leader of a partition looks for orphaned transactions a few seconds after its election.
 * Later it checks each transaction that is open for a minute or holds up a marker. It ends no
 * transaction while a coordinator doesn't answer. If {@code
 * transaction.partition.verification.enable} is {@code false}, it only warns, unless a marker waits
 * for the transaction.
 *
 * <ul>
 *   <li>An orphaned transaction is aborted. Its producer is fenced first if it could still commit.
 *   <li>In the new protocol, a transaction that its coordinator remembers as committed gets its
 *       lost commit marker again. A coordinator remembers a producer's last 64 epochs in each
 *       partition, and 2,000 such pairs of producer and partition for each partition of {@code
 *       __transaction_state}.
 *   <li>The producer's new records in that partition get a retriable error until the orphaned
 *       transaction has ended.
 *   <li>The marker of a later transaction waits as long, so it can't change the orphaned
 *       transaction's outcome. An abort of the old protocol doesn't wait.
 *   <li>If a partition knows a later epoch of a producer than the coordinator, the producer is
 *       fenced once. Its successor gets an epoch that the partition accepts.
 * </ul>
 *
 * <h2>Lost epochs</h2>
 *
 * <p>The metadata log records each event after which {@code __transaction_state} may have lost its
 * end:
 *
 * <ul>
 *   <li>each election in that topic, unless an in-sync replica takes over from a leader
 *   <li>each start of a single node
 *   <li>a disaster recovery
 * </ul>
 *
 * <p>From then on, coordinators give no new epoch of any producer id that existed at the event. A
 * rolling restart changes no producer id.
 *
 * <ul>
 *   <li>A producer that starts, or asks for a new epoch, gets a new producer id. Earlier producers
 *       are fenced.
 *   <li>A running producer of the new protocol gets a new producer id when its transaction ends.
 *       That end waits until the broker has new ids from a controller.
 *   <li>A running producer of the old protocol keeps its producer id and epoch.
 * </ul>
 */
package io.gofka.coordinator.transaction;
