package io.gofka.coordinator.share.state;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;

/**
 * Consecutive offsets with the same state and delivery count.
 *
 * @param lastOffset included, as in Kafka's requests
 */
public record StateBatch(
    long firstOffset, long lastOffset, DeliveryState deliveryState, int deliveryCount) {
  /**
   * @throws ApiException INVALID_REQUEST when the offsets or the count are impossible
   */
  public StateBatch {
    if (firstOffset < 0
        || lastOffset < firstOffset
        || lastOffset == Long.MAX_VALUE
        || deliveryCount < 0
        || deliveryCount > Short.MAX_VALUE) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "a state batch can't have the offsets %s to %s and the delivery count %s"
              .formatted(firstOffset, lastOffset, deliveryCount));
    }
  }

  /**
   * @param stateId see {@link DeliveryState#id}
   * @throws ApiException INVALID_REQUEST when a value is impossible
   */
  public static StateBatch of(long firstOffset, long lastOffset, int stateId, int deliveryCount) {
    DeliveryState state =
        DeliveryState.of(stateId)
            .orElseThrow(
                () ->
                    new ApiException(
                        ErrorCode.INVALID_REQUEST,
                        stateId + " is not a delivery state that is stored"));
    return new StateBatch(firstOffset, lastOffset, state, deliveryCount);
  }
}
