package io.gofka.platform.config;

/**
 * How a topic validates its records against the schema registry. The settings are in {@link
 * ValidationKeys}.
 */
public record SchemaValidation(Rule key, Rule value, Mode mode) {
  /** What a key or a value must fulfil. */
  public enum Level {
    NONE,
    /** Its schema id belongs to its subject. */
    ID,
    /** Its schema id belongs to its subject, and its payload fits that schema. */
    PAYLOAD,
    /** It is JSON without an id, and fits the subject's latest JSON Schema. */
    JSON
  }

  /** What a subject is named after. */
  public enum Strategy {
    TOPIC,
    RECORD,
    TOPIC_RECORD
  }

  /** What happens to a batch with an invalid record. */
  public enum Mode {
    REFUSE,
    COUNT
  }

  /** The rule for the keys, or for the values. */
  public record Rule(Level level, Strategy strategy) {
    public boolean needsId() {
      return level == Level.ID || level == Level.PAYLOAD;
    }

    public boolean readsPayload() {
      return level == Level.PAYLOAD || level == Level.JSON;
    }
  }
}
