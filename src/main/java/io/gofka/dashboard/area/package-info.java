/**
 * One folder for each subject of the page, each with one {@link io.gofka.dashboard.Area}.
 *
 * <ul>
 *   <li>{@code now}: the first page.
 *   <li>{@code node}: nodes, the settings of brokers, and the quorum.
 *   <li>{@code topic}: topics, their partitions, and how they are mirrored and tiered.
 *   <li>{@code move}: moves of replicas and leaders.
 *   <li>{@code message}: browsing and sending records.
 *   <li>{@code schema}: subjects and their versions.
 *   <li>{@code group}: groups and their lag.
 *   <li>{@code transaction}: open transactions.
 *   <li>{@code connect}: the connectors of Kafka Connect.
 *   <li>{@code flow}: who produces to and consumes from which topic.
 *   <li>{@code event}: what has happened in the cluster.
 *   <li>{@code figures}: what each node measures.
 *   <li>{@code security}: users and ACLs.
 *   <li>{@code doctor}: whether the cluster is safe.
 * </ul>
 */
package io.gofka.dashboard.area;
