/**
 * The calls to share coordinators on other brokers: {@link
 * io.gofka.cluster.rpc.share.ShareStateCalls}; and those to the leaders of dead-letter topics:
 * {@link io.gofka.cluster.rpc.share.DeadLetterCalls}. They use the connection for commands.
 */
package io.gofka.cluster.rpc.share;
