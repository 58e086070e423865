package io.gofka.protocol.record;

/** Whether the timestamps of a batch were set by the producer or by the broker. */
public enum TimestampType {
  CREATE_TIME("CreateTime"),
  LOG_APPEND_TIME("LogAppendTime");

  private final String configName;

  TimestampType(String configName) {
    this.configName = configName;
  }

  /** Its value in {@code message.timestamp.type}. */
  public String configName() {
    return configName;
  }
}
