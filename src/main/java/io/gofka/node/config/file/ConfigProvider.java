package io.gofka.node.config.file;

import io.gofka.node.config.NodeValues;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * One of Kafka's own {@code config.providers} (KIP-297), which gives the value of a reference. No
 * class is loaded for it.
 *
 * @param limit the value of its {@link Kind#parameter}
 */
record ConfigProvider(String name, Kind kind, Optional<String> limit) {
  enum Kind {
    ENV("EnvVarConfigProvider", "allowlist.pattern"),
    FILE("FileConfigProvider", "allowed.paths"),
    DIRECTORY("DirectoryConfigProvider", "allowed.paths");

    final String className;

    /** The one that limits what it may read. */
    final String parameter;

    Kind(String className, String parameter) {
      this.className = "org.apache.kafka.common.config.provider." + className;
      this.parameter = parameter;
    }

    static Optional<Kind> ofClass(String className) {
      return Arrays.stream(values()).filter(kind -> kind.className.equals(className)).findAny();
    }
  }

  /**
   * @param target what follows the provider's name and a colon
   * @throws IllegalArgumentException with the reason why there is no value
   */
  String value(String target, Map<String, String> environment) {
    if (kind == Kind.ENV) {
      String variable = target.replaceFirst("^:", "");
      require(limit.map(variable::matches).orElse(true), variable);
      return Optional.ofNullable(environment.get(variable)).orElseThrow(() -> unset(variable));
    }
    String[] parts = parts(target);
    return kind == Kind.FILE
        ? property(file(parts), parts[1])
        : text(file(parts)).replaceFirst("\\r?\\n\\z", "");
  }

  /** For a target from a request: there must be a limit, and no link may lead out of it. */
  String valueWithinLimit(String target, Map<String, String> environment) {
    if (limit.isEmpty()) {
      throw new IllegalArgumentException(
          "it is not allowed; name %s in the node's config.providers, and set config.providers.%1$s.param.%s"
              .formatted(name, kind.parameter));
    }
    if (kind != Kind.ENV) {
      Path file = file(parts(target)).normalize();
      require(hasWithinLimit(file), file);
    }
    return value(target, environment);
  }

  /**
   * @param file normalized
   */
  boolean hasWithinLimit(Path file) {
    return kind != Kind.ENV
        && limit.isPresent()
        && NodeValues.paths(limit.get()).stream()
            .filter(file::startsWith)
            .anyMatch(allowed -> staysWithin(file, allowed));
  }

  private static boolean staysWithin(Path file, Path allowed) {
    try {
      return file.toRealPath().startsWith(allowed.toRealPath()) && Files.isRegularFile(file);
    } catch (IOException unreadable) {
      return true; // Reading it fails, too, and tells why.
    }
  }

  private Path file(String[] parts) {
    return kind == Kind.FILE ? Path.of(parts[0]) : Path.of(parts[0]).resolve(parts[1]);
  }

  private String[] parts(String target) {
    // The colon of a drive, as in C:/secrets:name, belongs to the path.
    String[] parts = target.split("(?<!^[A-Za-z]):|:(?![/\\\\])", 2);
    if (parts.length < 2 || parts[0].isEmpty()) {
      throw new IllegalArgumentException(
          "its reference must have the form ${" + name + ":PATH:NAME}");
    }
    return parts;
  }

  static IllegalArgumentException unset(String variable) {
    return new IllegalArgumentException("the environment variable " + variable + " is not set");
  }

  private String property(Path file, String key) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text(file)));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Optional.ofNullable(properties.getProperty(key))
        .orElseThrow(() -> new IllegalArgumentException(file + " has no " + key));
  }

  private String text(Path file) {
    Path plain = file.normalize();
    require(
        limit
            .map(paths -> NodeValues.paths(paths).stream().anyMatch(plain::startsWith))
            .orElse(true),
        plain);
    try {
      return FileSettings.text(plain);
    } catch (IllegalArgumentException unreadable) {
      throw new IllegalArgumentException(file + ": " + unreadable.getMessage(), unreadable);
    }
  }

  private void require(boolean allowed, Object target) {
    if (!allowed) {
      throw new IllegalArgumentException(
          "config.providers.%s.param.%s doesn't allow %s".formatted(name, kind.parameter, target));
    }
  }
}
