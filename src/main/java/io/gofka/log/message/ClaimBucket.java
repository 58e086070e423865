package io.gofka.log.message;

import io.gofka.log.tier.format.LoanKey;
import io.gofka.metadata.image.Mark;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;

/** An operator's statement that no other cluster needs this cluster's folder in the bucket. */
public record ClaimBucket(int maxWaitMs) implements WaitingRequest {
  /**
   * What the claim would do.
   *
   * @param isNewLocation whether the location lacks the cluster's latest objects
   * @param unexamined the number of partitions and deleted topics whose uploads are not counted
   */
  public record Preview(
      String location,
      boolean isNewLocation,
      boolean hasConflict,
      List<OtherMark> marks,
      List<LoanKey> loans,
      List<Unused> unused,
      int unexamined) {}

  /**
   * @param writtenMs by the bucket's clock
   */
  public record OtherMark(Mark mark, long writtenMs) {}

  /** The uploads in a topic's folder that this cluster would delete. */
  public record Unused(String folder, long count, long sizeBytes, long latestMs) {
    public Unused plus(Unused other) {
      return new Unused(
          folder,
          count + other.count,
          sizeBytes + other.sizeBytes,
          Math.max(latestMs, other.latestMs));
    }
  }
}
