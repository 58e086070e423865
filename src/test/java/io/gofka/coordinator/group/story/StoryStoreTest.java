package io.gofka.coordinator.group.story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.GroupType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoryStoreTest {
  private final Deque<StoryStore.Kept> first = new ArrayDeque<>();
  private final Deque<StoryStore.Kept> second = new ArrayDeque<>();

  private static Rebalance story(int epoch) {
    var cause = new Rebalance.Timed(0, Cause.of(Cause.Kind.TOPICS_CHANGED, ""));
    Optional<Moves> moves = Optional.of(new Moves(2, 0, 0, List.of()));
    return new Rebalance(
        GroupType.CONSUMER, epoch, 0, 10, List.of(cause), 1, 1, 1, Optional.empty(), moves);
  }

  private static List<Integer> epochs(Deque<StoryStore.Kept> group) {
    return group.stream().map(kept -> kept.story().epoch()).toList();
  }

  @Test
  void groupInAStormKeepsItsLastStoriesAndLeavesThoseOfOthers() {
    StoryStore store = new StoryStore((StoryStore.MAX_PER_GROUP + 1L) * story(0).estimatedBytes());
    store.add(second, story(1));
    IntStream.rangeClosed(1, 100).forEach(epoch -> store.add(first, story(epoch)));

    assertEquals(IntStream.rangeClosed(81, 100).boxed().toList(), epochs(first));
    assertEquals(List.of(1), epochs(second));
    assertEquals(
        new StoryStore.Totals(Map.of(Cause.Kind.TOPICS_CHANGED, 101L), 1_010, 202),
        store.totals().get(GroupType.CONSUMER));
  }

  @Test
  void oldestStoryOfAnyGroupIsDroppedWhenAllTogetherAreTooLarge() {
    StoryStore store = new StoryStore(2L * story(0).estimatedBytes());
    store.add(first, story(1));
    store.add(second, story(1));
    store.add(second, story(2));

    assertEquals(List.of(), epochs(first));
    assertEquals(List.of(1, 2), epochs(second));
  }

  @Test
  void deletedGroupFreesItsRoom() {
    StoryStore store = new StoryStore(2L * story(0).estimatedBytes());
    store.add(first, story(1));
    store.add(second, story(1));
    store.dropAll(second);
    store.add(first, story(2));

    assertEquals(List.of(1, 2), epochs(first));
  }
}
