/**
 * Copies partitions between brokers: one stream for each pair of brokers and log shard.
 *
 * <p>{@link ReplicaFetcherVerticle} opens the streams to leaders ({@link LeaderStream}), {@link
 * ReplicaServer} serves followers. Records travel in frames of our own inside gRPC ({@link
 * ReplicaFrameWriter}, {@link ReplicaFrameReader}), so that they aren't copied.
 */
package io.gofka.cluster.rpc.replica;
