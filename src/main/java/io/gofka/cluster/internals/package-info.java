/**
 * Adapters for the internals of Vert.x, Netty and Hazelcast that only nodes need. They lie apart
 * from {@code common.internals}, because the client's jar has neither gRPC, Vert.x Web nor
 * Hazelcast.
 *
 * <p>After an upgrade of these libraries, run the tests that are named below.
 *
 * <h2>What the adapters gain</h2>
 *
 * <ul>
 *   <li>{@code GrpcInternals}: Large messages use the connection that was greeted, and fault
 *       injection can cut that connection. Tested by {@code RaftMessagesTest} and {@code
 *       LinkFaultsTest}.
 *   <li>{@code Http2Pipeline}: Lets {@code Handover} take a connection from Vert.x between two
 *       frames. Tested by {@code StreamSocketTest}.
 *   <li>{@code OpenHandshakes}: A stop during a handshake with another node logs no warning. Tested
 *       by {@code BrokenConnectionTest}.
 *   <li>{@code TlsOrPlaintext}: Rolling restarts turn TLS between nodes on or off. Tested by {@code
 *       NodeTlsTest}.
 *   <li>{@code TlsHandlers} and {@code TlsOnRequest}: Replication encrypts with BoringSSL, which
 *       takes 0.75 of the JDK's processor time for sending and receiving. Tested by {@code
 *       ReplicationTlsTest}.
 *   <li>{@code ReusablePorts}: A connection of Hazelcast doesn't block the port of a starting node.
 *       Tested by {@code DiscoveryVerticleTest}.
 *   <li>{@code RoutedBodies}: The bodies for SockJS pass the same admission as all other bodies.
 *       Tested by {@code SiteTest}.
 * </ul>
 *
 * <p>One workaround for connections between nodes needs more than an adapter:
 *
 * <ul>
 *   <li>{@code Handover} and {@code StreamSocket}: Replicated records stay on the data loops. Three
 *       nodes take 0.59 of the processor time that they take with Vert.x's own streams (between
 *       test hosts on two cores, median of seven alternating passes). Tested by {@code
 *       StreamSocketBudgetTest}.
 * </ul>
 */
package io.gofka.cluster.internals;
