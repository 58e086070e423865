package io.gofka.cli.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.GiveUpRecordsRequest;
import io.gofka.protocol.message.GiveUpRecordsRequest.ConfirmedRange;
import io.gofka.protocol.message.GiveUpRecordsResponse;
import io.gofka.protocol.message.ScrubLogsRequest;
import io.gofka.protocol.message.ScrubLogsResponse;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the command refuses. DamageIT has damaged records. */
@InCi
class ScrubCommandTest {
  @RegisterExtension
  final TestNode node =
      TestNode.inMemory()
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true);

  private void assertSays(String command, int exitCode, String part) {
    var calls = new CommandLineCalls();
    int found = calls.run(List.of((command + " --timeout 600 -b " + node.address()).split(" ")));
    String output = calls.out.toString() + calls.err;
    assertTrue(output.contains(part), output);
    assertEquals(exitCode, found, output);
  }

  @Test
  void unknownTopicIsRefusedByName() throws Exception {
    assertSays("topics create orders", 0, "created");
    assertSays("scrub orders", 0, "No damage is known.");
    assertSays("scrub order", 1, "did you mean 'orders'?");
    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
        node.ask(new ScrubLogsRequest().topic("order"), ScrubLogsResponse::read).errorCode());
  }

  @Test
  void givingUpNeedsTheRightToDelete() throws Exception {
    assertSays("topics create orders", 0, "created");
    assertSays("scrub --give-up --status", 2, "can't be used with --status");
    assertSays("scrub --give-up", 0, "Nothing was given up.");
    assertSays("scrub orders --dry-run", 2, "need --give-up");
    assertSays("scrub orders --give-up", 0, "Nothing was given up.");
    var request = new GiveUpRecordsRequest().topic("orders");
    assertRefused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, request.partition(-1));
    assertRefused(
        ErrorCode.INVALID_REQUEST, request.partition(0).confirmed(List.of(new ConfirmedRange())));
    assertSays("acls deny * delete --topic orders", 0, "");
    assertRefused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, request);
  }

  private void assertRefused(ErrorCode error, GiveUpRecordsRequest request) throws Exception {
    assertEquals(error.code(), node.ask(request, GiveUpRecordsResponse::read).errorCode());
  }

  @Test
  void userWhoMayOnlyDescribeSeesTheStatusButBeginsNoScrub() {
    assertSays("acls allow * all --cluster", 0, "");
    assertSays("acls deny * alter --cluster", 0, "");
    assertSays("scrub --status", 0, "No damage is known.");
    assertSays("scrub", 1, "has damaged records: Cluster authorization failed");
    assertSays("scrub --json", 1, "CLUSTER_AUTHORIZATION_FAILED");
  }
}
