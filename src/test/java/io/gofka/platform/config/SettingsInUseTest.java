package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ProtectionRule;
import io.gofka.common.tls.TlsSettings;
import io.gofka.support.InCi;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A setting either has its value read by the product, or says that it has no effect and why. */
@InCi
class SettingsInUseTest {
  /** Read by the node as settings of its own. */
  private static final Set<String> DONE_BY_THE_READER =
      Set.of(
          "node.id",
          "broker.id",
          "broker.heartbeat.interval.ms",
          "broker.session.timeout.ms",
          "log.dir",
          "log.dirs");

  /** The first two allow only the one assignor that there is; the third is accepted and ignored. */
  private static final Set<String> UNREAD =
      Set.of(
          "group.share.assignors",
          "group.streams.assignors",
          "group.share.initialize.retry.interval.ms");

  private static final Set<ConfigKey<?>> READ = KeysInUse.find();

  @Test
  void settingsOfTopicsAndGroupsAreReadOrHaveNoEffect() {
    assertEquals(List.of(), idle(TopicConfigs.KEYS.keys(), SettingsInUseTest::changesValidation));
    assertEquals(List.of(), idle(GroupConfigs.KEYS.keys(), key -> false));
  }

  @Test
  void settingsOfBrokersAreReadOrPassedOnOrHaveNoEffect() {
    assertEquals(
        UNREAD,
        Set.copyOf(
            idle(
                BrokerConfigs.KEYS.keys(),
                key ->
                    isPassedOn(key)
                        || isLimitForGroups(key)
                        || TlsSettings.NAMES.contains(key.name())
                        || ProtectionRule.SETTINGS.contains(key.name())
                        || DONE_BY_THE_READER.contains(key.name()))));
  }

  @Test
  void settingsWithoutEffectHaveNoConstantAndAreNoDefaultOfOneThatIsRead() {
    assertEquals(
        List.of(),
        Stream.concat(BrokerConfigs.KEYS.keys().stream(), TopicConfigs.KEYS.keys().stream())
            .filter(key -> key.noEffect().isPresent() && (READ.contains(key) || isPassedOn(key)))
            .map(ConfigKey::name)
            .toList());
  }

  private static List<String> idle(
      Collection<ConfigKey<?>> keys, Predicate<ConfigKey<?>> isUsedOtherwise) {
    return keys.stream()
        .filter(
            key -> key.noEffect().isEmpty() && !READ.contains(key) && !isUsedOtherwise.test(key))
        .map(ConfigKey::name)
        .toList();
  }

  private static boolean isPassedOn(ConfigKey<?> brokerKey) {
    return READ.stream()
        .flatMap(heir -> heir.inherited().stream())
        .anyMatch(inherited -> inherited.name().equals(brokerKey.name()));
  }

  private static boolean isLimitForGroups(ConfigKey<?> brokerKey) {
    return GroupConfigs.KEYS.keys().stream()
        .flatMap(
            key ->
                Stream.of("min.", "max.")
                    .flatMap(which -> GroupConfigs.bound(which, key.name()).stream()))
        .anyMatch(limit -> limit.name().equals(brokerKey.name()));
  }

  /** These settings have no constants, so their effect is tried out. */
  private static boolean changesValidation(ConfigKey<?> key) {
    String other =
        "gofka." + (key.name().contains(".key.") ? "value" : "key") + ".schema.validation";
    return Stream.of("id", "true", "count", "RecordNameStrategy")
        .map(value -> ValidationKeys.read(Map.of(other, "id", key.name(), value)))
        .anyMatch(changed -> !changed.equals(ValidationKeys.read(Map.of(other, "id"))));
  }
}
