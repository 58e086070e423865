/**
 * Takes a node out of its cluster, for the command line and the dashboard, with Kafka's APIs only.
 *
 * <p>A {@link io.gofka.tools.removal.RemovalSurvey} reads the cluster. From it, the pure {@link
 * io.gofka.tools.removal.RemovalPlanner} derives the remaining steps, or the reasons to refuse. A
 * {@link io.gofka.tools.removal.RemovalRun} takes the first step and reads the cluster again. No
 * progress is stored, so a run that was killed can be started again.
 *
 * <p>A dead broker gets its cordon from the controller, as it is unregistered. A dry run calls a
 * stopped controller without a vote unknown, but the removal finds it. A removed controller stays
 * listed as an observer for a few minutes. The node's id stays reserved for its {@code
 * server.node_id}.
 *
 * <h2>Codes of refusals</h2>
 *
 * <ul>
 *   <li>{@code UNKNOWN_NODE}: the cluster has no such node. In a script, add {@code --if-exists}.
 *   <li>{@code NO_LEADER}: a partition on the broker has no leader. A dead broker may have its last
 *       in-sync replica.
 *   <li>{@code TOO_FEW_BROKERS}, {@code LAST_BROKER}: no running broker without a cordon can take a
 *       replica.
 *   <li>{@code NO_DISK_SPACE}: the replicas would fill the disks of the other brokers.
 *   <li>{@code RETENTION_DIFFERS}: the brokers that could take a replica have defaults that delete
 *       more records.
 *   <li>{@code MIN_INSYNC_REPLICAS}: fewer replicas of a partition would run than that setting
 *       demands.
 *   <li>{@code LAST_VOTER}, {@code NO_MAJORITY}: no majority of the remaining voters runs.
 *   <li>{@code MOVE_STUCK}: an earlier reassignment waits for a dead broker.
 *   <li>{@code REPLICAS_LEFT}: a move has failed, or the broker may have a partition that the user
 *       may not describe.
 *   <li>{@code BROKER_SILENT}: the broker is not fenced, but can't be reached.
 *   <li>{@code CANNOT_CORDON}: the cluster is Apache Kafka before 4.3.
 *   <li>{@code STATIC_QUORUM}: Apache Kafka's voters are fixed in its files.
 *   <li>{@code NO_EFFECT}: the cluster accepts a step, but doesn't change. See the active
 *       controller's log.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>A partition with fewer replicas than {@code min.insync.replicas} refuses {@code acks=all}
 *       while it is moved. The plan warns of that.
 *   <li>A running controller without the broker role registers again at once, if it hasn't been a
 *       voter since its start. Apache Kafka's running controllers also register again. Stop the
 *       node, and repeat the removal.
 *   <li>Apache Kafka's controllers neither check a removal nor cordon a dead broker. There, remove
 *       one node at a time, as a user who may describe all topics.
 *   <li>After {@code REPLICAS_LEFT}, keep the broker's disks.
 * </ul>
 */
package io.gofka.tools.removal;
