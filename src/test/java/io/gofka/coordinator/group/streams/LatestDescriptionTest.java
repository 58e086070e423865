package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LatestDescriptionTest extends StreamsGroupFixture {
  private TopologyDescription send(String memberId, int epoch, String text) {
    var description =
        new TopologyDescription(
            List.of(new TopologyDescription.Subtopology(text, List.of())), List.of());
    var update = new UpdateDescription(GROUP, memberId, epoch, description);
    driver.answer(
        driver.request((groups, step, id) -> groups.streams().updateDescription(step, id, update)),
        ErrorCode.class);
    return description;
  }

  @Test
  void membersAreAskedUntilThereIsADescriptionAndWhenTheyJoin() {
    StreamThread old = thread("a-1");
    old.beat();
    assertTrue(old.beat().descriptionRequired());
    send(old.id, TOPOLOGY.epoch(), "old");
    assertFalse(old.beat().descriptionRequired());

    StreamThread next = thread("b-1");
    assertTrue(next.beat().descriptionRequired());
    TopologyDescription latest = send(next.id, TOPOLOGY.epoch(), "new");
    old.leave();
    next.leave();
    assertEquals(Optional.of(latest), described().description());

    thread("c-1").beat();
    assertEquals(Optional.empty(), described().description());
  }

  @Test
  void strangersOtherEpochsAndHugeDescriptionsAreRefused() {
    int epoch = TOPOLOGY.epoch();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> send("a-1", epoch, "0"));
    StreamThread member = thread("a-1");
    member.beat();
    assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> send("b-1", epoch, "0"));
    assertRefused(ErrorCode.INVALID_REQUEST, () -> send("a-1", epoch + 1, "0"));
    assertTrue(member.beat().descriptionRequired());
    assertRefused(
        ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
        () -> send("a-1", epoch, "x".repeat(3 << 20)));
    assertFalse(member.beat().descriptionRequired());
    assertEquals(Optional.empty(), described().description());
  }
}
