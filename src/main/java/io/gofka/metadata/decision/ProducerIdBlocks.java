package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AllocateProducerIdsResponse;
import io.gofka.protocol.message.ProducerIdsRecord;
import java.util.List;

/**
 * Allocates the blocks of producer ids for one controller process.
 *
 * <p>A controller can't tell a restart from a start on a backup, or on the emptied disks of an
 * earlier cluster. Producers may then still run with ids that its metadata doesn't know. So its
 * first block begins at the next id that equals the wall clock in milliseconds, modulo {@link
 * #PERIOD}. That id is past the forgotten ids, unless they were allocated faster than a block a
 * second. If they are older than a period, or the clock was set back, they are met only by chance.
 *
 * <p>The rule stores nothing, and so also holds for the metadata of earlier releases, and after the
 * jumps for mirrors and recoveries. A wrong clock skips less than a period.
 */
public final class ProducerIdBlocks {
  /** As milliseconds, 99 days. */
  public static final long PERIOD = 1L << 33;

  /** Where this process has skipped to. The proposal of that block may have failed. */
  private long skippedTo = Long.MAX_VALUE;

  /**
   * @param timestampMs wall clock
   * @throws ApiException BROKER_ID_NOT_REGISTERED for an unknown broker; UNKNOWN_SERVER_ERROR when
   *     the ids have run out
   */
  public Decision<AllocateProducerIdsResponse> allocate(
      ClusterImage image, AllocateProducerIdsRequest request, long timestampMs) {
    BrokerDecisions.registered(image, request.brokerId());
    long first = image.nextProducerId();
    if (first > Long.MAX_VALUE - PERIOD - ProducerIdBlock.SIZE) {
      throw new ApiException(
          ErrorCode.UNKNOWN_SERVER_ERROR, "there are no producer ids left after " + first);
    }
    if (first < skippedTo) {
      first += Math.floorMod(timestampMs - first, PERIOD);
      skippedTo = first;
    }
    return new Decision<>(
        List.of(
            new ProducerIdsRecord()
                .brokerId(request.brokerId())
                .nextProducerId(first + ProducerIdBlock.SIZE)),
        new AllocateProducerIdsResponse()
            .producerIdStart(first)
            .producerIdLen(ProducerIdBlock.SIZE));
  }
}
