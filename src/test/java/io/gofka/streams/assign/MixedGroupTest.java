package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.SimulatedGroup.Instance;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups whose members have other joins, or a release that is too old. */
class MixedGroupTest {
  private final SimulatedGroup group =
      new SimulatedGroup(Map.of("in", 6, "rows", 6, "app.moved.repartition", 6));
  private final Layout joining = version((stream, rows) -> stream.join(rows, String::concat));

  private Layout version(BiConsumer<KeyedStream<String, String>, Table<String, String>> use) {
    Streams app = Streams.named("app");
    use.accept(
        app.stream(Topic.ofStrings("in")).repartition("moved"), app.table(Topic.ofStrings("rows")));
    return new Layout(Description.of(app).finish(), group.partitions);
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

  /** Release 0.3.0 leaves out the joins, and release 0.2.0 all behind the promised tasks. */
  @ParameterizedTest
  @ValueSource(ints = {8, 28})
  void memberOfAnOldReleaseIsRefusedButNotItsUpgradedProcess(int missingBytes) {
    group.partitions.put("a", 1);
    Layout plain = group.version("a");
    Membership old = new Membership(1, 0, 7);
    byte[] told = withoutLast(missingBytes, old.userData(plain, Map.of(), Set.of()));
    Assigned assigned =
        Assignor.assign(List.of(new Joined("m", Set.of(), Set.of(), -1, told)), group.partitions)
            .get("m");

    assertEquals(Set.of(), assigned.partitions());
    assertTooOld(() -> old.read(plain, assigned));
    assertTrue(new Membership(1, 0, 99).read(plain, assigned).mustJoinAgain());
  }

  /** A static member gets what an old leader has given to the process before it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void leaderOfAnOldReleaseIsRefusedUnlessItHasAnsweredAnEarlierProcess(int missingBytes) {
    Instance member = group.start(joining);
    group.settle();
    var ofOldLeader =
        new Assigned(
            member.assigned.partitions(), withoutLast(missingBytes, member.assigned.userData()));

    assertTooOld(() -> member.membership.read(joining, ofOldLeader));
    TaskAssignment restarted = new Membership(1, 0, 99).read(joining, ofOldLeader);
    assertTrue(restarted.mustJoinAgain());
    assertEquals(Set.of(), restarted.active());
  }

  private static byte[] withoutLast(int bytes, byte[] all) {
    return Arrays.copyOf(all, all.length - bytes);
  }

  private static void assertTooOld(Executable reading) {
    String message = assertThrows(GofkaException.Refused.class, reading).getMessage();
    assertTrue(message.contains("must first be upgraded to 0.5.0"), message);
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
