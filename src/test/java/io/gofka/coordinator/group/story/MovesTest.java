package io.gofka.coordinator.group.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.Moves.Move;
import io.gofka.coordinator.group.story.Observed.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MovesTest {
  private static Who who(String id) {
    return new Who(id, "", "client", "/127.0.0.1");
  }

  private static Member member(Who who, List<Integer> partitions) {
    Observed.Assigned owned = () -> Map.of("orders", partitions);
    return new Member(who, 1, owned, owned, false);
  }

  private static Member member(String id, Integer... partitions) {
    return member(who(id), List.of(partitions));
  }

  @Test
  void movedNewAndRevokedPartitionsAreCountedApart() {
    Moves moves =
        Moves.between(
            List.of(member("a", 0, 1, 2, 3)), List.of(member("a", 0), member("b", 1, 2, 4)));

    assertEquals(
        new Moves(
            2,
            1,
            1,
            List.of(
                new Move(new Numbers("orders", "1-2", 2), who("a"), who("b")),
                new Move(new Numbers("orders", "3", 1), who("a"), Who.NOBODY),
                new Move(new Numbers("orders", "4", 1), Who.NOBODY, who("b")))),
        moves);
  }

  @Test
  void partitionThatASecondMemberSharesHasNotMoved() {
    Moves moves = Moves.between(List.of(member("a", 0)), List.of(member("a", 0), member("b", 0)));

    assertEquals("1 partition newly assigned", StoryText.totals(GroupType.SHARE, moves));
  }

  @Test
  void staticMemberWithANewIdHasMovedNothing() {
    assertEquals(
        Moves.NONE,
        Moves.between(
            List.of(member(new Who("old", "pod-0", "c", "h"), List.of(0))),
            List.of(member(new Who("new", "pod-0", "c", "h"), List.of(0)))));
  }

  @Test
  void storyOfALargeGroupIsSmallAndHasExactTotals() {
    List<Member> before = new ArrayList<>();
    List<Member> after = new ArrayList<>();
    for (int m = 0; m < 1_000; m++) {
      List<Integer> own = IntStream.iterate(m, p -> p + 1_000).limit(100).boxed().toList();
      before.add(member(who("m" + m), own));
      after.add(member(who("m" + (m + 1)), own));
    }

    Moves moves = Moves.between(before, after);

    assertEquals(100_000, moves.moved());
    assertEquals(Moves.MAX_LISTED, moves.listed().size());
    assertEquals(100_000 - 100 * Moves.MAX_LISTED, moves.unlisted());
    assertTrue(moves.listed().get(0).partitions().ranges().endsWith(",11000,..."));
  }
}
