package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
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
    Batch.checkForm(batches);
    List<Acknowledgement> all = new ArrayList<>();
    for (Batch batch : batches) {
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
      all.add(
          new Acknowledgement(batch.firstOffset() + from, batch.lastOffset() + 1, types.get(from)));
    }
    return all;
  }
}
