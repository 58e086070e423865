/**
 * Cluster files: topics, group settings, users, ACLs, quotas and schemas in YAML, as
 * docs/cluster-file.md describes them.
 *
 * <p>This package has the model: a {@link ClusterFile} is what a file wants, and a {@link
 * ClusterState} what a cluster has. {@code format} reads and writes files. {@code plan} compares
 * file and state, without I/O. {@code apply} reads the state and carries plans out; it blocks, and
 * so must not run on an event loop.
 */
package io.gofka.tools.clusterfile;
