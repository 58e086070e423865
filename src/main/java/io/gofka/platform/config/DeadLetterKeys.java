package io.gofka.platform.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings for dead letters of share groups, with the names of KIP-1191. Kafka 4.3 doesn't have
 * them.
 */
public final class DeadLetterKeys {
  /** Of a topic. */
  public static final String TOPIC_ENABLE = "errors.deadletterqueue.group.enable";

  /** Of a broker. */
  public static final String TOPIC_PREFIX = "errors.deadletterqueue.topic.name.prefix";

  static final String AUTO_CREATE = "errors.deadletterqueue.auto.create.topics.enable";
  static final String GROUP_TOPIC = "errors.deadletterqueue.topic.name";
  static final String GROUP_COPY = "errors.deadletterqueue.copy.record.enable";

  static final Set<String> ALL =
      Set.of(TOPIC_ENABLE, TOPIC_PREFIX, AUTO_CREATE, GROUP_TOPIC, GROUP_COPY);

  private static final String PREVIEW = " A preview; not a setting of Apache Kafka 4.3.";

  private DeadLetterKeys() {}

  static List<ConfigKey> ofBrokers() {
    return List.of(
        ConfigKey.ofBoolean(
                AUTO_CREATE,
                false,
                "Whether the missing dead-letter topic of a share group is created." + PREVIEW)
            .clusterWide(),
        ConfigKey.of(
                ConfigType.STRING,
                TOPIC_PREFIX,
                "dlq.",
                "How the names of dead-letter topics must begin; empty allows any name." + PREVIEW)
            .clusterWide());
  }

  static ConfigKey ofTopics() {
    return ConfigKey.ofBoolean(
        TOPIC_ENABLE, false, "Whether share groups may write dead letters to the topic." + PREVIEW);
  }

  static List<ConfigKey> ofGroups() {
    return List.of(
        ConfigKey.of(
                ConfigType.STRING,
                GROUP_TOPIC,
                "",
                "The topic for records that a share group gives up; empty for none." + PREVIEW)
            .allowing(
                new ValueRule(
                    "empty, or the name of a topic that doesn't begin with __",
                    value -> ((String) value).matches("(?!__)[a-zA-Z0-9._-]{0,249}"))),
        ConfigKey.ofBoolean(
            GROUP_COPY,
            false,
            "Whether a dead letter has the key, value and headers of its record." + PREVIEW));
  }

  /** A group's dead-letter topic whose name the broker doesn't allow. */
  static Optional<ConfigError> conflict(Map<String, String> overrides, BrokerConfig broker) {
    String topic = overrides.getOrDefault(GROUP_TOPIC, "").trim();
    String prefix = broker.errorsDeadletterqueueTopicNamePrefix();
    return topic.isEmpty() || topic.startsWith(prefix)
        ? Optional.empty()
        : Optional.of(
            ConfigError.of(
                GROUP_TOPIC,
                topic,
                "a name that begins with '" + prefix + "', the broker's " + TOPIC_PREFIX));
  }
}
