package io.gofka.dashboard.report;

import io.gofka.coordinator.group.story.Numbers;
import io.gofka.dashboard.cluster.Section;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A group, as its coordinator reports it. The components from {@code who} to {@code news} are there
 * only for the groups that are named in the interest {@code {names: {group: true}}}.
 *
 * @param type in Kafka's words, such as {@code classic}
 * @param state in Kafka's words, such as {@code Stable}
 * @param protocol what the members are, such as {@code consumer}
 * @param positions by topic and partition
 * @param emptySince when its last member left
 * @param who the members, by member id
 * @param named the topics that the history names
 * @param history as {@link io.gofka.broker.api.group.HistoryJson} writes it; views pass it on
 * @param polledAt when a client has read the group; empty in a node's report. A client learns no
 *     times of commits, so the positions and {@code emptySince} then have the times at which it
 *     noticed them
 */
public record ReportedGroup(
    String type,
    String state,
    String protocol,
    int members,
    Map<String, Map<Integer, Position>> positions,
    Optional<Unowned> unowned,
    Optional<Long> emptySince,
    Optional<Map<String, Member>> who,
    Optional<List<String>> named,
    Optional<JsonObject> history,
    Optional<List<News>> news,
    Optional<Long> polledAt) {
  /** The groups that the broker coordinates, by group id. */
  public static final Section<Map<String, ReportedGroup>> SECTION = new Section<>("groups") {};

  /** Stands for a group that no broker has reported. */
  public static final ReportedGroup UNKNOWN =
      new ReportedGroup("", "", "", 0, Map.of(), Optional.empty(), Optional.empty());

  /**
   * @param offset of the next record that the group reads; of a share group, the start offset
   * @param at when it was committed
   * @param lag of a share group: the records after the start offset that are not done; of a polled
   *     group: its lag when it was read
   */
  public record Position(long offset, long at, Optional<Long> lag) {}

  /** What the group subscribes to and does not read. */
  public record Unowned(int count, String text) {}

  /**
   * @param instance its group instance id; empty without one
   * @param partitions those that it owns, by topic
   * @param has what it owns, in one line
   * @param epoch empty in a classic group
   * @param target what it is to own, if that is something else
   */
  public record Member(
      String client,
      String host,
      String instance,
      Map<String, List<Integer>> partitions,
      String has,
      Optional<Integer> epoch,
      Optional<String> target) {
    /** Topics or subtopologies that one member's line names. */
    private static final int MAX_IN_LINE = 4;

    /** The text for {@code has} and {@code target}, from partitions by topic. */
    public static String line(Map<String, ? extends Collection<Integer>> assigned) {
      Map<String, Collection<Integer>> numbers = new TreeMap<>(assigned);
      numbers.values().removeIf(Collection::isEmpty);
      return numbers.entrySet().stream()
              .limit(MAX_IN_LINE)
              .map(topic -> Numbers.of(topic.getKey(), topic.getValue()).text())
              .collect(Collectors.joining(", "))
          + (numbers.size() > MAX_IN_LINE ? ", ..." : "");
    }
  }

  /** Something that has happened to the group. */
  public record News(long at, String text) {}

  /** Without details. */
  public ReportedGroup(
      String type,
      String state,
      String protocol,
      int members,
      Map<String, Map<Integer, Position>> positions,
      Optional<Unowned> unowned,
      Optional<Long> emptySince) {
    this(
        type,
        state,
        protocol,
        members,
        positions,
        unowned,
        emptySince,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public ReportedGroup withPositions(Map<String, Map<Integer, Position>> others) {
    return new ReportedGroup(
        type,
        state,
        protocol,
        members,
        others,
        unowned,
        emptySince,
        who,
        named,
        history,
        news,
        polledAt);
  }

  public ReportedGroup withoutDetails() {
    return new ReportedGroup(type, state, protocol, members, positions, unowned, emptySince);
  }

  public ReportedGroup withDetails(
      Map<String, Member> who, List<String> named, JsonObject history, List<News> news) {
    return new ReportedGroup(
        type,
        state,
        protocol,
        members,
        positions,
        unowned,
        emptySince,
        Optional.of(who),
        Optional.of(named),
        Optional.of(history),
        Optional.of(news),
        polledAt);
  }
}
