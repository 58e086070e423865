/**
 * Kafka's settings for brokers, topics, groups and client metrics: names, types, defaults, limits
 * and meaning.
 *
 * <p>A setting is a {@link ConfigKey}; {@link BrokerConfigs} and {@link TopicConfigs} list them.
 * {@link BrokerConfig} and {@link TopicConfig} are what the rest of the code reads. The settings of
 * the node itself are in {@link io.gofka.node.config}.
 */
package io.gofka.platform.config;
