package io.gofka.node.config.environment;

import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;

/**
 * The value of an environment variable.
 *
 * @param name as the user wrote it, which may be another name for the same variable
 */
record Variable(String name, String value) {
  Origin where() {
    return new Origin.EnvironmentVariable(name);
  }

  /** A setting that this variable causes. */
  Setting sets(String key, String text) {
    return new Setting(key, text, where(), Setting.Form.ENVIRONMENT);
  }

  Setting setsKafka(String name, String text) {
    return sets(NodeConfigReader.KAFKA + name, text);
  }

  /** The sentence for the log when it has no effect. */
  String ignored(String reason) {
    return "The environment variable " + name + " is ignored: " + reason + ".";
  }

  @Override
  public String toString() {
    return name;
  }
}
