package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Batch;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive offsets that a member acknowledges in the same way.
 *
 * @param endOffset the first offset after them
 */
record Acknowledgement(long firstOffset, long endOffset, AcknowledgeRecords.Type type) {
  /**
   * @throws ApiException INVALID_REQUEST when the batches are malformed
   */
  static List<Acknowledgement> of(List<Batch> batches) {
    List<Acknowledgement> all = new ArrayList<>();
    long leastOffset = 0;
    for (Batch batch : batches) {
      check(batch, leastOffset);
      leastOffset = batch.lastOffset() + 1;
      List<AcknowledgeRecords.Type> types = batch.types();
      int from = 0;
      for (int i = 1; i < types.size(); i++) {
        if (types.get(i) != types.get(from)) {
          all.add(
              new Acknowledgement(
                  batch.firstOffset() + from, batch.firstOffset() + i, types.get(from)));
          from = i;
        }
      }
      all.add(new Acknowledgement(batch.firstOffset() + from, leastOffset, types.get(from)));
    }
    return all;
  }

  private static void check(Batch batch, long leastOffset) {
    long first = batch.firstOffset();
    long last = batch.lastOffset();
    if (first < leastOffset || last < first || last == Long.MAX_VALUE) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "offsets %s to %s are acknowledged out of order: batches must ascend and not overlap"
              .formatted(first, last));
    }
    int types = batch.types().size();
    if (types != 1 && types != last - first + 1) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "offsets %s to %s have %s acknowledge types; send one for all, or one for each"
              .formatted(first, last, types));
    }
  }
}
