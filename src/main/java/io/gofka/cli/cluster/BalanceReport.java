package io.gofka.cli.cluster;

import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.TopicPartition;
import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalancePlan.Share;
import io.gofka.tools.balance.ClusterLoad;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.Goal;
import io.gofka.tools.balance.Proposal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints a plan for users and programs. */
final class BalanceReport {
  /** Further moves are only counted. */
  private static final int MAX_MOVES_SHOWN = 50;

  private final Goal goal;
  private final Proposal proposal;
  private final ClusterLoad load;
  private final Map<TopicPartition, Integer> leaders;
  private final BalancePlan plan;

  BalanceReport(Goal goal, Proposal proposal) {
    this.goal = goal;
    this.proposal = proposal;
    this.load = proposal.load();
    this.leaders = proposal.leaders();
    this.plan = proposal.plan();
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
              + " returns automatically with auto.leader.rebalance.enable, or at once with"
              + " 'gofka cluster elect-leaders'.");
    }
  }

  void print(PrintWriter out) {
    if (goal instanceof Goal.Balance) {
      printBrokers(out);
    }
    if (plan.moves().isEmpty()) {
      out.println(proposal.obstacles().isEmpty() ? "Nothing to do." : "Nothing can be moved.");
    } else {
      printMoves(out);
    }
    proposal.warnings().forEach(warning -> out.println(warning + "."));
    if (proposal.moving() > 0) {
      out.println(
          proposal.moving() + " partitions are already being moved and not part of the plan");
    }
  }

  private void printBrokers(PrintWriter out) {
    TextTable table =
        new TextTable("BROKER", "RACK", "PART", "LEADS NOW", "PREFERRED", "REPLICAS", "BYTES");
    for (Member broker : load.brokers()) {
      Share before = plan.before().get(broker.id());
      Share after = plan.after().get(broker.id());
      table.add(
          broker.id(),
          broker.rack().orElse("-"),
          shown(broker),
          proposal.leads(broker.id()),
          change(before.leaders(), after.leaders()),
          change(before.replicas(), after.replicas()),
          change(Bytes.text(before.bytes()), Bytes.text(after.bytes())));
    }
    table.print(out);
    out.println("With the partitions of internal topics.");
    out.println();
    printWhoIsAway(out);
    printWhoIsToLeadAgain(out);
  }

  private void printMoves(PrintWriter out) {
    boolean elects = goal instanceof Goal.PreferredLeaders;
    TextTable moves =
        elects
            ? new TextTable("PARTITION", "LEADER", "PREFERRED")
            : new TextTable("PARTITION", "FROM", "TO", "TO COPY");
    for (Move move : plan.moves().stream().limit(MAX_MOVES_SHOWN).toList()) {
      if (elects) {
        moves.add(move.partition(), leaders.get(move.partition()), move.to().get(0));
      } else {
        moves.add(move.partition(), move.from(), move.to(), Bytes.text(move.copiedBytes()));
      }
    }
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
      case CORDONED -> "cordoned";
      case DRAINED -> "drained";
    };
  }

  /** The value of "part" in the JSON output, which programs rely on. */
  private static String jsonPart(Member broker) {
    return switch (broker.participation()) {
      case BALANCED -> "shares";
      case FENCED, CORDONED -> "keeps";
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
              .put("leadsNow", proposal.leads(broker.id()))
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
    JsonObject json =
        new JsonObject()
            .put("brokers", shares)
            .put("moves", moves)
            .put("bytesToCopy", plan.copiedBytes());
    return proposal.warnings().isEmpty()
        ? json
        : json.put("warnings", new JsonArray(proposal.warnings()));
  }

  private static JsonObject json(Share share) {
    return new JsonObject()
        .put("leaders", share.leaders())
        .put("replicas", share.replicas())
        .put("bytes", share.bytes());
  }
}
