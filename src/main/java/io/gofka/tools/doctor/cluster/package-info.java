/**
 * Whether a cluster is safe. {@link io.gofka.tools.doctor.cluster.FactReader} asks the cluster, and
 * the {@code …Checks} judge its {@link io.gofka.tools.doctor.cluster.ClusterFacts} without I/O. A
 * missing fact becomes a finding "not checked".
 */
package io.gofka.tools.doctor.cluster;
