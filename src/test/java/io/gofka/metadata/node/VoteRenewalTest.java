package io.gofka.metadata.node;

import static io.gofka.metadata.node.VoteRenewal.nextStep;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class VoteRenewalTest {
  private static final UUID OLD = new UUID(1, 1);
  private static final UUID NEW = new UUID(2, 2);

  @Test
  void oldVoterIsNotedAndRemovedBeforeTheNewVoterIsAdded() {
    assertEquals(VoteRenewal.BEGIN, nextStep(false, Optional.of(OLD), NEW));
    assertEquals(VoteRenewal.REMOVE_OLD_VOTER, nextStep(true, Optional.of(OLD), NEW));
    assertEquals(VoteRenewal.ADD_NEW_VOTER, nextStep(true, Optional.empty(), NEW));
    assertEquals(VoteRenewal.END, nextStep(true, Optional.of(NEW), NEW));
  }

  @Test
  void controllerThatHadNoVoteGetsNone() {
    assertEquals(VoteRenewal.END, nextStep(false, Optional.empty(), NEW));
  }
}
