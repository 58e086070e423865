/**
 * The messages of the calls between the coordinator of a transaction and the leaders of its
 * partitions: {@link TransactionForms}. {@code BrokerCalls} declares the calls.
 */
package io.gofka.cluster.rpc.transaction;
