package io.gofka.cli.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GroupDetails;
import io.gofka.client.GroupDetails.Assignment;
import io.gofka.client.GroupDetails.Member;
import io.gofka.client.GroupDetails.Task;
import io.gofka.client.GroupLag;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.TopicPartition;
import io.gofka.client.admin.HoldingTransaction;
import io.gofka.client.admin.MeasuredLag;
import io.gofka.client.admin.MeasuredLag.HeldBack;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupReportTest {
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);

  private static final GroupReport BILLING =
      new GroupReport(
          group(GroupDetails.Type.CLASSIC, "Stable", member("m-1", Assignment.of(Set.of(FIRST)))),
          new MeasuredLag(
              new GroupLag(
                  12_480,
                  Duration.ofMinutes(3),
                  List.of(
                      new PartitionLag(SECOND, 7, 0, Duration.ZERO),
                      new PartitionLag(FIRST, 4_711, 12_480, Duration.ofMinutes(3)))),
              Set.of(),
              Map.of()),
          Optional.empty());

  private static final MeasuredLag NO_LAG =
      new MeasuredLag(new GroupLag(0, Duration.ZERO, List.of()), Set.of(), Map.of());

  private final StringWriter out = new StringWriter();

  private static GroupDetails group(GroupDetails.Type type, String state, Member... members) {
    OptionalInt epoch = type == GroupDetails.Type.CLASSIC ? OptionalInt.empty() : OptionalInt.of(5);
    return new GroupDetails(
        "billing", type, state, epoch, epoch, Optional.of("a"), List.of(members));
  }

  private static Member member(String id, Assignment assignment) {
    return member(id, assignment, assignment);
  }

  private static Member member(String id, Assignment assignment, Assignment target) {
    Optional<String> none = Optional.empty();
    return new Member(
        id,
        none,
        "shop",
        "10.0.0.1",
        none,
        false,
        OptionalInt.of(4),
        Set.of(),
        none,
        assignment,
        target);
  }

  private String printed(GroupDetails group, Optional<JsonObject> history) {
    new GroupReport(group, BILLING.measured(), history).print(new PrintWriter(out));
    return out.toString();
  }

  @Test
  void memberOnItsWayShowsEpochAssignmentAndTarget() {
    Member leaving =
        member("m-1", Assignment.of(Set.of(FIRST, SECOND)), Assignment.of(Set.of(FIRST)));
    JsonObject history =
        new JsonObject().put("unowned", new JsonObject().put("text", "no member owns 1 partition"));

    String text =
        printed(group(GroupDetails.Type.CONSUMER, "Reconciling", leaving), Optional.of(history));

    assertEquals(
        List.of(
            "consumer group, Reconciling, epoch 5, assignor a",
            "Warning: no member owns 1 partition."),
        text.lines().skip(1).limit(2).toList());
    assertTrue(text.endsWith("2      4  orders[0-1]  orders[0]\n"), text);
  }

  @ParameterizedTest
  @CsvSource({"false, true", "true, false"})
  void bothFiguresAreShownAndOnlyAWaitingGroupIsToldOfTheTransaction(boolean passed, boolean told) {
    var held =
        new HeldBack(70, passed, Optional.of(new HoldingTransaction(7, Optional.of("till"))));
    var measured =
        new MeasuredLag(BILLING.measured().lag(), Set.of(), Map.of(), Map.of(SECOND, held));
    var report = new GroupReport(BILLING.group(), measured, Optional.empty());

    report.print(new PrintWriter(out));

    String text = out.toString();
    assertTrue(
        text.contains("12,480 offsets behind, 3 min, and 70 more behind an open transaction"),
        text);
    assertEquals(told, text.contains("the open transaction 'till'"), text);
    JsonObject second = report.jsonDetailed().getJsonArray("partitions").getJsonObject(1);
    assertEquals(70, second.getLong("heldBackRecords"));
    assertEquals("till", second.getString("transactionalId"));
  }

  @Test
  void shareGroupHasStartOffsetsAndSeveralMembersForAPartition() {
    Assignment both = Assignment.of(Set.of(FIRST));

    String text =
        printed(
            group(GroupDetails.Type.SHARE, "Stable", member("m-1", both), member("m-2", both)),
            Optional.empty());

    assertTrue(text.contains("PARTITION  START  BEHIND"), text);
    assertTrue(text.contains("3 min  m-1 and 1 more"), text);
  }

  @Test
  void groupOfATypeThatIsSwitchedOffSaysWhatIsUnknown() {
    OptionalInt none = OptionalInt.empty();
    var share =
        new GroupDetails(
            "jobs", GroupDetails.Type.SHARE, "Empty", none, none, Optional.empty(), List.of());

    new GroupReport(share, NO_LAG, Optional.empty()).print(new PrintWriter(out));
    GroupReport.printList(List.of(share), new PrintWriter(out));

    assertEquals(
        """
        jobs: empty, members unknown, offsets unknown
        share group, Empty
        Warning: share groups are switched off in this cluster.
        GROUP  STATE  MEMBERS  TYPE
        jobs   empty        -  share
        Warning: share groups are switched off in this cluster.
        """,
        out.toString());
  }

  @ParameterizedTest
  @CsvSource({"0, nothing left to read", "1, 1 partition without an owner"})
  void nothingIsLeftToReadOnlyIfEveryPartitionHasAnOwner(int unowned, String verdict) {
    JsonObject history =
        new JsonObject().put("unowned", new JsonObject().put("count", unowned).put("text", ""));

    new GroupReport(BILLING.group(), NO_LAG, Optional.of(history)).print(new PrintWriter(out));

    assertEquals(
        "billing: stable, 1 member, " + verdict, out.toString().lines().findFirst().orElseThrow());
  }

  @Test
  void ageThatCannotBeReadIsShownAsUnknown() {
    var measured = new MeasuredLag(BILLING.measured().lag(), Set.of(FIRST), Map.of());
    var report = new GroupReport(BILLING.group(), measured, Optional.empty());

    report.print(new PrintWriter(out));
    GroupReport.printListWithLag(List.of(report), new PrintWriter(out));

    List<String> lines = out.toString().lines().toList();
    assertEquals("billing: stable, 1 member, 12,480 offsets behind, age unknown", lines.get(0));
    assertEquals(2, lines.stream().filter(line -> line.matches(".*12,480 +\\? .*")).count());
    assertEquals(2, lines.stream().filter(line -> line.contains("'orders' can't be read")).count());
    JsonObject json = report.jsonDetailed();
    assertNull(json.getLong("lagMs"));
    assertNull(json.getJsonArray("partitions").getJsonObject(0).getLong("lagMs"));
    assertEquals(0, json.getJsonArray("partitions").getJsonObject(1).getLong("lagMs"));
  }

  @Test
  void listSaysHowToFindWhyAGroupIsNotReady() {
    GroupDetails waiting =
        group(GroupDetails.Type.STREAMS, "NotReady", member("m-1", Assignment.of(Set.of())));

    GroupReport.printList(List.of(waiting), new PrintWriter(out));

    assertTrue(
        out.toString().endsWith("'gofka groups GROUP' names missing topics.\n"), out::toString);
  }

  @Test
  void streamsGroupShowsTasks() {
    Assignment tasks =
        new Assignment(
            Set.of(FIRST),
            Set.of(new Task("0", 0), new Task("0", 1)),
            Set.of(new Task("1", 2)),
            Set.of());

    String text =
        printed(
            group(GroupDetails.Type.STREAMS, "NotReady", member("m-1", tasks)), Optional.empty());

    assertTrue(text.startsWith("billing: not ready, 1 member"), text);
    assertTrue(text.contains("ACTIVE   STANDBY") && text.endsWith("0_[0-1]  1_[2]\n"), text);
  }

  @Test
  void lagIsToldInRecordsAndInTime() {
    BILLING.print(new PrintWriter(out));
    assertEquals(
        """
        billing: stable, 1 member, 12,480 offsets behind, 3 min
        classic group, Stable, assignor a

        TOPIC   PARTITION  COMMITTED  BEHIND    AGE  MEMBER
        orders          0      4,711  12,480  3 min  m-1
        orders          1          7       0      -  -

        MEMBER  INSTANCE  CLIENT  HOST      PARTITIONS
        m-1     -         shop    10.0.0.1           1
        """,
        out.toString());
  }

  @Test
  void listHasTheLagOnDemand() {
    GroupReport.printListWithLag(List.of(BILLING), new PrintWriter(out));
    assertEquals(
        """
        GROUP    STATE   MEMBERS  BEHIND    AGE  TYPE
        billing  stable        1  12,480  3 min  classic
        """,
        out.toString());
  }
}
