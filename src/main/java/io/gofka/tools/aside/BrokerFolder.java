package io.gofka.tools.aside;

import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ListSetAsideResponse.ListedFolder;

/** A set-aside folder on a broker. */
public record BrokerFolder(int brokerId, ListedFolder listed) {
  public TopicPartition partition() {
    return new TopicPartition(listed.topic(), listed.partition());
  }

  /** Whether the folder may have the last copy of committed records. */
  public boolean isKept() {
    return listed.expiresAtMs() < 0;
  }
}
