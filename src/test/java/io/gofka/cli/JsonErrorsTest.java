package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.ScriptedNode;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.DescribeAclsResponse;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.support.InCi;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The codes that scripts get with {@code --json} when a node fails to answer, or refuses. */
@InCi
class JsonErrorsTest {
  private final Vertx vertx = TestVertx.forTest();

  /** The node offers only DescribeAcls and DescribeQuorum. */
  private JsonObject error(String name, Consumer<Asked> script) throws Exception {
    var node =
        new ScriptedNode(
            vertx,
            asked -> {
              if (asked.key() == ApiKey.API_VERSIONS) {
                asked.offer(0, Short.MAX_VALUE, ApiKey.DESCRIBE_ACLS, ApiKey.DESCRIBE_QUORUM);
              } else {
                script.accept(asked);
              }
            });
    var command = new CommandLineCalls();
    assertEquals(1, command.run(List.of(name, "--json", "-b", node.address().toString())));
    return new JsonObject(command.err.toString()).getJsonObject("error");
  }

  @ParameterizedTest
  @CsvSource({
    "users, UNSUPPORTED",
    "quotas, UNSUPPORTED",
    "mirror, UNSUPPORTED",
    "tiered, UNSUPPORTED",
    "topics, REFUSED",
    "groups, REFUSED"
  })
  void unsupportedRequestHasTheCodeOfItsCommand(String command, String code) throws Exception {
    assertEquals(code, error(command, asked -> {}).getString("code"));
  }

  @Test
  void closedConnectionIsNoTimeout() throws Exception {
    assertEquals("DISCONNECTED", error("cluster", asked -> asked.from().close()).getString("code"));
  }

  @Test
  void malformedAnswerIsNoRefusal() throws Exception {
    assertEquals(
        "UNREADABLE",
        error("cluster", asked -> asked.answer(new DescribeQuorumResponse())).getString("code"));
  }

  @Test
  void missingPermissionHasKafkasCodeAndTheRemedy() throws Exception {
    var denied =
        new DescribeAclsResponse()
            .errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code())
            .errorMessage("denied");

    JsonObject error = error("acls", asked -> asked.answer(denied));

    assertEquals("CLUSTER_AUTHORIZATION_FAILED", error.getString("code"));
    assertEquals(
        "CLUSTER_AUTHORIZATION_FAILED: the ACLs: denied. The user lacks a permission."
            + " An administrator sees why with 'gofka acls check', and can give it with"
            + " 'gofka acls allow' unless an ACL denies it.",
        error.getString("message"));
  }
}
