package io.gofka.metadata.raft.shell;

import java.util.OptionalInt;

/**
 * The log's advice for a controller whose metadata directory was emptied.
 *
 * @param numericId the configured {@code server.id}; empty if the controllers assign the number
 * @param isBeingRenewed whether the node renews its vote by itself, and so needs no advice
 */
public record LostVote(OptionalInt numericId, boolean isBeingRenewed) {
  public static LostVote renewedByHand(OptionalInt numericId) {
    return new LostVote(numericId, false);
  }

  String remedy() {
    String number = numericId.isPresent() ? Integer.toString(numericId.getAsInt()) : "N";
    return "For a new vote: 'gofka cluster remove-controller %1$s', then 'gofka cluster add-controller %1$s'"
            .formatted(number)
        + (numericId.isPresent() ? "" : ", with the number N that 'gofka cluster' shows for it")
        + ". Both need a quorum; if the majority of the controllers is lost, see docs/disaster-recovery.md";
  }
}
