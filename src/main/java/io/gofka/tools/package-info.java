/**
 * What the command line, the dashboard and mirrors do with a client, beyond its public API. The
 * client's jar has none of it.
 *
 * <p>{@code admin} sends administrative requests, {@code balance} plans and runs moves of replicas,
 * {@code election} gives waiting partitions a leader, {@code removal} takes a node out of its
 * cluster, {@code aside} reads set-aside folders, {@code scrub} finds damaged records, and {@code
 * inspect} searches, filters and exports records. {@code input} reads records from files. {@code
 * clusterfile} makes a cluster match a file. {@code doctor} checks a connection and a cluster.
 * {@code loss} says what a change will delete. {@code schema}, {@code streams} and {@code tiered}
 * have what a command and its page share. {@code lag} tells why a group lags. {@code queue}
 * describes a share group. {@code letters} sends dead letters back. {@code connect} manages Kafka
 * Connect.
 */
package io.gofka.tools;
