/**
 * Commands for the active controller ({@link io.gofka.metadata.command.Commands}), and their
 * encoding between nodes.
 *
 * <p>To execute a command, send a {@link io.gofka.metadata.command.CommandRequest} to {@link
 * io.gofka.metadata.command.CommandAddresses#ASK_CONTROLLER}. On the same node, the active
 * controller gets it by reference; for another node, it is encoded in a version that both nodes
 * support ({@link io.gofka.metadata.command.Command}). Commands from clients use Kafka's own
 * requests and responses, so they need no conversion. The API handlers translate older versions to
 * the latest one, the only one that the controller's decisions handle.
 *
 * <p><b>To add a command:</b>
 *
 * <ol>
 *   <li>Add a constant to {@link io.gofka.metadata.command.Commands}. For a request of Kafka's
 *       protocol that is all. A command that only nodes send also needs schemas for request and
 *       reply in {@code src/main/resources/schemas}, and uses their generated classes; {@link
 *       io.gofka.metadata.command.Commands#REPLICAS_FAILED} is a small example.
 *   <li>Decide it: add a line to the table in the constructor of {@code MetadataDecisions}, which
 *       names a method in one of the {@code …Decisions} classes.
 *   <li>Send it: API handlers call {@code BrokerContext.askController}, verticles send a {@link
 *       io.gofka.metadata.command.CommandRequest}.
 * </ol>
 */
package io.gofka.metadata.command;
