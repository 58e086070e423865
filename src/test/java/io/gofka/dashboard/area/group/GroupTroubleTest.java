package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.feed.Query;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupTroubleTest {
  private static final String LOST = "WARN billing has lost its members while records arrive.";
  private static final String BACK = "OK billing has members again.";
  private static final int GRACE_S = (int) (GroupTrouble.GRACE_MS / 1_000);

  private final GroupWorld world = new GroupWorld().topic("orders", 3);
  private final GroupLags lags = new GroupLags(world.cluster);
  private final TroubleEvents events = new TroubleEvents(world.cluster, lags);
  private long end;

  /** The group reads everything, and its last member leaves. */
  private void stop(String group) {
    world.commit(group, "orders", 0, end).members(group, 0);
    world.details(group, new JsonObject().put("emptySince", world.cluster.nowMs));
  }

  private void run(int seconds, int recordsPerSecond) {
    for (int i = 0; i < seconds; i++) {
      end += recordsPerSecond;
      world.pass(1_000).log("orders", 0, 0, end);
      events.onLook();
    }
  }

  private List<String> told() {
    return world.cluster.events().stream().map(one -> one.level() + " " + one.text()).toList();
  }

  private JsonObject list(String query) {
    return new GroupsView(world.cluster, lags, GroupOrder.of(Query.parse(query)), Caller.ANYBODY)
        .show();
  }

  @Test
  void eachLossOfMembersIsOneEventAndSoIsItsEnd() {
    for (int i = 0; i < 2; i++) {
      stop("billing");
      run(30, 1);
      new TroubleEvents(world.cluster, lags).onLook(); // Of another node.
      world.members("billing", 1);
      run(2, 1);
    }
    assertEquals(List.of(LOST, BACK, LOST, BACK), told());
  }

  @Test
  void latestLossIsFirstInTheListThenUnownedPartitionsThenSlowGroups() {
    world.commit("slow", "orders", 0, 0).members("slow", 1);
    world.members("audit", 1).unowned("audit", 1, "why");
    stop("abandoned");
    run(5, 1);
    stop("billing");
    run(GRACE_S, 1);

    assertEquals(
        JsonArray.of("billing", "abandoned", "audit", "slow"),
        list("show=behind").getJsonArray("order"));
    JsonObject rows = list("").getJsonObject("rows");
    assertEquals("warn", rows.getJsonObject("billing").getString("level"));
    assertEquals("lost its members", rows.getJsonObject("billing").getString("unread"));
    assertEquals("unread partitions", rows.getJsonObject("audit").getString("unread"));
    assertFalse(rows.getJsonObject("slow").containsKey("unread"));
  }

  @Test
  void quickRestartAndLongRebalanceAreNoTrouble() {
    stop("billing");
    run(GRACE_S - 1, 1);
    world.members("billing", 1);
    world.details("billing", new JsonObject().put("state", "PreparingRebalance"));
    run(30, 1);
    assertEquals(List.of(), told());
  }

  @Test
  void groupOnAQuietTopicIsNoTroubleUntilARecordArrives() {
    stop("billing");
    run(1, 0);
    end = 100;
    world.log("orders", 0, 0, end).pass(GroupTrouble.QUIET_MS); // While nobody looks.
    run(20, 0);
    run(1, -10); // A new leader doesn't know the high watermark yet.
    run(1, 10);
    assertEquals(List.of(), told());
    run(1, 1);
    assertEquals(List.of(LOST), told());
  }

  @Test
  void recordsThatWereThereBeforeTheMembersLeftAreNoTrouble() {
    world.commit("billing", "orders", 0, 0).members("billing", 1);
    run(5, 1);
    world.members("billing", 0);
    world.details("billing", new JsonObject().put("emptySince", world.cluster.nowMs + 1));
    run(30, 0);
    assertEquals(List.of(), told());
  }

  @Test
  void recordThatArrivedBeforeAnybodyLookedCountsAtOnceAlsoAmongManyGroups() {
    world.topic("old", 1).log("old", 0, 0, 1_000);
    for (int i = 0; i < 4 * RecordTimes.MAX_RECORDS; i++) {
      world.commit("old-" + i, "old", 0, i);
    }
    stop("billing");
    end = 1;
    world.pass(60_000).log("orders", 0, 0, end);
    JsonObject record = new JsonObject().put("offset", 0).put("at", world.cluster.nowMs - 30_000);
    world.cluster.answers.put("record-times", new JsonObject().put("orders/0/0", record));
    run(2, 0);
    assertEquals(List.of(LOST), told());
  }

  @Test
  void groupsOfASingleRunAndThoseThatNeverHadMembersAreNoTrouble() {
    stop("console-consumer-4711");
    world.commit("flink", "orders", 0, 0).details("flink", new JsonObject().put("protocol", ""));
    run(30, 1);
    assertEquals(List.of(), told());
  }

  @Test
  void groupThatCommitsWithoutMembersIsNoTroubleUntilItStops() {
    stop("billing");
    run(1, 1);
    world.commit("billing", "orders", 0, end);
    run(30, 1);
    assertEquals(List.of(), told());
    world.pass(GroupTrouble.COMMIT_INTERVAL_MS);
    run(1, 1);
    assertEquals(List.of(LOST), told());
  }

  @Test
  void positionOfAShareGroupThatIsNoticedLateIsNoCommit() {
    stop("billing");
    world.details("billing", new JsonObject().put("type", "share").put("protocol", "share"));
    world.pass(1_000).commit("billing", "orders", 0, 0);
    run(GRACE_S, 1);
    assertEquals(List.of(LOST), told());
  }

  @Test
  void groupOfAnOlderNodeIsEmptySinceItsLastCommit() {
    world.commit("billing", "orders", 0, 0);
    run(GRACE_S, 1);
    assertEquals(List.of(LOST), told());
  }

  @Test
  void troubleIsOverOnlyWhenTheGroupStaysWell() {
    world.members("billing", 1).unowned("billing", 1, "no member owns orders[2]");
    run(2, 0);
    world.details("billing", new JsonObject().putNull("unowned")); // It has a new coordinator.
    run(TroubleEvents.CALM_LOOKS - 1, 0);
    world.unowned("billing", 1, "no member owns orders[2]");
    run(1, 0);
    world.details("billing", new JsonObject().putNull("unowned"));
    run(TroubleEvents.CALM_LOOKS, 0);
    assertEquals(
        List.of(
            "WARN billing does not read all that it subscribes to: no member owns orders[2].",
            "OK billing reads all that it subscribes to again."),
        told());
  }

  @Test
  void deletionEndsTheTrouble() {
    stop("billing");
    run(GRACE_S, 1);
    world.deleteGroup("billing");
    run(TroubleEvents.CALM_LOOKS, 1);
    assertEquals(List.of(LOST, "INFO billing is deleted."), told());
  }
}
