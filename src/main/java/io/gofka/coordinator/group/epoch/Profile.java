package io.gofka.coordinator.group.epoch;

import java.util.Optional;

/** What a member has told about itself. Each kind of group adds what the member subscribes to. */
public interface Profile {
  /**
   * @param instanceId of a static member
   * @param clientHost with a slash before the address, as in Kafka
   */
  record Client(
      Optional<String> instanceId, Optional<String> rackId, String clientId, String clientHost) {}

  Client client();

  /** How long the member may take to give up units. */
  int rebalanceTimeoutMs();

  /** At least the size of its record. */
  long sizeBytes();
}
