/**
 * The cluster's metadata: topics, partitions, brokers, settings, features, producer ids.
 *
 * <p>A command (one of {@link io.gofka.metadata.command.Commands}) is brought by {@link
 * io.gofka.metadata.node.ForwardingVerticle} to the {@link
 * io.gofka.metadata.controller.ControllerVerticle} that is active, on this node or another. {@link
 * io.gofka.metadata.decision.MetadataDecisions} and the {@code …Decisions} behind it check it
 * against the image that includes all proposed records, and return {@link io.gofka.metadata.record
 * records} and a reply. The records of one command are one entry of the replicated log, or several
 * ({@link io.gofka.metadata.decision.Steps}) when there are too many. {@link
 * io.gofka.metadata.record.ImageUpdate} applies them to the {@link
 * io.gofka.metadata.image.ClusterImage}. When the entry is committed, {@link
 * io.gofka.metadata.node.MetadataVerticle} announces the new image to the node, and only then the
 * reply is sent.
 *
 * <p>{@link io.gofka.metadata.controller.BrokerLiveness} decides which brokers are fenced and
 * unfenced. A {@link io.gofka.metadata.decision.PartitionSweep} then updates all affected
 * partitions by the rules in {@link io.gofka.metadata.decision.PartitionChange}; the same rules
 * apply after every kind of event. A new active controller begins with such a sweep, to complete
 * what the previous one may have left unfinished.
 *
 * <p>A command that is refused changes nothing; a record that doesn't fit the image is a bug and is
 * detected before it is proposed. Replaying the log gives the same image after every entry.
 *
 * <ul>
 *   <li>{@code raft}: the log that the controllers agree on.
 *   <li>{@code command}: what can be asked.
 *   <li>{@code election}: the choice of a leader by the replicas' logs.
 *   <li>{@code decision}: the rules.
 *   <li>{@code record}: their results, as they are stored.
 *   <li>{@code image}: the state that all nodes read.
 *   <li>{@code controller}: the active controller.
 *   <li>{@code node}: each node's link to the controllers.
 *   <li>{@code recovery}: a new quorum after the loss of the controllers.
 * </ul>
 */
package io.gofka.metadata;
