/**
 * The calls between the coordinator of a transaction and the leaders of its partitions: {@link
 * io.gofka.cluster.rpc.transaction.TransactionCalls}. They use the connection for commands.
 */
package io.gofka.cluster.rpc.transaction;
