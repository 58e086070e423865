package io.gofka.dashboard.area.move;

import io.gofka.common.Counts;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.tools.balance.Goal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The goal that the fields of a call name.
 *
 * @param title the goal for people, such as "Drain broker 3"
 */
record MoveRequest(Goal goal, String title) {
  static final List<Field> FIELDS =
      List.of(
          Field.required("kind", Field.Type.TEXT, "balance, replicas or leaders."),
          Field.optional("drain", Field.Type.LIST, "For balance: brokers to leave empty."),
          Field.optional("topic", Field.Type.TEXT, "For replicas; for leaders, all if missing."),
          Field.optional("replicas", Field.Type.WHOLE, "For replicas: the replication factor."));

  static MoveRequest of(Arguments asked) {
    String kind = asked.text("kind");
    boolean topic = asked.optionalText("topic").isPresent();
    boolean factor = asked.optionalWhole("replicas").isPresent();
    boolean drain = !asked.list("drain").isEmpty();
    return switch (kind) {
      case "balance" -> {
        require(!topic && !factor, "balance takes neither topic nor replicas.");
        yield balance(asked);
      }
      case "replicas" -> {
        require(topic && factor && !drain, "replicas needs topic and replicas, and no drain.");
        yield replicas(asked.text("topic"), asked.whole("replicas"));
      }
      case "leaders" -> {
        require(!factor && !drain, "leaders takes neither replicas nor drain.");
        yield new MoveRequest(
            new Goal.PreferredLeaders(asked.optionalText("topic")),
            "Elect the preferred leaders" + (topic ? " of " + asked.text("topic") : ""));
      }
      default ->
          throw Refused.badRequest("kind is balance, replicas or leaders, not “" + kind + "”.");
    };
  }

  private static MoveRequest balance(Arguments asked) {
    Set<Integer> drained = new TreeSet<>();
    for (Object id : asked.list("drain")) {
      require(String.valueOf(id).matches("\\d{1,9}"), "drain has ids of brokers, not " + id + ".");
      drained.add(Integer.valueOf(id.toString()));
    }
    String ids = String.join(", ", drained.stream().map(String::valueOf).toList());
    return new MoveRequest(
        new Goal.Balance(drained),
        drained.isEmpty()
            ? "Balance the cluster"
            : (drained.size() == 1 ? "Drain broker " : "Drain brokers ") + ids);
  }

  private static MoveRequest replicas(String topic, long factor) {
    require(factor >= 1 && factor <= Short.MAX_VALUE, "A partition has 1 to 32,767 replicas.");
    return new MoveRequest(
        new Goal.Replicas(topic, (int) factor),
        "Give " + topic + " " + Counts.of(factor, "replica"));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw Refused.badRequest(otherwise);
    }
  }
}
