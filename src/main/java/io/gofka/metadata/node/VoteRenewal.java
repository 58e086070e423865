package io.gofka.metadata.node;

import io.gofka.common.Uuids;
import java.util.Optional;
import java.util.UUID;

/**
 * The steps by which a new metadata directory gets the vote of a damaged directory.
 *
 * <p>The new directory doesn't know how the old directory has voted, so it has another id, and is
 * another voter. The quorum first commits the removal of the old voter, and adds the new voter when
 * it has caught up. So no majority ever counts a forgotten vote or entry.
 */
enum VoteRenewal {
  /** Store that the controller had a vote, so that a restart after the removal goes on. */
  BEGIN,
  REMOVE_OLD_VOTER,
  ADD_NEW_VOTER,
  END;

  /**
   * @param voter the directory with which the controller is a voter, as the active controller says
   */
  static VoteRenewal nextStep(boolean hasBegun, Optional<UUID> voter, UUID newDirectory) {
    if (voter.isEmpty()) {
      return hasBegun ? ADD_NEW_VOTER : END;
    }
    // The leader itself replaces a voter whose directory it has never learned.
    if (voter.get().equals(newDirectory) || voter.get().equals(Uuids.ZERO)) {
      return END;
    }
    return hasBegun ? REMOVE_OLD_VOTER : BEGIN;
  }
}
