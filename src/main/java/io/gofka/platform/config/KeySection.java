package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Settings that belong together, in the order of their declarations. Only the static initializer of
 * the class that owns a section adds to it.
 */
public final class KeySection {
  private final String heading;
  private final List<ConfigKey<?>> keys = new ArrayList<>();

  public KeySection(String heading) {
    this.heading = heading;
  }

  /**
   * Declares a setting.
   *
   * @param documentation its meaning, for users; with the unit unless the name ends with it
   */
  public <T> ConfigKey<T> add(KeyBuilder<T> definition, String documentation) {
    ConfigKey<T> key = definition.build(documentation);
    keys.add(key);
    return key;
  }

  public String heading() {
    return heading;
  }

  public List<ConfigKey<?>> keys() {
    return Collections.unmodifiableList(keys);
  }
}
