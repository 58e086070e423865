package io.gofka.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mirror m copies topic t. The broker refuses the first step of a promotion. */
class PromoteMirrorTest {
  private static final String BROKERS_ANSWER = "the script ends here";

  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls calls = new CommandLineCalls();
  private ScriptedCluster nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 1, (_, asked) -> answer(asked));
  }

  private static ApiMessage answer(Asked asked) {
    var topics = List.of(new DescribedMirrorTopic().name("t"));
    return switch (asked.key()) {
      case DESCRIBE_MIRRORS ->
          new DescribeMirrorsResponse()
              .mirrors(List.of(new DescribedMirror().name("m").topics(topics)));
      case PROMOTE_MIRROR ->
          new PromoteMirrorResponse()
              .errorCode(ErrorCode.INVALID_REQUEST.code())
              .errorMessage(BROKERS_ANSWER);
      default -> null;
    };
  }

  private void assertRefused(String part) {
    String line = "mirror promote m --dry-run --timeout 3600 -b " + nodes.node(1).address();
    int actual = calls.run(List.of(line.split(" ", -1)));
    String printed = (calls.out + " " + calls.err).replaceAll("\\s+", " ");
    assertEquals(1, actual, printed);
    assertTrue(printed.contains(part), printed);
  }

  @Test
  void brokerThatCopiesShareGroupsIsAskedToPromote() {
    assertRefused(BROKERS_ANSWER);
  }

  @Test
  void brokerThatCopiesNoShareGroupsIsRefused() {
    nodes.offerOnly(EnumSet.complementOf(EnumSet.of(ApiKey.HOLD_COMMITS)));
    assertRefused("a release before 0.5.0, which copies no share groups");
  }
}
