package io.gofka.coordinator.group.streams;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Step;
import java.util.Optional;

/**
 * The topology description that a group has received last. It is not stored: a new coordinator asks
 * the members again.
 */
final class LatestDescription {
  /** About 10,000 processors with generated names. */
  private static final int MAX_HEAP_BYTES = 4 << 20;

  private Optional<TopologyDescription> description = Optional.empty();
  private long heapBytes;
  private boolean awaited = true;

  Optional<TopologyDescription> get() {
    return description;
  }

  /** False also after a refusal, so that members don't send the same with every heartbeat. */
  boolean isAwaited() {
    return awaited;
  }

  long heapBytes() {
    return heapBytes;
  }

  void forget() {
    description = Optional.empty();
    heapBytes = 0;
    awaited = true;
  }

  /**
   * @throws ApiException STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED; the group has no description
   *     then
   */
  void update(Step<GroupRecord> step, TopologyDescription sent) {
    long bytes = HeapSizes.ofNames(sent.names().toList());
    long growth = bytes - heapBytes;
    forget();
    awaited = false;
    if (bytes > MAX_HEAP_BYTES) {
      throw refusal(bytes, "the limit is " + MAX_HEAP_BYTES);
    }
    if (growth > 0 && !step.tryAdmit("topology descriptions", HeapUse.ofValues(growth))) {
      throw refusal(bytes, "the coordinator's memory is full");
    }
    description = Optional.of(sent);
    heapBytes = bytes;
  }

  private static ApiException refusal(long bytes, String why) {
    return new ApiException(
        ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
        "The topology description needs %s bytes of memory, and %s. The application runs without it."
            .formatted(bytes, why));
  }
}
