package io.gofka.client.send;

import io.gofka.protocol.record.RecordBatch;

/** Producer id, epoch and sequence numbers for the batches of one partition. */
final class SequenceNumbers {
  private long producerId = RecordBatch.NO_PRODUCER_ID;
  private long usedUpProducerId = RecordBatch.NO_PRODUCER_ID;
  private short epoch;
  private int next;
  private boolean isTransactional;

  /** Whether there can't be a next number before there is another producer id than this one. */
  boolean needOtherProducerId(long available) {
    return producerId == RecordBatch.NO_PRODUCER_ID && available == usedUpProducerId;
  }

  /** Numbers a batch; one that has numbers keeps them. */
  void number(Batch batch, long availableProducerId) {
    if (producerId == RecordBatch.NO_PRODUCER_ID) {
      producerId = availableProducerId;
    }
    if (!batch.isNumbered()) {
      batch.number(producerId, epoch, next);
      next = Batch.sequenceAfter(next, batch.count());
    }
  }

  /**
   * Uses the id and epoch that a transaction coordinator has given.
   *
   * @return whether they are new, so that the numbers begin with 0
   */
  boolean adopt(ProducerIdentity identity) {
    isTransactional = true;
    if (producerId == identity.producerId() && epoch == identity.epoch()) {
      return false;
    }
    producerId = identity.producerId();
    epoch = identity.epoch();
    next = 0;
    return true;
  }

  /** Whether only the transaction coordinator can begin the next epoch. */
  boolean isTransactional() {
    return isTransactional;
  }

  /** Begins anew, so that the broker refuses late copies of what was numbered before. */
  void beginEpoch() {
    next = 0;
    if (epoch < Short.MAX_VALUE) {
      epoch++;
    } else {
      usedUpProducerId = producerId;
      producerId = RecordBatch.NO_PRODUCER_ID;
      epoch = 0;
    }
  }
}
