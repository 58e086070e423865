package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Caller;
import io.gofka.tools.lag.NextRecord;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LagCausesTest {
  private final GroupWorld world =
      new GroupWorld()
          .topic("orders", 2)
          .log("orders", 1, 0, 9)
          .commit("billing", "orders", 1, 5)
          .members("billing", 1, "till");
  private final GroupLags lags = new GroupLags(world.cluster);
  private final List<Promise<Map<TopicPartition, NextRecord>>> reads = new ArrayList<>();
  private final LagCauses causes =
      new LagCauses(
          world.cluster,
          (caller, from) -> {
            reads.add(Promise.promise());
            return reads.get(reads.size() - 1).future();
          });
  private int end;

  /** Partition 0 keeps up. Each second has a view of its own, as with the HTTP API. */
  private String causeAfter(int seconds) {
    JsonObject shown = null;
    for (int i = 0; i < seconds; i++) {
      end++;
      world.pass(1_000).log("orders", 0, 0, end).commit("billing", "orders", 0, end);
      shown =
          new GroupView(
                  world.cluster,
                  lags,
                  causes,
                  "billing",
                  new PartitionOrder("", false, 1),
                  Caller.ANYBODY)
              .show();
    }
    return shown.getJsonObject("why").getString("cause");
  }

  private void answer(int read, NextRecord.Kind kind) {
    reads.get(read).complete(Map.of(new TopicPartition("orders", 1), new NextRecord(kind, 5)));
  }

  @Test
  void causeWaitsForTheLogWhichIsReadSeldom() {
    assertEquals("unknown", causeAfter(30));
    answer(0, NextRecord.Kind.OPEN_TRANSACTION);
    assertEquals("open_transaction", causeAfter(9));
    assertEquals(1, reads.size());

    causeAfter(2);
    answer(1, NextRecord.Kind.RECORD);
    assertEquals("stuck_partition", causeAfter(1));
  }
}
