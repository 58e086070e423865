package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.gofka.platform.security.tls.TlsSettings;
import io.gofka.support.ClassesThatUse;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A setting either has its value read by the product, or says that it has no effect and why. */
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

  /** The first allows only the one assignor that there is; the second is accepted and ignored. */
  private static final Set<String> UNREAD =
      Set.of("group.share.assignors", "group.share.initialize.retry.interval.ms");

  /** Checking a value, or showing it, gives it no effect. */
  private static final Pattern NO_READERS =
      Pattern.compile(
          "io\\.gofka\\.(dashboard\\..*|platform\\.config\\.(BrokerRules|\\w+Configs|\\w+Keys))");

  private static final Set<ConfigKey<?>> READ = Collections.newSetFromMap(new IdentityHashMap<>());

  /** A constant is read if it is used by a method that asks for the value of a setting. */
  @BeforeAll
  static void collectKeysThatAreRead() throws ReflectiveOperationException {
    Set<String> holders =
        Stream.of(
                ConfigValues.class,
                BrokerConfig.class,
                ListenerConfig.class,
                TopicConfig.class,
                GroupConfig.class)
            .map(Class::getName)
            .collect(Collectors.toSet());
    for (JavaClass reader :
        new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .withImportOption(new ClassesThatUse(holders))
            .importPackages("io.gofka")) {
      for (JavaCodeUnit method : reader.getCodeUnits()) {
        if (!NO_READERS.matcher(reader.getName()).matches() && asksForAValue(method, holders)) {
          for (JavaFieldAccess access : method.getFieldAccesses()) {
            READ.addAll(keysIn(access));
          }
        }
      }
    }
  }

  private static boolean asksForAValue(JavaCodeUnit method, Set<String> holders) {
    return method.getMethodCallsFromSelf().stream()
        .anyMatch(
            call ->
                call.getName().matches("get|find")
                    && holders.contains(call.getTargetOwner().getName()));
  }

  /** A constant is a key, or a map with one for each type of group. */
  private static List<ConfigKey<?>> keysIn(JavaFieldAccess access)
      throws ReflectiveOperationException {
    String owner = access.getTargetOwner().getName();
    if (!owner.matches(".*\\.config\\.\\w+(Keys|Configs)")) {
      return List.of();
    }
    Field field = Class.forName(owner).getDeclaredField(access.getName());
    field.setAccessible(true);
    Object constant = field.get(null);
    List<ConfigKey<?>> keys = new ArrayList<>();
    for (Object each : constant instanceof Map<?, ?> byType ? byType.values() : List.of(constant)) {
      if (each instanceof ConfigKey<?> key) {
        keys.add(key);
      }
    }
    return keys;
  }

  @Test
  void settingsOfTopicsAndGroupsAreReadOrHaveNoEffect() {
    assertEquals(List.of(), idle(TopicConfigs.KEYS.keys(), key -> false));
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
}
