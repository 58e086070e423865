/**
 * The command line. {@link GofkaCommand} reads it, {@link CommandList} has all commands, whose
 * classes are in the folders below; {@link ServerRunner} starts a node and stops it on a signal.
 *
 * <p>{@link WrongLine} answers a line with a mistake, and asks {@code habit} what it means to a
 * user of another tool.
 *
 * <p>Every command about a cluster has a {@link ClientConnection}, which gives it a client, waits
 * for answers, and turns failures into sentences and exit codes. {@link PlanOptions} ask before
 * something is done that can't be undone.
 *
 * <p>All text passes {@link Terminal}, which escapes control characters, so a command prints names
 * as they are, and each line by itself. A suggested command is an {@link
 * io.gofka.common.ShellCommand}.
 *
 * <p>{@code topic}, {@code group}, {@code transaction}, {@code streams}, {@code mirror}, {@code
 * backup}, {@code tiered}, {@code config}, {@code perf}, {@code chaos}, {@code certs}, {@code
 * profile}, {@code dev}, {@code demo}, {@code dashboard}, {@code doctor}, {@code scrub} and {@code
 * completion} have the commands of these names; {@code record} produces, and {@code consume}
 * consumes; {@code cluster} has the commands about nodes and replicas; {@code access} those about
 * users, ACLs and quotas. {@code schema} is about schemas and their registry. {@code metadata}
 * exports and recovers the metadata. {@code clusterfile} has export, diff and apply. {@code login}
 * reads addresses, TLS, logins and profiles, and {@code text} writes amounts and times. {@code
 * launch} makes the class-data archive for the scripts {@code gofka} and {@code gofka.cmd}. {@code
 * kubernetes} has the steps of the Helm chart.
 *
 * <p>{@code aside} has {@code gofka set-aside}, and {@code copy} has {@code gofka topics copy}.
 * {@code connect} has {@code gofka connectors}. {@code oauth} gets, keeps and renews the tokens of
 * {@code gofka login}.
 *
 * <h2>Timeouts</h2>
 *
 * <ul>
 *   <li>A broker, controller or bucket counts as missing after a sixth of {@code --timeout}, but at
 *       least 5 seconds. A busy broker gets the whole {@code --timeout} while it answers new
 *       connections.
 *   <li>Without Describe on the cluster, a command can't notice a missing controller. A change then
 *       times out with an unknown outcome.
 *   <li>{@code produce} and {@code consume} wait the whole {@code --timeout} for records on their
 *       way.
 *   <li>{@code gofka schemas} waits 15 s for the leader of {@code _schemas}. {@code tiered verify},
 *       {@code restore} and {@code claim} wait 30 s for the bucket.
 *   <li>A timeout's message names the requests and brokers, or the partitions. The dashboard's
 *       timeout is {@code -Dgofka.dashboard.timeout.ms}.
 * </ul>
 */
package io.gofka.cli;
