package io.gofka.dashboard.area.group;

import io.gofka.client.Gofka;
import io.gofka.client.admin.PlannedReset;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Meaning;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.lag.LagAdmin;
import io.gofka.tools.lag.SkipTarget;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Lets a group skip a record. */
final class SkipCalls {
  private record Skip(@Meaning("What the group skips, in words.") String plan) {
    static Skip of(PlannedReset plan) {
      return new Skip(plan + ".");
    }
  }

  private final ClientAnswers client;

  SkipCalls(ClientAnswers client) {
    this.client = client;
  }

  List<Call> calls() {
    List<Field> fields =
        List.of(
            GroupCommands.GROUP,
            Field.required("topic", Field.Type.TEXT, "The record's topic."),
            Field.required("partition", Field.Type.WHOLE, "The record's partition."),
            Field.required("offset", Field.Type.WHOLE, "The record's offset."),
            Field.optional(
                "from", Field.Type.WHOLE, "Also skips the earlier records from this offset on."));
    return List.of(
        new Call(
            "group.skip.plan",
            "GET",
            "/groups/{group}/skip",
            Access.FIGURES,
            Permission.onGroup(Operation.DESCRIBE).and(Permission.onTopic(Operation.READ)),
            "Tells whether a group can skip a record. Changes nothing.",
            fields,
            Skip.class,
            this::preview),
        new Call(
            "group.skip",
            "POST",
            "/groups/{group}/skip",
            Access.COMMAND,
            Permission.onGroup(Operation.READ).and(Permission.onTopic(Operation.READ)),
            "Lets a group without members skip a record. Refuses if the group is past the record, or would skip other records too.",
            fields,
            Skip.class,
            this::skip));
  }

  private Future<Skip> preview(Arguments wanted) {
    String undone = "The record can’t be skipped.";
    return client.ask(wanted.caller(), undone, planning(wanted, undone)).map(Skip::of);
  }

  private Future<Skip> skip(Arguments wanted) {
    String undone = "The record was not skipped.";
    return client.carryOut(wanted.caller(), undone, planning(wanted, undone)).map(Skip::of);
  }

  private static Function<Gofka, Uni<PlannedReset>> planning(Arguments wanted, String undone) {
    SkipTarget target = target(wanted, undone);
    return gofka -> new LagAdmin(gofka).planSkip(wanted.text("group"), target);
  }

  private static SkipTarget target(Arguments wanted, String undone) {
    long partition = wanted.whole("partition");
    long offset = wanted.whole("offset");
    if (partition < 0 || partition > Integer.MAX_VALUE) {
      throw new Refused(undone + " There is no partition " + partition + ".");
    }
    try {
      return new SkipTarget(
          new TopicPartition(wanted.text("topic"), (int) partition),
          wanted.optionalWhole("from").orElse(offset),
          offset);
    } catch (IllegalArgumentException wrong) {
      throw new Refused(undone + " " + wrong.getMessage() + ".");
    }
  }
}
