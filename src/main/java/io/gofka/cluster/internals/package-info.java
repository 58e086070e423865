/**
 * Adapters for the internals of Vert.x, Netty and Hazelcast that only connections between nodes
 * need. They lie apart from {@code common.internals}, because the client's jar has neither gRPC nor
 * Hazelcast.
 */
package io.gofka.cluster.internals;
