package io.gofka.node.config;

import java.util.Optional;

/** Where a setting comes from. {@code toString} names the place in messages. */
public sealed interface Origin {
  static Origin byDefault() {
    return new Other("default");
  }

  /** The name of the environment variable; empty for other origins. */
  default Optional<String> variable() {
    return this instanceof EnvironmentVariable variable
        ? Optional.of(variable.name())
        : Optional.empty();
  }

  record Line(String file, int number) implements Origin {
    @Override
    public String toString() {
      return file + ":" + number;
    }
  }

  record EnvironmentVariable(String name) implements Origin {
    @Override
    public String toString() {
      return "environment variable " + name;
    }
  }

  /** Such as a whole file, or a default. */
  record Other(String text) implements Origin {
    @Override
    public String toString() {
      return text;
    }
  }
}
