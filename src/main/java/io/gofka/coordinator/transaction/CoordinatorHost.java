package io.gofka.coordinator.transaction;

import io.gofka.metadata.image.ClusterImage;

/** What the transaction coordinators of one broker share. */
interface CoordinatorHost {
  /** The latest image. */
  ClusterImage image();

  /** A number for a marker, higher than all before it, and than 0. */
  long nextAttempt();

  /** A transaction has all its markers. */
  void onEnded(MeasureTransactions.Ended transaction);
}
