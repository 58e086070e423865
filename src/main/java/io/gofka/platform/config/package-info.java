/**
 * Kafka's settings for brokers, topics, groups and client metrics: names, types, defaults, limits
 * and meaning. The settings of the node itself are in {@link io.gofka.node.config}.
 *
 * <p>A setting is a constant of type {@link ConfigKey}, named like the setting, and is read as
 * {@code config.get(KEY)}, or {@code config.find(KEY)} if it has no default. {@link BrokerConfig},
 * {@link ListenerConfig}, {@link TopicConfig}, {@link GroupConfig} and the node's {@code
 * NodeConfig} all read that way.
 *
 * <p>To add a setting, declare it once, by adding it to its {@link KeySection}:
 *
 * <pre>{@code
 * public static final ConfigKey<Integer> LOG_CLEANER_THREADS =
 *     CLEANER_KEYS.add(
 *         ofInt("log.cleaner.threads", 1, atLeast(0)).clusterWide(),
 *         "Number of logs that are compacted at the same time.");
 * }</pre>
 *
 * <p>The sections are in the classes {@code Broker…Keys}, {@link ModernGroupKeys}, {@link
 * TopicConfigs}, {@link GroupConfigs} and {@code NodeKeys}; {@link KeyBuilder} has the types and
 * options. Checks, DescribeConfigs and environment variables follow from the declaration, and
 * {@code SettingsPageTest} with {@code -Dgofka.rewrite=true} writes it to {@code docs/settings.md}.
 * {@code SettingsInUseTest} fails for a constant that nothing reads.
 *
 * <p>Each broker setting of Kafka is defined already. One that has no effect is a row of the
 * resource {@code without-effect.txt}; remove the row when you declare it. A setting that Kafka
 * doesn't have must be listed in {@code KafkaKeys.ONLY_OURS} in the tests.
 *
 * <h2>Whose value counts if nodes differ</h2>
 *
 * <ul>
 *   <li>{@code num.partitions} and {@code default.replication.factor}, for a topic that a broker
 *       creates on first use, for dead letters or for a streams group: the broker's if it is set
 *       there, otherwise the active controller's.
 *   <li>The same settings for a topic that a client creates, {@code delete.topic.enable} and {@code
 *       unclean.leader.election.enable}: the active controller's. But {@code gofka topics create}
 *       reads {@code num.partitions} from the first broker.
 *   <li>{@code min.insync.replicas}: the first active controller's, which is stored for the whole
 *       cluster. If it isn't set there, see {@link StoredMinIsr}.
 *   <li>{@code gofka.balance.*}: that of the running broker with the lowest id.
 *   <li>{@code offsets.topic.*}, {@code transaction.state.log.*} and {@code
 *       share.coordinator.state.topic.*}: that of the broker which first needs the topic.
 * </ul>
 *
 * <h2>Units</h2>
 *
 * <p>A value with a unit is rounded down to whole milliseconds or bytes. A value between 0 and 1,
 * such as {@code 0.5ms}, is refused. A setting of 32 bits, such as {@code segment.bytes}, must stay
 * below 2 GiB or about 24.8 days.
 */
package io.gofka.platform.config;
