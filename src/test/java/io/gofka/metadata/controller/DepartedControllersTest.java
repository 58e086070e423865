package io.gofka.metadata.controller;

import static io.gofka.metadata.controller.DepartedControllers.ABSENCE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DepartedControllersTest {
  private static final UUID ID = new UUID(1, 1);
  private static final ControllerImage EARLIER =
      new ControllerImage(
          4,
          "earlier",
          ID,
          List.of(),
          Optional.empty(),
          new TreeMap<>(Map.of(Features.GOFKA_VERSION, new VersionRange((short) 0, (short) 2))));

  private final DepartedControllers departed = new DepartedControllers();

  private int clearedAt(long nowMs, String voter, String observer) {
    var voters = Map.of(voter, new Voter(voter, Optional.of(ID), new HostPort("localhost", 1)));
    var replica = new QuorumState.Replica(new ReplicaKey(observer, ID), false, 0, nowMs, nowMs);
    var quorum =
        new QuorumState(
            QuorumState.Role.LEADER,
            1,
            "n1",
            0,
            0,
            0,
            new VoterSet(new TreeMap<>(voters)),
            List.of(replica));
    return departed.onTick(List.of(EARLIER), () -> quorum, nowMs).size();
  }

  @Test
  void silentVoterKeepsItsFeatures() {
    assertEquals(0, clearedAt(0, "earlier", "n2"));
    assertEquals(0, clearedAt(10 * ABSENCE_MS, "earlier", "n2"));
  }

  @Test
  void absenceCountsAnewAfterTheControllerHasFollowedAndAfterAnElection() {
    assertEquals(0, clearedAt(0, "n1", "n2"));
    assertEquals(0, clearedAt(ABSENCE_MS, "n1", "earlier"));
    assertEquals(0, clearedAt(2 * ABSENCE_MS, "n1", "n2"));
    departed.onActive();
    assertEquals(0, clearedAt(3 * ABSENCE_MS, "n1", "n2"));
    assertEquals(1, clearedAt(4 * ABSENCE_MS, "n1", "n2"));
  }
}
