package io.gofka.platform.config;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.gofka.node.config.NodeConfig;
import io.gofka.support.ClassesThatUse;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the settings whose values the product reads, from its class files. */
public final class KeysInUse {
  /** Checking a value, or showing it, gives it no effect. */
  private static final Pattern NO_READERS =
      Pattern.compile(
          "io\\.gofka\\.(dashboard\\..*|platform\\.config\\.(BrokerRules|\\w+Configs|\\w+Keys))");

  private KeysInUse() {}

  /** A constant is read if it is used by a method that asks for the value of a setting. */
  public static Set<ConfigKey<?>> find() {
    Set<ConfigKey<?>> read = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> holders =
        Stream.of(
                ConfigValues.class,
                BrokerConfig.class,
                ListenerConfig.class,
                TopicConfig.class,
                GroupConfig.class,
                NodeConfig.class)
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
            read.addAll(keysIn(access));
          }
        }
      }
    }
    return read;
  }

  private static boolean asksForAValue(JavaCodeUnit method, Set<String> holders) {
    return method.getMethodCallsFromSelf().stream()
        .anyMatch(
            call ->
                (call.getName().matches("get|find")
                        && holders.contains(call.getTargetOwner().getName()))
                    || call.getTarget().getFullName().contains("RestKeys.address("));
  }

  /** A constant is a key, a map with a key for each type of group, or a record of keys. */
  private static List<ConfigKey<?>> keysIn(JavaFieldAccess access) {
    String owner = access.getTargetOwner().getName();
    if (!owner.matches(".*\\.config\\.\\w+(Keys|Configs)")) {
      return List.of();
    }
    Field field = access.getTarget().resolveMember().orElseThrow().reflect();
    if (!Modifier.isStatic(field.getModifiers())) {
      return List.of();
    }
    Collection<?> parts =
        switch (valueOf(field, null)) {
          case ConfigKey<?> key -> List.of(key);
          case Map<?, ?> byType -> byType.values();
          case Record record ->
              Stream.of(record.getClass().getDeclaredFields())
                  .map(part -> valueOf(part, record))
                  .toList();
          default -> List.of();
        };
    List<ConfigKey<?>> keys = new ArrayList<>();
    for (Object each : parts) {
      if (each instanceof ConfigKey<?> key) {
        keys.add(key);
      }
    }
    return keys;
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException closed) {
      throw new IllegalStateException(closed);
    }
  }
}
