package io.gofka.coordinator.group.consumer;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.consumer.DrivenConsumer.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Cause.Kind;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Moves;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.story.Rebalance;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.story.Unowned;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stories of consumer groups; share and streams groups have the same base. */
public class ConsumerStoriesTest {
  private final CoordinatorDriver world =
      new CoordinatorDriver(Map.of("group.consumer.assignment.interval.ms", "0"));
  private final DrivenConsumer a = new DrivenConsumer(world, "a", "t");
  private final DrivenConsumer b = new DrivenConsumer(world, "b", "t");

  /** For tests outside this package. */
  public static void joinAndLeave(CoordinatorDriver world, String memberId, String topic) {
    new DrivenConsumer(world, memberId, topic).follow().leave(Current.LEAVING);
  }

  @BeforeEach
  void createTopic() {
    world.topic("t", 4);
  }

  private GroupStory story() {
    return world.core().tell(GROUP, world.now().nowMs()).story().orElseThrow();
  }

  private Rebalance last() {
    return story().finished().get(0);
  }

  private List<String> awaited() {
    return story().members().stream()
        .filter(Observed.Member::awaited)
        .map(one -> one.who().memberId())
        .toList();
  }

  @Test
  void slowestIsTheMemberThatKeptThePartitionsNotTheOneThatWaitedForThem() {
    a.follow();
    b.follow();
    a.listen();
    world.advance(3_000);
    assertEquals(List.of("a"), awaited());
    a.owned = a.assigned;
    a.follow();
    world.advance(500);
    b.follow();

    assertEquals(Optional.empty(), story().underWay());
    assertEquals(new Cause(Kind.JOINED, "b", "client", "/127.0.0.1", ""), last().cause());
    assertEquals(3_500, last().durationMs());
    assertEquals("a", last().slowest().orElseThrow().who().memberId());
    assertEquals(3_000, last().slowest().orElseThrow().forMs());
    Moves.Move move = last().moves().orElseThrow().listed().get(0);
    assertEquals(
        List.of("a", "b", 2),
        List.of(move.from().memberId(), move.to().memberId(), move.partitions().count()));
    assertEquals(
        1, world.reports().stream().filter(line -> line.contains("rebalanced in 3.5 s")).count());
  }

  @Test
  void newPartitionsAreTheCauseAndTheResult() {
    a.follow();
    world.topic("t", 6);
    a.follow();

    assertEquals(Kind.TOPICS_CHANGED, last().cause().kind());
    assertEquals(
        new Numbers("t", "4-5", 2), last().moves().orElseThrow().listed().get(0).partitions());
  }

  @Test
  void partitionsOfADeletedTopicKeepTheirNameAndTheTopicIsMissing() {
    a.follow();
    world.deleteTopic("t");
    settle(a);
    world.advance(Stories.SETTLED_GRACE_MS);

    assertEquals(
        new Numbers("t", "0-3", 4), last().moves().orElseThrow().listed().get(0).partitions());
    assertEquals(List.of("t"), story().unowned().missingTopics());
  }

  @Test
  void patternThatMatchesNoTopicIsToldUntilOneMatches() {
    a.regex = Optional.of("orders-*x");
    settle(a);
    world.advance(Stories.SETTLED_GRACE_MS);

    assertEquals(
        "1 subscribed pattern matches no topic (orders-*x)",
        StoryText.unowned(GroupType.CONSUMER, story().unowned()));
    assertEquals(
        "1 subscribed pattern matches no topic",
        StoryText.unowned(GroupType.CONSUMER, story().unowned().withoutNames()));
    assertFalse(story().unowned().isEmpty());

    world.topic("orders-x", 1);
    settle(a);
    assertEquals(Unowned.NONE, story().unowned());
  }

  @Test
  void patternIsToldOnlyWhenItsSearchHasEnded() {
    IntStream.range(0, 8).forEach(i -> world.topic("x".repeat(240) + i, 1));
    a.regex = Optional.of("(?:y?){400}x+z");
    a.follow();
    world.advance(Stories.SETTLED_GRACE_MS);
    assertEquals(Unowned.NONE, story().unowned());

    settle(a);
    world.advance(Stories.SETTLED_GRACE_MS);
    assertEquals(List.of("(?:y?){400}x+z"), story().unowned().unmatchedPatterns());
  }

  @Test
  void newCoordinatorTellsAPatternOnlyAfterItsOwnSearch() {
    a.regex = Optional.of("orders-*x");
    settle(a);
    world.failOver();
    world.advance(Stories.SETTLED_GRACE_MS);
    assertEquals(Unowned.NONE, story().unowned());

    a.follow();
    world.advance(Stories.SETTLED_GRACE_MS);
    assertEquals(List.of("orders-*x"), story().unowned().unmatchedPatterns());
  }

  @Test
  void lastMemberWhoseSessionExpiresEndsTheStory() {
    a.follow();
    world.advance(45_000);

    assertEquals(Kind.SESSION_EXPIRED, last().cause().kind());
    assertEquals(List.of(1, 0), List.of(last().membersBefore(), last().membersAfter()));
    assertEquals(Unowned.NONE, story().unowned());
  }

  @Test
  void newCoordinatorTellsTheRestOfARebalance() {
    a.follow();
    b.follow();
    world.failOver();
    settle(a, b);

    assertEquals(Kind.COORDINATOR_CHANGED, last().cause().kind());
    assertEquals(2, last().moves().orElseThrow().moved());
  }
}
