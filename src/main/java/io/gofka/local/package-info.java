/**
 * Clusters whose nodes all run in this process, with their files in memory. {@code GofkaCluster}
 * and {@code gofka dev} are built on them.
 *
 * <p>{@link LocalClusterBuilder} starts a {@link LocalCluster}. {@link ClusterPlan} has the nodes'
 * settings, and {@link ClusterNodes} their ports. Each {@link ClusterNode} has a {@link
 * io.gofka.node.Machine}, on which it can be killed and started again.
 */
package io.gofka.local;
