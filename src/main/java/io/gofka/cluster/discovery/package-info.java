/**
 * Finds other nodes without a list of addresses. It only tells who is there, by {@link
 * io.gofka.platform.PlatformAddresses#NODES_FOUND}; whoever uses that asks the node itself before
 * believing it.
 *
 * <p>If more controllers than {@code server.cluster.controllers} are started for a new cluster,
 * they refuse to form it: otherwise two groups could each believe that they are the majority. While
 * the cluster has fewer voters than that number, a new controller becomes a voter by itself. A
 * quorum of one waits until it can grow to three.
 *
 * <p>If {@code server.cluster.peers} is set too, the controllers in that list form the quorum, and
 * discovery finds controllers that have moved. If {@code broker.controller_address} is set too, a
 * broker tries that address and discovery. With a secret, nodes sign their addresses, and ignore
 * other addresses.
 */
package io.gofka.cluster.discovery;
