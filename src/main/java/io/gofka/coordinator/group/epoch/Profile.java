package io.gofka.coordinator.group.epoch;

import io.gofka.coordinator.group.table.HeapSizes;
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

  /** How many topics, protocols and tags it lists. */
  int numNames();

  /** An estimate of the memory of a member with this profile, without its assignment. */
  default long heapBytes(String memberId) {
    return HeapSizes.MEMBER_BYTES
        + HeapSizes.ofText(memberId)
        + 2 * sizeBytes()
        + (long) numNames() * HeapSizes.NAME_BYTES;
  }
}
