package io.gofka.coordinator.group.consumer;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopicPatternsTest {
  private final CoordinatorDriver world =
      new CoordinatorDriver(Map.of("group.consumer.assignment.interval.ms", "0"));
  private final DrivenConsumer member = new DrivenConsumer(world, "a");

  private Set<String> topics() {
    return member.follow().owned.stream()
        .map(partition -> world.image().topic(partition.topicId()).orElseThrow().name())
        .collect(Collectors.toSet());
  }

  @BeforeEach
  void subscribe() {
    member.regex = Optional.of("orders-.*");
    List.of("orders-eu", "orders-us", "old-orders-eu").forEach(topic -> world.topic(topic, 1));
  }

  @Test
  void wholeNamesAreMatchedWithTheFirstHeartbeat() {
    assertEquals(Set.of("orders-eu", "orders-us"), topics());
  }

  @Test
  void newTopicIsTheOnlyOneThatIsMatchedAgain() {
    topics();
    List<String> asked = new ArrayList<>();
    member.mayDescribe = asked::add;
    world.topic("orders-asia", 1);
    world.deleteTopic("orders-us");
    topics(); // It gives up the deleted topic first.
    assertEquals(Set.of("orders-asia", "orders-eu"), topics());
    assertEquals(List.of("orders-asia"), asked);
  }

  @Test
  void noTopicIsMissedWhenMoreAreCreatedThanAreRemembered() {
    topics();
    IntStream.rangeClosed(0, NewTopics.MAX_NAMES).forEach(i -> world.topic("orders-" + i, 1));
    assertEquals(NewTopics.MAX_NAMES + 3, topics().size());
  }

  @Test
  void topicsThatTheClientMayNotDescribeAreLeftOutUntilAnAclChanges() {
    member.mayDescribe = "orders-eu"::equals;
    assertEquals(Set.of("orders-eu"), topics());
    member.mayDescribe = "orders-us"::equals;
    world.tell(
        new ImageChange(
            world.image(),
            List.of(),
            List.of(),
            Set.of(),
            Set.of(),
            Set.of(new UUID(1, 1)),
            Set.of(),
            Set.of(),
            Set.of()));
    topics();
    assertEquals(Set.of("orders-us"), topics());
  }

  @Test
  void topicsAreMatchedAgainWhenAUserGroupChanges() {
    member.mayDescribe = "orders-eu"::equals;
    assertEquals(Set.of("orders-eu"), topics());
    member.mayDescribe = "orders-us"::equals;
    var joined = new UserGroupRecord().group("us").user("ann");
    world.tell(ImageUpdate.apply(world.image(), world.image().metadataOffset(), List.of(joined)));
    topics();
    assertEquals(Set.of("orders-us"), topics());
  }

  @Test
  void nextCoordinatorKeepsTheMatchesAndFindsWhatWasCreatedMeanwhile() {
    topics();
    int epoch = member.epoch;
    world.failOver();
    assertEquals(epoch, member.follow().epoch);
    world.topic("orders-asia", 1);
    world.failOver();
    assertEquals(3, topics().size());
  }

  @Test
  void expensivePatternTakesSeveralHeartbeats() {
    IntStream.range(0, 8).forEach(i -> world.topic("x".repeat(240) + i, 1));
    member.regex = Optional.of("(?:y?){400}x+\\d");
    assertEquals(Set.of(), topics());
    topics();
    topics();
    assertEquals(8, topics().size());
  }

  @Test
  void oldOffsetsDoNotExpireWhileTheMatchesAreUnknown() {
    List<String> names = IntStream.range(0, 8).mapToObj(i -> "x".repeat(240) + i).toList();
    names.forEach(name -> world.topic(name, 1));
    world.commit(names.get(0), 5, -1, "");
    world.advance(CoordinatorDriver.SETTINGS.offsetsRetentionCheckIntervalMs() - 1);
    member.regex = Optional.of("(?:y?){400}x+\\d");
    assertEquals(Set.of(), topics());
    world.wallClockJumps(2 * CoordinatorDriver.SETTINGS.offsetsRetentionMs());
    world.advance(1);
    assertEquals(5, world.committed(names.get(0)));
  }

  @Test
  void matchesAreDeletedWithTheLastSubscription() {
    topics();
    member.regex = Optional.of("");
    assertEquals(Set.of(), topics());
    assertTrue(world.log().contains(new RegexRecord(GROUP, "orders-.*", Optional.empty())));
  }
}
