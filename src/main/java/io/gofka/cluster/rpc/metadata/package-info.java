/**
 * Links to the controllers: commands, heartbeats, and the stream of committed metadata.
 *
 * <p>{@link MetadataSubscription} receives committed metadata on nodes without a replica of the
 * metadata log, {@link MetadataServer} sends it; {@link HeartbeatStream} carries a broker's
 * heartbeats. {@link Leaders} remembers which controller is active.
 */
package io.gofka.cluster.rpc.metadata;
