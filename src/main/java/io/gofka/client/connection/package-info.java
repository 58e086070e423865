/**
 * Connections to a Kafka cluster, for all parts of the client and for the command line.
 *
 * <ul>
 *   <li>{@link io.gofka.client.connection.Cluster} knows the nodes and who leads which partition,
 *       and sends requests that any node or the active controller can answer.
 *   <li>{@link io.gofka.client.connection.NodeConnections} sends requests to certain nodes. Each
 *       part of the client has its own, so that none waits for the answers to another.
 *   <li>{@link io.gofka.client.connection.Call} is a request, written in the highest version that
 *       both sides know. Without an answer it fails with a {@link
 *       io.gofka.client.connection.ClientException}, which tells whether it may have been done.
 *   <li>{@link io.gofka.client.connection.Remedy} is the table of what to do about each error code
 *       in an answer; {@link io.gofka.client.connection.Failures} turns what remains into the
 *       exceptions that users see.
 *   <li>{@link io.gofka.client.connection.FaultWatch} is on in the clients of the command line and
 *       the dashboard. Their administrative requests end at a {@link
 *       io.gofka.client.connection.Fault}, such as a silent broker, instead of waiting for its end.
 *   <li>{@link io.gofka.client.connection.ClientSecurity} is TLS and login. Certificates and each
 *       {@link io.gofka.client.connection.Secret} are asked for at each new connection; {@code
 *       Rotation} says how long new ones may be refused.
 * </ul>
 *
 * <p>Everything happens on the {@link io.gofka.client.connection.ClientLoop} of the client. Users'
 * code runs on a {@link io.gofka.client.connection.UserContext}. What decides is free of it and of
 * the clock: {@code NodeAddresses}, {@code RefreshPlan}, {@code TopicCache}, {@code RequestQueue},
 * {@code NodeApis}.
 */
package io.gofka.client.connection;
