/**
 * Finds other nodes without a list of addresses. It only tells who is there, by {@link
 * io.gofka.platform.PlatformAddresses#NODES_FOUND}; whoever uses that asks the node itself before
 * believing it.
 */
package io.gofka.cluster.discovery;
