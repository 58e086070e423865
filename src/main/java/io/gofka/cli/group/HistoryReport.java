package io.gofka.cli.group;

import io.gofka.common.Counts;
import io.gofka.coordinator.group.story.StoryText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Prints the rebalances of a group, the oldest first, so that the latest stays on the screen.
 *
 * @param history as the coordinator sends it
 */
record HistoryReport(JsonObject history, ZoneId zone) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  /** The same with only the latest finished rebalances. */
  HistoryReport last(int count) {
    JsonArray latest = new JsonArray();
    objects(history, "rebalances").stream().limit(count).forEach(latest::add);
    return new HistoryReport(history.copy().put("rebalances", latest), zone);
  }

  /** A sentence about what the group subscribes to and doesn't read; empty if there is nothing. */
  static Optional<String> unowned(JsonObject history) {
    return Optional.of(history.getJsonObject("unowned").getString("text"))
        .filter(text -> !text.isEmpty())
        .map(text -> "Warning: " + text + ".");
  }

  void print(PrintWriter out) {
    out.println(
        "%s: %s group, %s, %s"
            .formatted(
                history.getString("group"),
                history.getString("type"),
                history.getString("state"),
                epoch(history)));
    unowned(history).ifPresent(out::println);
    List<JsonObject> finished = objects(history, "rebalances");
    for (int i = finished.size() - 1; i >= 0; i--) {
      JsonObject one = finished.get(i);
      print(one, epoch(one) + " after " + duration(one.getLong("durationMs")), out);
    }
    JsonObject open = history.getJsonObject("underWay");
    if (open != null) {
      print(open, "under way for " + duration(open.getLong("durationMs")), out);
      List<JsonObject> awaited = objects(open, "awaited");
      awaited.forEach(member -> line("waiting", member(member), out));
      more("waiting", open.getInteger("numAwaited") - awaited.size(), out);
    } else if (finished.isEmpty()) {
      out.println(
          "Its coordinator remembers no rebalance. Earlier rebalances are in the brokers' logs.");
    }
    if (history.getBoolean("topicsHidden")) {
      out.println();
      out.println("Partitions and reasons are left out: the user may not describe all its topics.");
    }
  }

  private void print(JsonObject one, String outcome, PrintWriter out) {
    out.println();
    out.println(
        "%s  %s, members %s -> %s"
            .formatted(
                TIME.format(Instant.ofEpochMilli(one.getLong("began")).atZone(zone)),
                outcome,
                one.getInteger("membersBefore"),
                one.getInteger("membersAfter")));
    List<JsonObject> causes = objects(one, "causes");
    for (JsonObject cause : causes) {
      long afterMs = cause.getLong("afterMs");
      line(
          "cause",
          cause.getString("text") + (afterMs == 0 ? "" : ", after " + duration(afterMs)),
          out);
    }
    more("cause", one.getInteger("numCauses") - causes.size(), out);
    JsonObject slowest = one.getJsonObject("slowest");
    if (slowest != null) {
      line("slowest", member(slowest) + ", " + duration(slowest.getLong("waitedMs")), out);
    }
    JsonObject moves = one.getJsonObject("moves");
    if (moves != null) {
      line("result", moves.getString("text"), out);
      List<JsonObject> listed = objects(moves, "listed");
      listed.forEach(move -> line("", move.getString("text"), out));
      more("", listed.isEmpty() ? 0 : moves.getInteger("unlisted"), out);
    }
  }

  private static void line(String label, String text, PrintWriter out) {
    out.println("  %-8s %s".formatted(label, text));
  }

  private static void more(String label, int count, PrintWriter out) {
    if (count > 0) {
      line(label, "and " + Counts.text(count) + " more", out);
    }
  }

  private static String epoch(JsonObject of) {
    return (of.getString("type").equals("classic") ? "generation " : "epoch ")
        + of.getInteger("epoch");
  }

  private static String member(JsonObject member) {
    return member.getString("name") + " at " + member.getString("host");
  }

  private static String duration(long ms) {
    return StoryText.duration(ms);
  }

  private static List<JsonObject> objects(JsonObject of, String field) {
    JsonArray array = of.getJsonArray(field);
    return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
  }
}
