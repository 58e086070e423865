package io.gofka.backup;

import static io.gofka.backup.restore.Selection.EVERYTHING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.restore.Restore;
import io.gofka.backup.store.Cleanup;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What can't be saved or restored is named, and all else is done. */
class OddThingsTest {
  private static final TopicPartition PLAIN = new TopicPartition("plain", 0);
  private static final TopicPartition TABLE = new TopicPartition("table", 0);

  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;

  @BeforeEach
  void write() {
    for (TopicPartition partition : List.of(PLAIN, TABLE)) {
      cluster.log(partition).produce("k", Optional.of("v"));
      cluster.offsets.put(partition, new GroupView.Offset(1, ""));
      cluster.startOffsets.put(partition, new GroupView.Offset(0, ""));
    }
  }

  private PointName round() {
    cluster.pass(1_000);
    return fixture.round().name();
  }

  private List<String> notes() {
    return fixture.plan(fixture.target(), EVERYTHING).notes();
  }

  @Test
  void topicThatNoRoundCanReadDoesNotKeepARestoreAtAnOldPoint() {
    var _ = round();
    cluster.addPartition("odd");
    cluster.forbidden.add("odd");
    cluster.log(PLAIN).produce("k", Optional.of("later"));
    assertFalse(round().isComplete());

    SimulatedTarget target = fixture.target();
    assertEquals(
        List.of("Topic 'odd' is incomplete in the point. It can't be read: forbidden."),
        fixture.restore(target, EVERYTHING).skipped());
    assertEquals(Set.of("plain", "table", "lossy"), target.topics.keySet());
    assertEquals(2, target.topics.get("plain").logs.get(0).end);
  }

  @Test
  void groupThatNoRoundCanReadDoesNotCostTheOtherGroups() {
    cluster.unreadableGroups.add("odd");
    assertFalse(round().isComplete());

    SimulatedTarget target = fixture.target();
    assertEquals(
        List.of("The point lacks group offsets: group 'odd' can't be read: forbidden"),
        fixture.restore(target, EVERYTHING).skipped());
    assertEquals(Map.of(SimulatedCluster.GROUP, cluster.offsets), target.groups);
  }

  @Test
  void refusedTopicAndGroupAreNamedAndTheRestIsPromoted() {
    var _ = round();
    SimulatedTarget target = fixture.target();
    target.refused.addAll(List.of("plain", SimulatedCluster.GROUP));

    Restore.Outcome outcome = fixture.restore(target, EVERYTHING);

    assertEquals(
        List.of("Topic 'plain'", "Group 'billing'"),
        outcome.skipped().stream().map(it -> it.replaceFirst(" is refused.*", "")).toList());
    assertEquals(List.of(2, 1), List.of(outcome.topics(), outcome.groups()));
    assertEquals("PROMOTED", target.topics.get("table").state.name());
    assertEquals(Map.of("workers", Map.of(TABLE, new GroupView.Offset(0, ""))), target.shareGroups);
  }

  @Test
  void topicThatTheUserMayNotSeeIsNamedInThePlanAndNeverCreated() {
    var _ = round();
    SimulatedTarget target = fixture.target();
    target.forbidden.add("plain");
    assertEquals(
        List.of("The user needs Read on topic 'plain'."),
        fixture.restore(target, EVERYTHING).skipped());
    assertEquals(Set.of("table", "lossy"), target.topics.keySet());
  }

  @Test
  void planAfterNarrowRoundsNamesWhatIsMissingAndThePointThatHasIt() {
    String at = "use --at " + Instant.ofEpochMilli(round().timestampMs()) + ".";
    cluster.selection = BackupFixture.selection(SimulatedCluster.ID, "plain", "workers");
    cluster.pass(1_000);
    assertTrue(
        fixture.round().point().warnings().get(0).contains("leaves out topics lossy, table"));
    IntStream.range(0, 2).forEach(any -> assertTrue(round().isComplete()));

    List<String> lacks = notes().stream().filter(it -> it.startsWith("This point lacks")).toList();
    assertEquals(
        List.of("This point lacks topics lossy, table", "This point lacks group billing"),
        lacks.stream().map(it -> it.replaceFirst(", because.*", "")).toList());
    assertTrue(lacks.stream().allMatch(it -> it.endsWith(at)), lacks.toString());

    cluster.selection = BackupFixture.selection(SimulatedCluster.ID, ".*", ".*");
    cluster.topics.remove("lossy");
    var _ = round();
    assertFalse(notes().toString().contains("lacks"), "a deleted topic is not left out");
  }

  @Test
  void planSaysThatNoGuaranteeCoversAMirroredTopic() {
    cluster.mirrored.add("plain");
    var _ = round();
    assertTrue(notes().toString().contains("A mirror was copying topic plain"), notes().toString());
  }

  @Test
  void planSaysThatNoGuaranteeCoversUnselectedGroups() {
    cluster.selection = BackupFixture.selection(SimulatedCluster.ID, ".*", "workers");
    var _ = round();
    assertTrue(notes().toString().contains("only the groups that match 'workers'"), "" + notes());
  }

  @Test
  void groupWithALineBreakInItsIdIsSavedByDefault() {
    cluster.group = "billing\n";
    assertEquals(Set.of(cluster.group), fixture.round().point().groups().keySet());
  }

  @Test
  void offsetBeyondTheEndIsLoweredWithAWarning() {
    cluster.offsets.put(PLAIN, new GroupView.Offset(1_000, ""));
    Point point = fixture.round().point();
    assertEquals(1, point.groups().get(SimulatedCluster.GROUP).get(PLAIN).offset());
    assertTrue(point.warnings().get(0).startsWith("An offset of group billing lies beyond"));
  }

  @Test
  void planNamesNoPointForAForgottenTopic() {
    var unused = round();
    cluster.selection = BackupFixture.selection(SimulatedCluster.ID, "table|lossy", ".*");
    unused = round();
    new Cleanup(fixture.storage).forget("plain");
    assertFalse(notes().toString().contains("--at"), notes().toString());
  }

  @Test
  void restoreTakesThePointThatLacksOnlyWhatNoRoundCanRead() {
    cluster.addPartition("odd");
    cluster.forbidden.add("odd");
    cluster.unreadableGroups.add("odd");
    cluster.group = "deleted-later";
    var unused = round();
    cluster.group = SimulatedCluster.GROUP;
    PointName best = round();
    cluster.forbidden.add("plain");
    unused = round();
    assertEquals(best, fixture.plan(fixture.target(), EVERYTHING).point());
  }
}
