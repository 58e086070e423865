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
 * <p>What a partition checks is in {@code log/shard}, offsets in transactions are in {@code group}.
 */
package io.gofka.coordinator.transaction;
