/**
 * A gRPC stream that has its connection to itself, for replication.
 *
 * <p>Vert.x opens the connection, secures it and carries the greeting and the stream's headers.
 * With the stream's first data, {@link Handover} takes the connection from Vert.x. From then on
 * {@link StreamSocket} reads and writes the few kinds of HTTP/2 frames that a single stream needs.
 * The other node may use a complete HTTP/2 implementation, within the rules that {@code node.proto}
 * gives for {@code Replicate}.
 *
 * <p>Vert.x binds a connection to the event loop that has accepted it, which is the control loop. A
 * {@code StreamSocket} can move to a data loop, so records reach the socket without a change of
 * threads, and never delay a heartbeat.
 *
 * <p>The follower pings every second. Each side closes the connection after 6 seconds in which
 * nothing arrives.
 */
package io.gofka.cluster.rpc.socket;
