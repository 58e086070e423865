package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.dashboard.report.ReportedTransactions.Coordinator;
import io.gofka.dashboard.report.ReportedTransactions.Open;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log ends at 100. The transaction "till" begins at 40, and another transaction at 70. */
class HeldBackNoteTest {
  private static final String HELD = "For consumers with read_committed, 60 offsets are held back";

  private final GroupWorld world = new GroupWorld().topic("orders", 1).log("orders", 0, 0, 100);
  private final GroupLags lags = new GroupLags(world.cluster);

  @BeforeEach
  void openTransactions() {
    long nowMs = world.cluster.nowMs();
    var till = new Open("Ongoing", 7, 0, 60_000, nowMs, "", 1, List.of("orders-0"));
    var reported =
        new ReportedTransactions(
            Map.of(
                "orders-0 7", new Part("orders", 0, 7, 0, 40, 60, nowMs, nowMs),
                "orders-0 8", new Part("orders", 0, 8, 0, 70, 30, nowMs, nowMs)),
            Optional.of(new Coordinator(1, Map.of("till", till), List.of(), Optional.empty())));
    world.section("transactions", RecordJson.of(reported));
  }

  private String noteAt(long offset, long afterMs, Caller caller) {
    world.commit("billing", "orders", 0, offset).pass(afterMs);
    return HeldBackNote.of(lags.of("billing").orElseThrow(), world.cluster, caller).orElse("");
  }

  private static Caller without(ResourceType refused) {
    Authorizer authorizer =
        new Authorizer() {
          @Override
          public boolean may(
              Principal who, InetAddress host, Operation what, ResourceType type, String name) {
            return type != refused;
          }

          @Override
          public boolean maySomewhere(
              Principal who, InetAddress host, Operation what, ResourceType type) {
            return type != refused;
          }
        };
    return new Caller(
        Principal.parse("User:ann"),
        InetAddress.getLoopbackAddress(),
        new Permissions(authorizer, Map::of, Set.of()));
  }

  @Test
  void oldestTransactionIsNamedOnceItHasLastedAndUntilTheGroupPassesIt() {
    assertEquals("", noteAt(10, 1_000, Caller.ANYBODY));
    assertEquals(HELD + " by the open transaction 'till'.", noteAt(40, 5_000, Caller.ANYBODY));
    assertEquals("", noteAt(41, 5_000, Caller.ANYBODY));
  }

  @Test
  void callerLearnsOnlyWhatKafkasProtocolWouldTell() {
    assertEquals(
        HELD + " by the open transaction of producer 7.",
        noteAt(40, 5_000, without(ResourceType.TRANSACTIONAL_ID)));
    assertEquals(HELD + " by an open transaction.", noteAt(40, 0, without(ResourceType.TOPIC)));
  }
}
