package io.gofka.node.config;

/**
 * A setting as the user wrote it.
 *
 * @param key full name, such as {@code server.port} or {@code kafka.num.partitions}
 * @param where file and line, or environment variable
 * @param form syntax of that place
 */
public record Setting(String key, String value, Origin where, Form form) {
  /** The syntax of a place, so that a message can show what to write there. */
  public enum Form {
    YAML {
      @Override
      String assignment(String key, String value) {
        return key + ": " + value;
      }
    },
    /** Kafka's server.properties, where Kafka's settings have no prefix. */
    PROPERTIES {
      @Override
      String name(String key) {
        return key.startsWith(NodeConfigReader.KAFKA)
            ? key.substring(NodeConfigReader.KAFKA.length())
            : key;
      }

      @Override
      String assignment(String key, String value) {
        return name(key) + "=" + value;
      }
    },
    ENVIRONMENT {
      @Override
      String assignment(String key, String value) {
        return NodeKeys.environmentVariable(key) + "=" + value;
      }
    };

    String name(String key) {
      return key;
    }

    abstract String assignment(String key, String value);
  }

  /** The name as it is written there. */
  public String name() {
    return form.name(key);
  }

  public Setting withValue(String other) {
    return new Setting(key, other, where, form);
  }
}
