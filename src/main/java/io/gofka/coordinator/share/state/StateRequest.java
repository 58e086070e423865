package io.gofka.coordinator.share.state;

import java.util.List;

/**
 * Operations on any share partitions, of any groups. Each succeeds or fails on its own; the results
 * have the same order. Operations on the same share partition may be carried out in any order.
 */
public record StateRequest(List<StateOperation> operations) {
  public StateRequest {
    operations = List.copyOf(operations);
  }

  public static StateRequest of(StateOperation operation) {
    return new StateRequest(List.of(operation));
  }
}
