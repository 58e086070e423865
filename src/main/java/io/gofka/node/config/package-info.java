/**
 * The configuration of a node: a YAML file or Kafka's {@code server.properties}, and environment
 * variables, which take precedence.
 *
 * <p>Start with {@link NodeConfigReader}. {@link NodeKeys} defines the node's own settings; Kafka's
 * are in {@link io.gofka.platform.config}, which also says how to add one. All mistakes are
 * collected and reported together, each with its file and line.
 *
 * <p>The packages {@code file} and {@code environment} turn what users have written into {@link
 * GivenSettings}. Further settings follow from those: {@link DataPlace} chooses the volume, {@link
 * KafkaQuorum} the addresses of nodes, {@link NodePortProtection} their secret.
 */
package io.gofka.node.config;
