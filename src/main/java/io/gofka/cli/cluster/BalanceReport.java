package io.gofka.cli.cluster;

import io.gofka.cli.balance.BalancePlan;
import io.gofka.cli.balance.BalancePlan.Move;
import io.gofka.cli.balance.BalancePlan.Share;
import io.gofka.cli.balance.ClusterLoad;
import io.gofka.cli.balance.ClusterLoad.Member;
import io.gofka.cli.balance.ClusterLoad.Participation;
import io.gofka.cli.balance.ClusterLoad.Placement;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.TopicPartition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints a plan for users and programs. */
final class BalanceReport {
  /** Further moves are only counted. */
  private static final int MAX_MOVES_SHOWN = 50;

  private final ClusterLoad load;
  private final Map<TopicPartition, Integer> leaders;
  private final BalancePlan plan;

  /**
   * @param leaders the current leader of each partition, preferred or not
   */
  BalanceReport(ClusterLoad load, Map<TopicPartition, Integer> leaders, BalancePlan plan) {
    this.load = load;
    this.leaders = leaders;
    this.plan = plan;
  }

  /** Why brokers that should be empty keep replicas, one sentence for each broker. */
  List<String> obstacles() {
    Map<TopicPartition, List<Integer>> targets = new HashMap<>();
    plan.moves().forEach(move -> targets.put(move.partition(), move.to()));
    List<String> obstacles = new ArrayList<>();
    for (Member broker : load.brokers()) {
      if (broker.participation() != Participation.DRAINED) {
        continue;
      }
      List<Placement> kept =
          load.partitions().stream()
              .filter(
                  each ->
                      targets.getOrDefault(each.partition(), each.replicas()).contains(broker.id()))
              .toList();
      if (!kept.isEmpty()) {
        obstacles.add(
            String.format(
                Locale.ROOT,
                "Broker %d keeps %d replicas: %s",
                broker.id(),
                kept.size(),
                why(kept)));
      }
    }
    return obstacles;
  }

  private static String why(List<Placement> kept) {
    return kept.stream()
        .filter(each -> !each.fixed())
        .mapToInt(each -> each.replicas().size())
        .max()
        .stream()
        .mapToObj(factor -> "too few brokers for replication factor " + factor)
        .findFirst()
        .orElse("their partitions are already being moved or have no leader");
  }

  private long leadsNow(Member broker) {
    return leaders.values().stream().filter(id -> id == broker.id()).count();
  }

  private void printWhoIsToLeadAgain(PrintWriter out) {
    long others =
        load.partitions().stream()
            .filter(each -> leaders.containsKey(each.partition()))
            .filter(each -> !each.replicas().get(0).equals(leaders.get(each.partition())))
            .count();
    if (others > 0) {
      out.println(
          others
              + " partitions are currently not led by their preferred leader. The leadership"
              + " returns automatically: see auto.leader.rebalance.enable and"
              + " leader.imbalance.check.interval.seconds.");
    }
  }

  void print(PrintWriter out) {
    TextTable table =
        new TextTable("BROKER", "RACK", "PART", "LEADS NOW", "PREFERRED", "REPLICAS", "BYTES");
    for (Member broker : load.brokers()) {
      Share before = plan.before().get(broker.id());
      Share after = plan.after().get(broker.id());
      table.add(
          broker.id(),
          broker.rack().orElse("-"),
          shown(broker),
          leadsNow(broker),
          change(before.leaders(), after.leaders()),
          change(before.replicas(), after.replicas()),
          change(Bytes.text(before.bytes()), Bytes.text(after.bytes())));
    }
    table.print(out);
    out.println();
    printWhoIsAway(out);
    printWhoIsToLeadAgain(out);
    if (plan.moves().isEmpty()) {
      out.println(obstacles().isEmpty() ? "Nothing to do." : "Nothing can be moved.");
      return;
    }
    TextTable moves = new TextTable("PARTITION", "FROM", "TO", "TO COPY");
    plan.moves().stream()
        .limit(MAX_MOVES_SHOWN)
        .forEach(
            move ->
                moves.add(
                    move.partition(), move.from(), move.to(), Bytes.text(move.copiedBytes())));
    moves.print(out);
    int more = plan.moves().size() - MAX_MOVES_SHOWN;
    if (more > 0) {
      out.println("and " + more + " more; --json shows all of them");
    }
    out.println();
    out.println(
        String.format(
            Locale.ROOT,
            "%d partitions change, %s to copy",
            plan.moves().size(),
            Bytes.text(plan.copiedBytes())));
  }

  private void printWhoIsAway(PrintWriter out) {
    List<String> away =
        load.brokers().stream()
            .filter(broker -> broker.participation() == Participation.FENCED)
            .map(broker -> String.valueOf(broker.id()))
            .toList();
    if (!away.isEmpty()) {
      out.println(
          "Fenced brokers keep their partitions and get no others. To replace one for good:"
              + " --drain "
              + String.join(",", away));
    }
  }

  /** The broker's state, with the words of the other commands. */
  private static String shown(Member broker) {
    return switch (broker.participation()) {
      case BALANCED -> "shares";
      case FENCED -> "fenced";
      case DRAINED -> "drained";
    };
  }

  /** The value of "part" in the JSON output, which programs rely on. */
  private static String jsonPart(Member broker) {
    return switch (broker.participation()) {
      case BALANCED -> "shares";
      case FENCED -> "keeps";
      case DRAINED -> "leaves";
    };
  }

  private static String change(Object before, Object after) {
    return before.equals(after) ? before.toString() : before + " -> " + after;
  }

  JsonObject json() {
    JsonArray shares = new JsonArray();
    for (Member broker : load.brokers()) {
      shares.add(
          new JsonObject()
              .put("id", broker.id())
              .put("rack", broker.rack().orElse(null))
              .put("part", jsonPart(broker))
              .put("leadsNow", leadsNow(broker))
              .put("before", json(plan.before().get(broker.id())))
              .put("after", json(plan.after().get(broker.id()))));
    }
    JsonArray moves = new JsonArray();
    for (Move move : plan.moves()) {
      moves.add(
          new JsonObject()
              .put("topic", move.partition().topic())
              .put("partition", move.partition().partition())
              .put("from", new JsonArray(move.from()))
              .put("to", new JsonArray(move.to()))
              .put("bytesToCopy", move.copiedBytes()));
    }
    return new JsonObject()
        .put("brokers", shares)
        .put("moves", moves)
        .put("bytesToCopy", plan.copiedBytes());
  }

  private static JsonObject json(Share share) {
    return new JsonObject()
        .put("leaders", share.leaders())
        .put("replicas", share.replicas())
        .put("bytes", share.bytes());
  }
}
