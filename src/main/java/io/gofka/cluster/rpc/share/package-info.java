/**
 * The messages of the calls for share groups: to share coordinators ({@link ShareStateForms}), to
 * the leaders of partitions ({@link EndOffsetForms}) and to those of dead-letter topics ({@link
 * DeadLetterForms}). {@code BrokerCalls} declares the calls.
 */
package io.gofka.cluster.rpc.share;
