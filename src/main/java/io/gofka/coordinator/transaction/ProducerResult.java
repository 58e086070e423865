package io.gofka.coordinator.transaction;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;

/**
 * The answer to {@link InitProducer} and {@link EndTransaction}.
 *
 * @param producer the identity to use from now on; -1 and -1 with an error
 */
public record ProducerResult(ErrorCode error, ProducerIdAndEpoch producer) {
  private static final ProducerIdAndEpoch NOBODY = new ProducerIdAndEpoch(-1, (short) -1);

  public static ProducerResult of(ProducerIdAndEpoch producer) {
    return new ProducerResult(ErrorCode.NONE, producer);
  }

  public static ProducerResult refused(ErrorCode error) {
    return new ProducerResult(error, NOBODY);
  }
}
