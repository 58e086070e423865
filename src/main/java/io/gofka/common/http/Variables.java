package io.gofka.common.http;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The environment variables and system properties of a process. */
public record Variables(Map<String, String> environment, Properties properties) {
  public record Variable(String name, String value) {}

  public Variables(Map<String, String> environment) {
    this(environment, System.getProperties());
  }

  /** The first that isn't blank. A name with a dot is a system property. */
  public Optional<Variable> first(String... names) {
    return Stream.of(names)
        .map(name -> new Variable(name, text(name)))
        .filter(variable -> !variable.value().isEmpty())
        .findFirst();
  }

  /**
   * Whether the first that isn't blank is {@code true}.
   *
   * @throws IllegalArgumentException when it is neither {@code true} nor {@code false}
   */
  public boolean isTrue(String... names) {
    Variable found = first(names).orElse(new Variable("", "false"));
    if (!found.value().matches("(?i)true|false")) {
      throw new IllegalArgumentException(
          "%s takes true or false; not '%s'".formatted(found.name(), found.value()));
    }
    return Boolean.parseBoolean(found.value());
  }

  /** Stripped, because secrets from files often end with a line break; empty if it isn't set. */
  public String text(String name) {
    return (name.contains(".")
            ? properties.getProperty(name, "")
            : environment.getOrDefault(name, ""))
        .strip();
  }
}
