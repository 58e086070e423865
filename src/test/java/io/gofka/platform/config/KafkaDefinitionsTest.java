package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

/** Holds our definitions against those in Kafka's own jars. */
class KafkaDefinitionsTest {
  /** Where we mean to differ, with the default of ours. */
  private static final Map<String, String> OTHER_DEFAULTS =
      Map.of(
          "listeners", "PLAINTEXT://127.0.0.1:9092",
          "log.dir", "./data",
          "sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN",
          "share.isolation.level", "read_committed",
          "node.id", "1",
          "broker.id", "1",
          "broker.heartbeat.interval.ms", "250",
          "broker.session.timeout.ms", "5000",
          "socket.send.buffer.bytes", "-1",
          "socket.receive.buffer.bytes", "-1");

  /** Either it has an effect, or something says why it has none. */
  @Test
  void everyBrokerSettingOfKafkaIsDefinedOnce() {
    Set<String> defined = new TreeSet<>();
    for (ConfigSet keys : List.of(BrokerConfigs.KEYS, UnsupportedKeys.KEYS)) {
      for (ConfigKey<?> key : KafkaKeys.of(keys)) {
        assertTrue(defined.add(key.name()), key.name() + " is defined twice");
      }
    }
    assertEquals(new TreeSet<>(AbstractKafkaConfig.CONFIG_DEF.names()), defined);
  }

  @Test
  void kafkasOwnDefaultsAreAcceptedAllTogether() {
    Map<String, String> defaults = new TreeMap<>();
    for (ConfigDef.ConfigKey key : AbstractKafkaConfig.CONFIG_DEF.configKeys().values()) {
      Optional.ofNullable(defaultText(key)).ifPresent(text -> defaults.put(key.name, text));
    }
    assertTrue(defaults.size() > 250, "only " + defaults.size());
    defaults.keySet().removeAll(Set.of("node.id", "broker.id")); // -1 stands for none.
    assertEquals(List.of(), BrokerConfigs.validate(defaults));
  }

  @Test
  void settingsOfWhatThisReleaseLacksHaveKafkasTypesDefaultsAndUpdateModes() {
    Map<String, String> modes = DynamicBrokerConfig.dynamicConfigUpdateModes();
    for (ConfigKey<?> key : UnsupportedKeys.KEYS.keys()) {
      ConfigDef.ConfigKey theirs = AbstractKafkaConfig.CONFIG_DEF.configKeys().get(key.name());
      String mode = modes.getOrDefault(key.name(), "read-only");
      assertEquals(
          describe(theirs, defaultText(theirs), mode), describe(key, theirs.internalConfig));
      assertTrue(key.noEffect().isPresent(), key.name());
    }
  }

  @Test
  void noSettingIsBothDefinedAndRefused() {
    for (ConfigSet keys : List.of(BrokerConfigs.KEYS, TopicConfigs.KEYS)) {
      for (ConfigKey<?> key : keys.keys()) {
        assertTrue(RefusedKeys.error(key.name(), "x").isEmpty(), key.name());
      }
    }
  }

  @Test
  void brokerSettingsHaveKafkasTypesDefaultsAndUpdateModes() {
    Map<String, String> modes = DynamicBrokerConfig.dynamicConfigUpdateModes();
    for (ConfigKey<?> key : KafkaKeys.of(BrokerConfigs.KEYS)) {
      ConfigDef.ConfigKey theirs = AbstractKafkaConfig.CONFIG_DEF.configKeys().get(key.name());
      assertTrue(theirs != null, key.name() + " is unknown to Kafka");
      String defaultText = OTHER_DEFAULTS.getOrDefault(key.name(), defaultText(theirs));
      String mode = modes.getOrDefault(key.name(), "read-only");
      // No request may make a node read a file; changed files are read without one.
      // Nor may one add users to a listener, or mechanisms.
      boolean fixed = key.name().matches("(ssl|sasl)\\..*");
      assertEquals(describe(theirs, defaultText, fixed ? "read-only" : mode), describe(key));
    }
  }

  /** Kafka defines them apart from all others. */
  @Test
  void ratesOfCopiesAreAlteredForOneBrokerOrForAllAsInKafka() {
    Map<String, String> modes = DynamicBrokerConfig.dynamicConfigUpdateModes();
    for (String name : KafkaKeys.OF_RUNNING_BROKERS) {
      assertEquals("cluster-wide", modes.get(name));
      assertEquals(UpdateMode.CLUSTER_WIDE, BrokerConfigs.KEYS.get(name).updateMode());
    }
  }

  @Test
  void topicSettingsAreThoseOfKafka() {
    Map<String, ConfigDef.ConfigKey> theirs = LogConfig.configKeys();
    assertEquals(new TreeSet<>(theirs.keySet()), names(TopicConfigs.KEYS));
    for (ConfigKey<?> key : KafkaKeys.of(TopicConfigs.KEYS)) {
      ConfigDef.ConfigKey their = theirs.get(key.name());
      assertEquals(describe(their, defaultText(their), "read-only"), describe(key));
    }
  }

  @Test
  void topicSettingsInheritFromTheSameBrokerSettingsInTheSameOrder() {
    Map<String, List<String>> theirs = new TreeMap<>();
    ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach(
        (name, synonyms) -> theirs.put(name, synonyms.stream().map(s -> s.name()).toList()));
    assertEquals(theirs, inheritance(TopicConfigs.KEYS));
  }

  @Test
  void unitsAreConvertedAsKafkaDoesIt() {
    ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach(
        (name, synonyms) -> {
          List<ConfigKey.Inherited> ours = TopicConfigs.KEYS.get(name).inherited();
          for (int i = 0; i < ours.size(); i++) {
            String converted = synonyms.get(i).converter().apply("7");
            assertEquals(converted, Long.toString(7 * ours.get(i).factor()), name);
          }
        });
  }

  @Test
  void groupSettingsAreThoseOfKafka() {
    assertEquals(new TreeSet<>(GroupConfig.CONFIG_DEF.names()), names(GroupConfigs.KEYS));
    for (ConfigKey<?> key : KafkaKeys.of(GroupConfigs.KEYS)) {
      ConfigDef.ConfigKey their = GroupConfig.CONFIG_DEF.configKeys().get(key.name());
      String defaultText = OTHER_DEFAULTS.getOrDefault(key.name(), defaultText(their));
      assertEquals(describe(their, defaultText, "read-only"), describe(key));
    }
    Map<String, List<String>> theirs = new TreeMap<>();
    GroupConfig.ALL_GROUP_CONFIG_SYNONYMS.forEach(
        (name, synonym) -> synonym.ifPresent(broker -> theirs.put(name, List.of(broker))));
    assertEquals(theirs, inheritance(GroupConfigs.KEYS));
  }

  @Test
  void clientMetricsSettingsAreThoseOfKafka() {
    assertEquals(
        new TreeSet<>(ClientMetricsConfigs.configNames()),
        names(io.gofka.platform.config.ClientMetricsConfigs.KEYS));
    for (ConfigKey<?> key : io.gofka.platform.config.ClientMetricsConfigs.KEYS.keys()) {
      ConfigDef.ConfigKey their = ClientMetricsConfigs.configDef().configKeys().get(key.name());
      assertEquals(describe(their, defaultText(their), "read-only"), describe(key));
    }
  }

  private static Map<String, List<String>> inheritance(ConfigSet keys) {
    Map<String, List<String>> ours = new TreeMap<>();
    for (ConfigKey<?> key : KafkaKeys.of(keys)) {
      if (!key.inherited().isEmpty()) {
        ours.put(key.name(), key.inherited().stream().map(ConfigKey.Inherited::name).toList());
      }
    }
    return ours;
  }

  private static String describe(ConfigKey<?> key) {
    return describe(key, key.internal());
  }

  private static String describe(ConfigKey<?> key, boolean internal) {
    return key.name()
        + " "
        + key.type()
        + " default="
        + key.defaultText().orElse("none")
        + (internal ? " internal " : " ")
        + key.updateMode();
  }

  private static String describe(ConfigDef.ConfigKey key, String defaultText, String mode) {
    return key.name
        + " "
        + key.type
        + " default="
        + Optional.ofNullable(defaultText).orElse("none")
        + (key.internalConfig ? " internal " : " ")
        + UpdateMode.valueOf(mode.replace('-', '_').toUpperCase(Locale.ROOT));
  }

  @SuppressWarnings("ReferenceEquality") // The mark is a single object.
  private static String defaultText(ConfigDef.ConfigKey key) {
    if (key.defaultValue == ConfigDef.NO_DEFAULT_VALUE) {
      return null;
    }
    return ConfigDef.convertToString(key.defaultValue, key.type);
  }

  private static Set<String> names(ConfigSet keys) {
    Set<String> names = new TreeSet<>();
    KafkaKeys.of(keys).forEach(key -> names.add(key.name()));
    return names;
  }

  @Test
  void settingsThatKafkaDoesNotHaveSayWhoseTheyAre() {
    KafkaKeys.ONLY_OURS.forEach(
        name -> assertTrue(name.matches("(gofka|confluent|redpanda)\\..+"), name));
    KafkaKeys.ONLY_OURS.forEach(
        name -> assertTrue(AbstractKafkaConfig.CONFIG_DEF.configKeys().get(name) == null, name));
  }
}
