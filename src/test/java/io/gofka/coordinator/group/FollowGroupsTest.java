package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FollowGroups;
import io.gofka.coordinator.group.message.FollowGroups.Followed;
import io.gofka.coordinator.group.message.FollowGroups.News;
import io.gofka.coordinator.group.message.FollowGroups.Part;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FollowGroupsTest {
  private static final FollowGroups FIRST = new FollowGroups(true, 100);
  private static final FollowGroups NEXT = new FollowGroups(false, 100);

  private final CoordinatorDriver world = new CoordinatorDriver();

  private Part follow(FollowGroups request) {
    return world.core().follow(request);
  }

  private void commit(String groupId, long offset) {
    CommitOffsets commit = CoordinatorDriver.commitOf("orders", offset, -1, "");
    world.commit(
        new CommitOffsets(
            groupId,
            commit.generationId(),
            commit.memberId(),
            commit.groupInstanceId(),
            commit.retentionMs(),
            commit.offsets()));
  }

  @Test
  void theFirstRequestGetsAllGroupsAndLaterOnesGetWhatHasChanged() {
    commit("billing", 7);
    commit("mailer", 3);
    assertEquals(List.of("billing", "mailer"), ids(follow(FIRST)));
    assertEquals(List.of(), ids(follow(NEXT)));

    commit("mailer", 4);
    List<Followed> changed = follow(NEXT).changed();
    assertEquals(1, changed.size());
    assertEquals("mailer", changed.get(0).groupId());
    assertEquals(4, changed.get(0).offsets().get(new TopicPartition("orders", 0)).offset());
  }

  private static List<String> ids(Part part) {
    return part.changed().stream().map(Followed::groupId).toList();
  }

  @Test
  void noRequestGetsMoreThanItAsksFor() {
    for (int i = 0; i < 5; i++) {
      commit("group-" + i, 1);
    }
    assertEquals(List.of("group-0", "group-1"), ids(follow(new FollowGroups(true, 2))));
    assertEquals(List.of("group-2", "group-3"), ids(follow(new FollowGroups(false, 2))));
    assertEquals(List.of("group-4"), ids(follow(new FollowGroups(false, 2))));
  }

  @Test
  void deletedGroupsAreGone() {
    commit(GROUP, 1);
    follow(FIRST);
    world.deleteGroup();
    assertEquals(List.of(GROUP), follow(NEXT).gone());
  }

  @Test
  void aRebalanceIsToldInItsOrder() {
    follow(FIRST);
    String memberId = world.joined(world.join(Joins.newcomer().toJoin())).memberId();
    world.sync(Joins.sync(1, memberId, Map.of(memberId, "everything")));
    Followed group = follow(NEXT).changed().get(0);
    assertEquals("Stable", group.state());
    assertEquals(1, group.members());
    List<String> news = group.news().stream().map(News::text).toList();
    assertTrue(news.get(0).startsWith("rebalance because member " + memberId), news.toString());
    assertEquals(
        List.of("joined by 1 members", "assignment by " + memberId), news.subList(1, news.size()));
  }

  @Test
  void membersAreOnlyBehindInTopicsToWhichTheySubscribe() {
    world.commit("orders", 7, -1, "");
    world.commit("payments", 3, -1, "");
    assertEquals(2, follow(FIRST).changed().get(0).offsets().size());
    String memberId =
        world.joined(world.join(Joins.newcomer().subscribing("orders").toJoin())).memberId();
    world.sync(Joins.sync(1, memberId, Map.of(memberId, "everything")));
    assertEquals(
        Set.of(new TopicPartition("orders", 0)), follow(NEXT).changed().get(0).offsets().keySet());
  }

  @Test
  void theNextCoordinatorTellsAllOfItsGroupsAnew() {
    commit("billing", 7);
    Part before = follow(FIRST);
    assertSame(before.coordinator(), follow(NEXT).coordinator());
    world.failOver();
    Part after = follow(NEXT);
    assertNotSame(before.coordinator(), after.coordinator());
    assertEquals(List.of("billing"), ids(after));
  }

  @Test
  void nothingIsRememberedForNobody() {
    follow(FIRST);
    follow(FollowGroups.END);
    commit("billing", 7);
    assertEquals(List.of(), ids(follow(new FollowGroups(false, 0))));
  }
}
