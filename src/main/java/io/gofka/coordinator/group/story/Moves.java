package io.gofka.coordinator.group.story;

import io.gofka.coordinator.group.story.Observed.Assigned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What a rebalance has changed. The totals count partitions, or tasks of a streams group.
 *
 * @param moved from one member to another
 * @param assigned to a member, without another one losing them
 * @param revoked from a member, without another one getting them
 * @param listed the first {@link #MAX_LISTED} changes, in the order of topics and partitions
 */
public record Moves(int moved, int assigned, int revoked, List<Move> listed) {
  public static final Moves NONE = new Moves(0, 0, 0, List.of());

  static final int MAX_LISTED = 16;

  /** One of the two may be {@link Who#NOBODY}. */
  public record Move(Numbers partitions, Who from, Who to) {}

  public Moves {
    listed = List.copyOf(listed);
  }

  public int total() {
    return moved + assigned + revoked;
  }

  /** Partitions that have changed and are in no listed move. */
  public int unlisted() {
    return total() - listed.stream().mapToInt(move -> move.partitions().count()).sum();
  }

  /** The same totals, for somebody who may not know the topics. */
  public Moves withoutNames() {
    return new Moves(moved, assigned, revoked, List.of());
  }

  /** Reads only the assignments of members whose assignment has changed. */
  static Moves between(List<Observed.Member> before, List<Observed.Member> after) {
    Map<String, Observed.Member> former = new LinkedHashMap<>();
    before.forEach(member -> former.put(member.who().identity(), member));
    Changes changes = new Changes();
    for (Observed.Member member : after) {
      Observed.Member was = former.remove(member.who().identity());
      changes.add(member.who(), was == null ? Assigned.NOTHING : was.owned(), member.owned());
    }
    former.values().forEach(gone -> changes.add(gone.who(), gone.owned(), Assigned.NOTHING));
    return changes.moves();
  }

  /** Who lost and who got each partition. In a share group, these can be several members. */
  private static final class Changes {
    private record Change(List<Who> from, List<Who> to) {}

    private record Route(String topic, Who from, Who to) {}

    private final SortedMap<String, SortedMap<Integer, Change>> topics = new TreeMap<>();
    private final Map<Route, List<Integer>> routes = new LinkedHashMap<>();
    private int moved;
    private int assigned;
    private int revoked;

    void add(Who who, Assigned before, Assigned after) {
      if (!before.equals(after)) {
        Map<String, ? extends Collection<Integer>> had = before.numbers();
        Map<String, ? extends Collection<Integer>> has = after.numbers();
        eachOnlyIn(had, has, change -> change.from().add(who));
        eachOnlyIn(has, had, change -> change.to().add(who));
      }
    }

    private void eachOnlyIn(
        Map<String, ? extends Collection<Integer>> these,
        Map<String, ? extends Collection<Integer>> others,
        Consumer<Change> action) {
      these.forEach(
          (topic, numbers) -> {
            Set<Integer> only = new HashSet<>(numbers);
            if (others.containsKey(topic)) {
              others.get(topic).forEach(only::remove);
            }
            only.forEach(number -> action.accept(change(topic, number)));
          });
    }

    private Change change(String topic, int number) {
      return topics
          .computeIfAbsent(topic, first -> new TreeMap<>())
          .computeIfAbsent(number, first -> new Change(new ArrayList<>(1), new ArrayList<>(1)));
    }

    Moves moves() {
      topics.forEach(
          (topic, changes) -> changes.forEach((number, change) -> count(topic, number, change)));
      List<Move> listed = new ArrayList<>();
      routes.forEach(
          (route, numbers) ->
              listed.add(new Move(Numbers.of(route.topic(), numbers), route.from(), route.to())));
      return new Moves(moved, assigned, revoked, listed);
    }

    private void count(String topic, int number, Change change) {
      int lost = change.from().size();
      int got = change.to().size();
      moved += Math.min(lost, got);
      assigned += Math.max(0, got - lost);
      revoked += Math.max(0, lost - got);
      for (int i = 0; i < Math.max(lost, got); i++) {
        Route route =
            new Route(
                topic,
                i < lost ? change.from().get(i) : Who.NOBODY,
                i < got ? change.to().get(i) : Who.NOBODY);
        if (routes.size() < MAX_LISTED || routes.containsKey(route)) {
          routes.computeIfAbsent(route, first -> new ArrayList<>()).add(number);
        }
      }
    }
  }
}
