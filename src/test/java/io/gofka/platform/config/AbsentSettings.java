package io.gofka.platform.config;

import java.util.List;

/** Kafka's settings for features that this release lacks, for the tests of other packages. */
public final class AbsentSettings {
  private AbsentSettings() {}

  public static List<ConfigKey<?>> all() {
    return List.copyOf(UnsupportedKeys.KEYS.keys());
  }
}
