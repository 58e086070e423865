/**
 * Communication between nodes, over gRPC. The contract is {@code node.proto}; its generated classes
 * and gRPC itself are used in this package only. {@link io.gofka.cluster.rpc.RpcVerticle} starts it
 * all.
 *
 * <p>Each node listens on one port and connects to the nodes it sends requests to. A connection
 * begins with a greeting ({@link io.gofka.cluster.rpc.Greetings}); everything before it is refused.
 * There are up to three connections to a peer: for urgent messages (Raft, heartbeats), for
 * commands, and temporarily for large transfers (snapshots). All are pinged and closed when there
 * is no answer. After a connection breaks, an immediate reconnect shows within milliseconds whether
 * the process has ended. Each replication stream has a further connection.
 *
 * <p>With a secret, both sides prove it before the greeting ({@link
 * io.gofka.cluster.rpc.SecretProofs}). {@link io.gofka.cluster.rpc.NodeTls} encrypts the
 * connections.
 *
 * <p>A node waits 2 seconds for each step of a new connection: TCP with TLS and HTTP/2, each call
 * of the secret's proof, and the greeting. After a timeout, {@link
 * io.gofka.cluster.rpc.SlowHandshakes} tries again in the background, with 10 seconds for each
 * step, and keeps that connection for the next caller. So a slow node is reached, and a dead host
 * delays a caller by only 2 seconds. Six seconds of silence close any connection.
 *
 * <p>A stopping node sends GOAWAY, and other nodes then begin no more calls on that connection. The
 * node closes its connections when the other nodes have the replies to their commands, or after 2
 * seconds ({@link io.gofka.cluster.rpc.NodeServer#close}).
 *
 * <p><b>Asking another broker.</b> A feature names a broker and one of its own bus addresses in
 * {@link io.gofka.platform.bus.BrokerBus#request}. {@link io.gofka.cluster.rpc.BrokerCall} does the
 * rest on both brokers. To add a call:
 *
 * <ol>
 *   <li>Add its method and messages to {@code node.proto}, and the method to {@link
 *       io.gofka.cluster.rpc.NodeMethods}. Raise the version, as described below.
 *   <li>Convert the messages in a {@link io.gofka.cluster.rpc.CallForms}: {@code Single}, or {@code
 *       Gathered} if thousands of questions may be open at once.
 *   <li>Declare it in {@link io.gofka.cluster.rpc.BrokerCalls}: address, method, timeout and
 *       conversions.
 * </ol>
 *
 * <p><b>Neighbouring releases.</b> A cluster is upgraded one node after the other, so what a node
 * sends must be understood by the release before and the one after. In the greeting, both sides
 * state which versions of the protocol they speak, from {@link
 * io.gofka.cluster.rpc.Limits#LEAST_VERSION} to {@link io.gofka.cluster.rpc.Limits#VERSION}, and
 * then use the latest common one ({@link io.gofka.cluster.rpc.NodeConnection#version}, {@link
 * io.gofka.cluster.rpc.NodeServer#version}). What a later release may add:
 *
 * <ul>
 *   <li>a field: any time. Older nodes ignore it and never send it, so its absence must mean the
 *       old behaviour.
 *   <li>a call, or a message that an older node can't ignore: {@code VERSION} is raised, and it is
 *       sent only on connections of that version or later.
 *   <li>a command for the active controller, or a newer version of one: a constant in {@link
 *       io.gofka.metadata.command.Commands}, or a newer schema. In the greeting, each node lists
 *       the commands it accepts with their versions; without a common version, a command fails with
 *       UNSUPPORTED_VERSION.
 * </ul>
 *
 * <p>{@code node.proto} has the rules in full.
 *
 * <p>Everything here runs on the control loop, except for the replication streams in {@code
 * rpc/replica}, which run on the data loops. {@link io.gofka.cluster.rpc.Limits} has the sizes and
 * timeouts.
 *
 * <p>{@code metadata}, {@code replica} and {@code report} have the streams, {@code transaction},
 * {@code share} and {@code schema} the calls of those features. {@code socket} takes the connection
 * of a replication stream over from Vert.x.
 */
package io.gofka.cluster.rpc;
