/**
 * Replicates partitions between brokers: a follower has one stream to each leader, for all of its
 * log shards.
 *
 * <p>{@link ReplicaFetcherVerticle} opens the streams to leaders ({@link LeaderStream}), {@link
 * ReplicaServer} serves followers. Records travel in frames of our own inside gRPC ({@link
 * ReplicaFrameWriter}, {@link ReplicaFrameReader}), so that they aren't copied.
 */
package io.gofka.cluster.rpc.replica;
