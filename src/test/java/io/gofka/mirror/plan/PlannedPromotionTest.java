package io.gofka.mirror.plan;

import static io.gofka.mirror.plan.TwoClusters.group;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.PlannedPromotion.Difference;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.mirror.plan.PlannedPromotion.Ready;
import io.gofka.mirror.plan.PlannedPromotion.Refused;
import io.gofka.mirror.plan.PlannedPromotion.Verdict;
import io.gofka.mirror.plan.PlannedPromotion.Waiting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlannedPromotionTest {
  private static final long READING_MS = 100;
  private static final String WRITES =
      "Topic orders has not been seen without writes at the source for 10 s.";

  private final TwoClusters both = new TwoClusters();
  private final PlannedPromotion promotion =
      new PlannedPromotion(name -> name.startsWith("orders"));
  private final Map<TopicPartition, End> ends = new HashMap<>();
  private long nowMs;

  @BeforeEach
  void copyOrders() {
    both.mirrored("orders", 1, "cleanup.policy=compact");
    both.copied("orders", 0, 1_000);
    sourceEnds(1_000, 1_000);
    assertEquals(waiting(WRITES), after(0));
  }

  private void sourceEnds(long highWatermark, long lastStableOffset) {
    ends.put(new TopicPartition("orders", 0), new End(highWatermark, lastStableOffset));
  }

  private Verdict after(long ms) {
    return after(ms, Listing.of(ends), both.source());
  }

  private Verdict after(
      long ms, Listing<Map<TopicPartition, End>> offsets, Listing<SourceView> source) {
    nowMs += ms + READING_MS;
    return promotion.onViews(
        both.mirror(),
        new Ends(offsets, nowMs - READING_MS, nowMs),
        source,
        both.local(),
        both.timestampMs);
  }

  private static Verdict waiting(String... reasons) {
    return new Waiting(List.of(reasons));
  }

  private Verdict ready() {
    return ready(0);
  }

  private Verdict ready(int groups, Difference... differences) {
    return new Ready(List.of(both.id("orders")), groups, List.of(differences));
  }

  @Test
  void shareGroupMustHaveNoMembersAtTheSourceAndItsStartOffsetsHere() {
    both.sourceShareGroups.put("workers", TwoClusters.group(1, "orders", 500, ""));
    assertEquals(
        waiting(
            "Group workers has members at the source.",
            "The start offsets of share group workers in orders are not here yet."),
        after(PlannedPromotion.QUIET_MS));
    both.sourceShareGroups.put("workers", TwoClusters.group(0, "orders", 500, ""));
    both.localShareGroups.putAll(both.sourceShareGroups);
    assertEquals(ready(1), after(0));
  }

  @Test
  void shareGroupIsRefusedWhileShareGroupsAreSwitchedOffHere() {
    both.setShareVersion(0);
    both.sourceShareGroups.put("workers", TwoClusters.group(0, "orders", 500, ""));
    assertEquals(
        new Refused(
            List.of(
                "Group workers is a share group, and share groups are switched off here. Run `kafka-features.sh upgrade --feature share.version=1`, or leave the group out with --groups.")),
        after(PlannedPromotion.QUIET_MS));

    both.sourceShareGroups.put("workers", TwoClusters.group(0, "clicks", 500, ""));
    assertEquals(ready(), after(0));
  }

  @Test
  void sourceMustBeQuietForTenSecondsBetweenTwoReadings() {
    assertEquals(waiting(WRITES), after(9_999));
    assertEquals(ready(), after(0));
    sourceEnds(1_001, 1_001);
    both.copied("orders", 0, 1_001);
    assertEquals(waiting(WRITES), after(60_000));
    assertEquals(ready(), after(10_000));
  }

  @Test
  void equalEndsCountOnlyWhileTheLeaderFetches() {
    both.timestampMs += 10_001;
    assertEquals(
        waiting("The leader of orders-0 here has not fetched from the source for 10 s."),
        after(10_000));
    both.copied("orders", 0, 1_000);
    assertEquals(ready(), after(0));
  }

  @Test
  void writeBetweenTheReadingsOfBothOffsetsIsNoticed() {
    sourceEnds(1_000, 1_001);
    assertEquals(waiting(WRITES), after(10_000));
  }

  @Test
  void recordsThatArriveAfterTheReadingOfTheSourceAreNoDifference() {
    both.copied("orders", 0, 1_001);
    assertEquals(waiting(WRITES), after(0));
    assertEquals(
        waiting("orders-0 ends at offset 1,001 here, and at 1,000 at the source."), after(10_000));
  }

  @Test
  void everythingThatIsMissingIsNamed() {
    sourceEnds(1_000, 990);
    both.copied("orders", 0, 995);
    both.sourceGroups.put("billing", group(2, "orders", 900, ""));
    both.sourceGroups.put("fresh", new GroupView(1, Set.of("orders"), Map.of()));
    both.atSource("orders", 2, "cleanup.policy=compact", "retention.ms=5");
    both.atSource("orders-eu", 1);
    assertEquals(
        waiting(
            "A transaction is open in orders-0 at the source, from offset 990.",
            "Group billing has members at the source.",
            "Group fresh has members at the source.",
            "orders-0 ends at offset 995 here, and at 1,000 at the source.",
            "Topic orders has more partitions at the source.",
            "Topic orders has other settings at the source.",
            "Topic orders-eu is not here yet.",
            "The offsets of group billing are not here yet."),
        after(10_000));
  }

  @Test
  void offsetsMustBeSeenHere() {
    both.sourceGroups.put("billing", group(0, "orders", 1_000, ""));
    assertInstanceOf(Waiting.class, after(10_000));
    both.carryOut(both.plan());
    assertEquals(ready(1), after(0));
  }

  @Test
  void offsetsThatStayDifferentAreNamedAndNotCounted() {
    both.sourceGroups.put("beyond", group(0, "orders", 5_000, ""));
    both.sourceGroups.put("tried", group(0, "orders", 10, ""));
    both.localGroups.put("tried", group(0, "orders", 90, ""));
    both.sourceGroups.put("split", group(0, "orders", 20, ""));
    both.localGroups.put("split", group(1, "promoted", 5, ""));
    both.localGroups.put("deleted", group(0, "orders", 30, ""));
    both.carryOut(both.plan());

    var at = new TopicPartition("orders", 0);
    assertEquals(
        ready(
            1,
            new Difference("deleted", at, 30, -1),
            new Difference("split", at, -1, 20),
            new Difference("tried", at, 90, 10)),
        after(10_000));
    both.sourceGroups.put("split", new GroupView(0, Set.of(), Map.of(), "DENIED"));
    assertInstanceOf(Waiting.class, after(0));
  }

  @Test
  void otherApplicationsDontHoldItUp() {
    both.mirrored("clicks", 1);
    both.mirrored("broken", 1);
    both.become("broken", State.STOPPED);
    both.copied("clicks", 0, 5);
    both.sourceGroups.put("web", group(3, "clicks", 5, ""));
    both.createHere("taken", 1);
    both.atSource("taken", 1);
    both.atSource("new", 1);
    assertEquals(ready(), after(10_000));
  }

  @Test
  void whatCantBeReadIsNotTakenForQuiet() {
    assertEquals(
        waiting("The source kafka:9092 can't be read: away"),
        after(10_000, Listing.of(ends), Listing.failed("away")));
    assertEquals(
        waiting("The source's offsets can't be read: away"),
        after(0, Listing.failed("away"), both.source()));
    assertEquals(
        waiting("The leader of orders-0 at the source has not answered."),
        after(0, Listing.of(Map.of()), both.source()));
    var noGroups = new SourceView("source", both.topics, Listing.failed("denied"), both.acls);
    assertEquals(
        waiting("The source's groups can't be read: denied"),
        after(0, Listing.of(ends), Listing.of(noGroups)));
    var some = new Listing<Map<String, GroupView>>(Optional.of(Map.of()), "away");
    assertEquals(
        waiting("Some of the source's groups can't be read: away"),
        after(
            0,
            Listing.of(ends),
            Listing.of(new SourceView("source", both.topics, some, both.acls))));
    both.progress.clear();
    assertEquals(waiting("The leader of orders-0 here has not answered."), after(0));
  }

  @Test
  void unsureStoppedAndUncopiedTopicsAreRefusedAlsoBeforeThatIsStored() {
    var unsure =
        new Refused(
            List.of("Topic orders may have missed deletions. Run gofka mirror verify first."));
    both.timestampMs += 25 * 3_600_000;
    assertEquals(unsure, after(10_000));
    both.carryOut(both.plan());
    assertEquals(unsure, after(0));
    both.change("orders", it -> it.unsure(false).completeAtMs(both.timestampMs));
    both.topics.clear();
    var stopped =
        new Refused(
            List.of(
                "Topic orders is stopped (It was deleted at the source). Promote it with --force, or delete it here."));
    assertEquals(stopped, after(0));
    both.carryOut(both.plan());
    assertEquals(stopped, after(0));
    both.deleteHere("orders");
    both.createHere("orders", 1);
    both.atSource("orders", 1);
    assertInstanceOf(Refused.class, after(0));
  }

  @Test
  void manyReasonsOfOneKindAreCounted() {
    for (int i = 0; i < 1_200; i++) {
      both.atSource("orders" + i, 1);
    }
    List<String> reasons = ((Waiting) after(10_000)).reasons();
    assertEquals(List.of("There are 1,195 more of this kind."), reasons.subList(5, reasons.size()));
  }
}
