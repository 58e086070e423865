/**
 * What a partition's log knows of the producers that write to it: sequence numbers of idempotent
 * producers, and open transactions.
 *
 * <p>Start with {@link ProducerState}, which decides whether a batch is new, a duplicate or out of
 * order. {@link ProducerSnapshot} is its file, {@link ProducerMemory} its limit for all logs
 * together. {@link UnstableTransactions} decides the last stable offset.
 */
package io.gofka.log.producer;
