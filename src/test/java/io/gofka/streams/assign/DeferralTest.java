package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.assign.SimulatedGroup.Instance;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Groups with members of release 0.2.0, or with other joins. */
class DeferralTest {
  private final SimulatedGroup group =
      new SimulatedGroup(Map.of("in", 6, "rows", 6, "app.moved.repartition", 6));
  private final Layout joining = version((stream, rows) -> stream.join(rows, String::concat));

  private Layout version(BiConsumer<KeyedStream<String, String>, Table<String, String>> use) {
    Streams app = Streams.named("app");
    use.accept(
        app.stream(Topic.ofStrings("in")).repartition("moved"), app.table(Topic.ofStrings("rows")));
    return new Layout(Description.of(app).finish(), group.partitions);
  }

  private Instance startOld() {
    Instance old = group.start(joining, 1, 1);
    old.isOfOldRelease = true;
    return old;
  }

  @Test
  void releasesShareTheTasksAndNoWorkIsDeferredUntilTheLastOldMemberIsGone() {
    Instance old = startOld();
    group.settle();
    Instance upgraded = group.start(joining);
    group.settle();
    assertEquals(List.of(6, 6), group.activeCounts());
    assertEquals(Deferral.FORBIDDEN, upgraded.membership.deferral());

    group.instances.remove(old);
    group.settle();
    assertEquals(Deferral.ALLOWED, upgraded.membership.deferral());
  }

  @Test
  void oldMemberThatComesBackGetsTasksWhenAllDeferredWorkIsDone() {
    Instance quick = group.start(joining, 1, 1);
    Instance slow = group.start(joining, 1, 1);
    group.settle();
    startOld();
    group.settle();
    assertTrue(quick.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(6, 6, 0), group.activeCounts());
    assertFalse(quick.membership.onDeferredWorkDone());

    assertTrue(slow.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(4, 4, 4), group.activeCounts());
  }

  @Test
  void oldMemberAlsoWaitsForTasksThatHaveMovedMeanwhile() {
    Instance first = group.start(joining);
    group.settle();
    startOld();
    Instance second = group.start(joining);
    group.round();
    assertFalse(second.membership.onDeferredWorkDone());
    group.settle();
    assertTrue(first.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(6, 0, 6), group.activeCounts());

    assertTrue(second.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(4, 4, 4), group.activeCounts());
  }

  @Test
  void oldMemberWaitsForTheTasksOfAMemberThatCrashedWithDeferredWork() {
    Instance quick = group.start(joining);
    Instance crashing = group.start(joining);
    group.settle();
    startOld();
    group.settle();
    assertTrue(quick.membership.onDeferredWorkDone());
    group.settle();

    group.instances.remove(crashing);
    group.settle();
    assertEquals(List.of(12, 0), group.activeCounts());

    assertTrue(quick.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(6, 6), group.activeCounts());
  }

  @Test
  void oldMemberWaitsForAMemberThatRestartedWithDeferredWork() {
    Instance crashing = group.start(joining);
    group.settle();
    startOld();
    group.settle();

    group.instances.remove(crashing);
    Instance restarted = group.start(joining);
    group.settle();
    assertEquals(List.of(0, 12), group.activeCounts());

    assertTrue(restarted.membership.onDeferredWorkDone());
    group.settle();
    assertEquals(List.of(6, 6), group.activeCounts());
  }

  @Test
  void oldMemberThatRunsTasksKeepsThemWhenAnotherMemberCrashes() {
    startOld();
    group.settle();
    group.start(joining);
    Instance crashing = group.start(joining);
    group.settle();

    group.instances.remove(crashing);
    group.settle();
    assertEquals(List.of(6, 6), group.activeCounts());
  }

  private Layout withOwnCount(Codec<String> codec) {
    Streams app = Streams.named("app");
    var stream = app.stream(Topic.ofStrings("in")).map(String::strip).withCodec(codec);
    stream.join(stream.repartition("moved").aggregate("n", Aggregate.count()), (value, n) -> n);
    app.table(Topic.ofStrings("rows"));
    return new Layout(Description.of(app).finish(), group.partitions);
  }

  @Test
  void tasksWithJoinsRunOnlyOnTheLatestVersionIfItHasOtherQueues() {
    group.start(withOwnCount(Codec.string()));
    group.settle();
    group.start(withOwnCount(Codec.json(String.class)));
    group.settle();

    assertEquals(List.of(3, 9), group.activeCounts());
  }

  @Test
  void memberThatDoesNotTellItsQueuesSharesAllTasks() {
    group.start(withOwnCount(Codec.string())).tellsJoins = false;
    group.settle();
    group.start(withOwnCount(Codec.string()));
    group.settle();

    assertEquals(List.of(6, 6), group.activeCounts());
  }

  @Test
  void membersLearnWhetherAllOfThemReadBeans() {
    Instance member = group.start(joining);
    group.settle();
    assertTrue(member.membership.allReadBeans());

    group.start(joining).tellsJoins = false;
    group.settle();
    assertFalse(member.membership.allReadBeans());
  }

  @Test
  void oldLeaderForbidsDeferredWork() {
    Instance member = group.start(joining);
    group.settle();
    byte[] share = member.assigned.userData();
    member.onAssigned(
        new Assigned(member.assigned.partitions(), Arrays.copyOf(share, share.length - 2)));
    assertEquals(Deferral.FORBIDDEN, member.membership.deferral());
    assertFalse(member.membership.allReadBeans());
  }

  @Test
  void versionWithoutTheJoinGetsNoTaskInWhichRecordsWait() {
    Instance merging =
        group.start(version((stream, rows) -> stream.merge(rows.changes().map(change -> "row"))));
    group.start(joining);
    group.settle();
    assertEquals(List.of(3, 9), group.activeCounts(), merging.active().toString());
  }
}
