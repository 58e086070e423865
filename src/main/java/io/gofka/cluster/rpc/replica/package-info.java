/**
 * Replicates partitions between brokers: a follower has one stream to each leader, for all of its
 * log shards.
 *
 * <p>{@link ReplicaFetcherVerticle} opens the streams to leaders ({@link LeaderStream}), {@link
 * ReplicaServerVerticle} serves followers. Both run on the data loops. A follower's stream arrives
 * on the control loop, and {@link ReplicaServer} passes it on.
 *
 * <p>Each stream has its own connection, which is a {@link
 * io.gofka.cluster.rpc.socket.StreamSocket} from the first data on. Records travel in frames of our
 * own inside gRPC ({@link ReplicaFrameWriter}, {@link ReplicaFrameReader}), so that they aren't
 * copied.
 */
package io.gofka.cluster.rpc.replica;
