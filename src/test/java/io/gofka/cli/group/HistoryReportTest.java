package io.gofka.cli.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.group.HistoryJson;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Moves;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.story.Rebalance;
import io.gofka.coordinator.group.story.Unowned;
import io.gofka.coordinator.group.story.Who;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** From the coordinator's story through the JSON that it sends to the terminal. */
class HistoryReportTest {
  private static final Who OLD = new Who("id-aaaa", "", "shop", "/10.0.0.1");
  private static final Who NEW = new Who("id-bbbb", "", "shop", "/10.0.0.2");

  private static final GroupStory STORY =
      new GroupStory(
          GroupType.CONSUMER,
          "Reconciling",
          6,
          List.of(
              new Observed.Member(
                  OLD, 5, Observed.Assigned.NOTHING, Observed.Assigned.NOTHING, true)),
          Set.of("orders"),
          new Unowned(1, List.of(new Numbers("orders", "7", 1)), 1, List.of("refunds")),
          Optional.of(rebalance(6, NEW.cause(Cause.Kind.LEFT, "orders is gone"), Optional.empty())),
          List.of(
              rebalance(
                  5,
                  NEW.cause(Cause.Kind.JOINED, ""),
                  Optional.of(
                      new Moves(
                          3,
                          0,
                          0,
                          List.of(new Moves.Move(new Numbers("orders", "2-3", 2), OLD, NEW)))))));

  private static Rebalance rebalance(int epoch, Cause cause, Optional<Moves> moves) {
    return new Rebalance(
        GroupType.CONSUMER,
        epoch,
        epoch * 60_000L,
        2_600,
        List.of(new Rebalance.Timed(0, cause)),
        1,
        1,
        2,
        moves.map(any -> new Rebalance.Waited(OLD, 2_500)),
        moves);
  }

  private static JsonObject sent(boolean namesTopics) {
    return new JsonObject(HistoryJson.of("billing", STORY, namesTopics).encode());
  }

  private static String printed(JsonObject history) {
    StringWriter out = new StringWriter();
    new HistoryReport(history, ZoneOffset.UTC).print(new PrintWriter(out));
    return out.toString();
  }

  @Test
  void finishedRebalancesComeBeforeTheOneUnderWay() {
    assertEquals(
        """
        billing: consumer group, Reconciling, epoch 6
        Warning: no member owns 1 partition (orders[7]); 1 subscribed topic does not exist (refunds).

        1970-01-01 00:05:00  epoch 5 after 2.6 s, members 1 -> 2
          cause    shop#bbbb at 10.0.0.2 joined
          slowest  shop#aaaa at 10.0.0.1, 2.5 s
          result   3 partitions moved
                   orders[2-3] from shop#aaaa to shop#bbbb
                   and 1 more

        1970-01-01 00:06:00  under way for 2.6 s, members 1 -> 2
          cause    shop#bbbb at 10.0.0.2 left (orders is gone)
          waiting  shop#aaaa at 10.0.0.1
        """,
        printed(sent(true)));
  }

  @Test
  void userWhoMayNotDescribeTheTopicsGetsTheTotalsOnly() {
    JsonObject history = sent(false);

    assertFalse(
        history.encode().contains("orders") || history.encode().contains("refunds"),
        history.encode());
    assertTrue(printed(history).contains("3 partitions moved"));
    assertTrue(printed(history).contains("may not describe all its topics"));
  }
}
