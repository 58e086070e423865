/**
 * Reads a cluster's state for a file, and carries plans out. Start with {@link Applier}. All calls
 * block.
 *
 * <h2>Permissions for reading</h2>
 *
 * <ul>
 *   <li>Topics need Describe and DescribeConfigs on the topics.
 *   <li>Groups need DescribeConfigs on the groups. A prefix in {@code owns} needs that right on the
 *       cluster, and Kafka 4.1.
 *   <li>Users, user groups and ACLs need Describe on the cluster.
 *   <li>Quotas need DescribeConfigs on the cluster.
 *   <li>Schemas need the registry's rights.
 *   <li>A prefix of topics or subjects in {@code owns} needs Describe on the cluster, and on every
 *       topic name with the prefix. If the prefix matches internal topics of the Streams
 *       application {@code APP}, it also needs the permissions for the topic {@code APP.streams}.
 * </ul>
 */
package io.gofka.tools.clusterfile.apply;
