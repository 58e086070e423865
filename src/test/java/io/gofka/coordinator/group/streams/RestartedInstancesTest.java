package io.gofka.coordinator.group.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.topology.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartedInstancesTest extends StreamsGroupFixture {
  private StreamThread staticThread(String id, String instanceId) {
    StreamThread thread = thread(id);
    thread.instanceId = Optional.of(instanceId);
    return thread;
  }

  @Test
  void staticMemberGetsItsTasksBackWithoutARebalance() {
    topics(4);
    StreamThread first = staticThread("a-1", "a");
    StreamThread other = thread("b-1");
    settle(first, other);
    Set<Task> tasks = first.owned;
    int epoch = described().groupEpoch();
    assertRefused(ErrorCode.UNRELEASED_INSTANCE_ID, staticThread("a-2", "a")::beat);

    first.leave();
    other.beatAndObey();
    StreamThread next = staticThread("a-2", "a");
    settle(next, other);

    assertEquals(tasks, next.owned);
    assertEquals(epoch, described().groupEpoch());
    first.epoch = epoch;
    assertRefused(ErrorCode.FENCED_INSTANCE_ID, first::beat);
  }

  @Test
  void instanceThatReturnsWithANewProcessIdHasNoTaskTwice() {
    topics(2);
    standbys(1);
    StreamThread first = staticThread("old-1", "1");
    StreamThread second = staticThread("old-2", "2");
    settle(first, second);
    first.leave();
    second.leave();
    StreamThread early = staticThread("new-1", "1");
    StreamThread late = staticThread("new-2", "2");

    early.beatAndObey();
    assertEquals(Set.of(active(0), standby(1)), early.owned);
    late.beatAndObey();
    assertEquals(Set.of(), late.owned);

    settle(early, late);
    assertEquals(Set.of(active(1)), late.owned);
  }

  @Test
  void memberThatJoinsAgainWithAnInstanceIdBecomesStatic() {
    topics(1);
    StreamThread member = thread("a-1");
    settle(member);

    member.reset();
    member.instanceId = Optional.of("a");
    settle(member);

    assertRefused(ErrorCode.UNRELEASED_INSTANCE_ID, staticThread("a-2", "a")::beat);
  }

  @Test
  void shutdownEndsWhenAllStaticMembersHaveStopped() {
    topics(2);
    StreamThread failed = staticThread("a-1", "a");
    StreamThread other = staticThread("b-1", "b");
    settle(failed, other);
    failed.shutdown = true;
    failed.leave();
    assertEquals(List.of(Status.Code.SHUTDOWN_APPLICATION), other.statuses());
    other.leave();
    assertEquals(List.of(), staticThread("a-2", "a").statuses());
  }

  @Test
  void taskGoesToTheInstanceWithMostOfItsState() {
    for (int ahead = 0; ahead < 2; ahead++) {
      newCoordinator();
      standbys(1);
      StreamThread a = withState("a-1", ahead);
      StreamThread b = withState("b-1", 1 - ahead);
      topics(2);
      settle(a, b);
      assertEquals(Set.of(active(ahead), standby(1 - ahead)), a.owned);

      a.leave();
      assertEquals(Set.of("b-1"), described().offsetsByMember().keySet());
    }
  }

  /** It has also the state of a task that no longer exists. */
  private StreamThread withState(String id, int ahead) {
    StreamThread thread = thread(id);
    thread.offsets =
        new TaskOffsets(
            Optional.of(
                Map.of(active(ahead).id(), 90L, active(1 - ahead).id(), 10L, active(7).id(), 5L)),
            Optional.empty());
    thread.beat();
    thread.offsets = new TaskOffsets(Optional.empty(), Optional.of(Map.of()));
    return thread;
  }
}
