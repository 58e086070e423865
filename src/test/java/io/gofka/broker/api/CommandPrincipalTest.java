package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.InputStream;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the controllers are asked because of a client's request is asked in the client's name. */
class CommandPrincipalTest {
  private static final Principal ALICE = new Principal("User", "alice");

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Queue<CommandRequest<?, ?>> commands = new ConcurrentLinkedQueue<>();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void commandsAreSentInTheNameOfTheClient() throws Exception {
    Vertx vertx = cluster.context.vertx();
    Bus bus = cluster.context.bus();
    TestLoop loop = new TestLoop(vertx);
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.ASK_CONTROLLER,
                request -> {
                  commands.add(request);
                  return Future.failedFuture(
                      new ApiException(ErrorCode.REQUEST_TIMED_OUT, "the test says so"));
                }));
    JsonNode table;
    try (InputStream yaml = AuthorizationTest.class.getResourceAsStream("authorization.yaml")) {
      table = MessageText.tree(yaml);
    }
    ApiRegistry apis = ControllerApis.create(cluster.context);
    for (ApiKey key : apis.keys()) {
      ApiMessage request = MessageText.request(key, table.get(key.apiName()).get("request"));
      @SuppressWarnings("unchecked") // The registry binds each key to a handler of its requests.
      ApiHandler<ApiMessage> handler = (ApiHandler<ApiMessage>) apis.handler(key).orElseThrow();
      RequestContext client =
          new RequestContext(key.highestVersion(), "test", AdminBroker.CONNECTION, ALICE);
      loop.run(
          () ->
              Future.succeededFuture()
                  .compose(begin -> handler.handle(request, client))
                  .otherwiseEmpty());
    }
    assertEquals(
        List.of(
            "CreateTopics",
            "DeleteTopics",
            "AlterConfigs",
            "CreatePartitions",
            "ElectLeaders",
            "IncrementalAlterConfigs",
            "AlterPartitionReassignments",
            "AlterClientQuotas",
            "AlterUserScramCredentials",
            "DescribeQuorum",
            "UpdateFeatures",
            "UnregisterBroker",
            "AddRaftVoter",
            "RemoveRaftVoter",
            "UnregisterController"),
        commands.stream().map(request -> request.command().toString()).toList());
    commands.forEach(request -> assertEquals(ALICE, request.principal(), request.toString()));
  }
}
