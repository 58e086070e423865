package io.gofka.metadata.raft.shell;

import io.gofka.common.ShellCommand;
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
    return "For a new vote: %s, then %s"
            .formatted(
                ShellCommand.of("gofka cluster remove-controller %s", number).inQuotes(),
                ShellCommand.of("gofka cluster add-controller %s", number).inQuotes())
        + (numericId.isPresent() ? "" : ", with the number N that 'gofka cluster' shows for it")
        + ". Both need a quorum; if the majority of the controllers is lost, see docs/disaster-recovery.md";
  }
}
