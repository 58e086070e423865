package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import io.gofka.common.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Stories in words, for the log, the command line and the page. */
public final class StoryText {
  /** Causes and moves that one line of the log has room for. */
  private static final int MAX_IN_LINE = 3;

  private StoryText() {}

  /** What follows the group's name in the log. */
  static String line(Rebalance story) {
    List<String> parts = new ArrayList<>();
    parts.add(
        "rebalanced in "
            + duration(story.durationMs())
            + (" to " + epochWord(story.type()) + " " + story.epoch())
            + " because "
            + some(
                story.causes().stream().map(timed -> timed.cause().text()).toList(),
                story.numCauses()));
    parts.add("members " + story.membersBefore() + " -> " + story.membersAfter());
    story.slowest().ifPresent(slowest -> parts.add(waited(slowest)));
    story.moves().ifPresent(moves -> parts.add(totals(story.type(), moves) + examples(moves)));
    return String.join("; ", parts);
  }

  private static String examples(Moves moves) {
    List<String> shown = moves.listed().stream().limit(MAX_IN_LINE).map(StoryText::move).toList();
    boolean more = moves.listed().size() > shown.size();
    return shown.isEmpty() ? "" : ": " + String.join(", ", shown) + (more ? ", ..." : "");
  }

  private static String some(List<String> first, int all) {
    int shown = Math.min(first.size(), MAX_IN_LINE);
    return String.join(", ", first.subList(0, shown)) + Words.andMore(all - shown);
  }

  private static String epochWord(GroupType type) {
    return type == GroupType.CLASSIC ? "generation" : "epoch";
  }

  private static String waited(Rebalance.Waited slowest) {
    Who who = slowest.who();
    return "waited longest for "
        + who.name()
        + " at "
        + who.host()
        + " ("
        + duration(slowest.forMs())
        + ")";
  }

  /** Such as {@code 4 partitions moved, 2 newly assigned}. */
  public static String totals(GroupType type, Moves moves) {
    int[] counts = {moves.moved(), moves.assigned(), moves.revoked()};
    String[] verbs = {"moved", "newly assigned", "revoked"};
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        parts.add((parts.isEmpty() ? units(type, counts[i]) : counts[i]) + " " + verbs[i]);
      }
    }
    return parts.isEmpty() ? "nothing moved" : String.join(", ", parts);
  }

  public static String move(Moves.Move move) {
    return move.partitions().text()
        + (move.from().equals(Who.NOBODY) ? "" : " from " + move.from().name())
        + (move.to().equals(Who.NOBODY) ? "" : " to " + move.to().name());
  }

  /** Such as {@code no member owns 2 partitions (orders[4-5])}; empty if there is nothing. */
  public static String unowned(GroupType type, Unowned unowned) {
    List<String> parts = new ArrayList<>();
    if (unowned.count() > 0) {
      boolean more = unowned.partitions().stream().mapToInt(Numbers::count).sum() < unowned.count();
      parts.add(
          "no member owns "
              + units(type, unowned.count())
              + names(unowned.partitions().stream().map(Numbers::text).toList(), more));
    }
    int missing = unowned.numMissingTopics();
    if (missing > 0) {
      parts.add(
          missing
              + (unowned.failedCreation().isPresent() ? "" : " subscribed")
              + (missing == 1 ? " topic does" : " topics do")
              + " not exist"
              + names(unowned.missingTopics(), missing > unowned.missingTopics().size()));
    }
    unowned
        .failedCreation()
        .ifPresent(
            failure -> parts.add(failure.topic() + " can't be created: " + failure.reason()));
    int unmatched = unowned.numUnmatchedPatterns();
    if (unmatched > 0) {
      parts.add(
          unmatched
              + (unmatched == 1 ? " subscribed pattern matches" : " subscribed patterns match")
              + " no topic"
              + names(unowned.unmatchedPatterns(), unmatched > unowned.unmatchedPatterns().size()));
    }
    return String.join("; ", parts);
  }

  private static String names(List<String> names, boolean more) {
    return names.isEmpty() ? "" : " (" + String.join(", ", names) + (more ? ", ...)" : ")");
  }

  /** Such as {@code 2 partitions}. */
  public static String units(GroupType type, int count) {
    return count + (type == GroupType.STREAMS ? " task" : " partition") + (count == 1 ? "" : "s");
  }

  public static String duration(long ms) {
    return ms < 1_000 ? ms + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
  }
}
