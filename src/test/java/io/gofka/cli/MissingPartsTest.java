package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterClientQuotasResponse;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeLogDirsResponse;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers 1 and 2 lead t-0 and t-1, with 5 records each. No controller answers. */
class MissingPartsTest {
  private static final int MAY_DESCRIBE = 1 << 8;

  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls calls = new CommandLineCalls();
  private volatile int operationsOnCluster = MAY_DESCRIBE;
  private volatile boolean tellsOffsets = true;
  private volatile ErrorCode errorOfOffsets = ErrorCode.NONE;
  private ScriptedCluster nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, (nodeId, asked) -> answer(asked));
    nodes.create("t", 2);
  }

  private ApiMessage answer(Asked asked) {
    return switch (asked.key()) {
      case LIST_OFFSETS -> tellsOffsets ? offsets((ListOffsetsRequest) asked.request()) : null;
      case DESCRIBE_LOG_DIRS -> new DescribeLogDirsResponse();
      case DESCRIBE_CLUSTER ->
          new DescribeClusterResponse().clusterAuthorizedOperations(operationsOnCluster);
      case DESCRIBE_QUORUM ->
          new DescribeQuorumResponse().errorCode(ErrorCode.REQUEST_TIMED_OUT.code());
      case ALTER_CLIENT_QUOTAS ->
          new AlterClientQuotasResponse()
              .entries(List.of(new AlterClientQuotasResponse.EntryData()));
      default -> null;
    };
  }

  /** The topic "doomed" is deleted just before its offsets are asked for. */
  private ListOffsetsResponse offsets(ListOffsetsRequest request) {
    var response = new ListOffsetsResponse();
    for (var topic : request.topics()) {
      var wanted = topic.partitions().get(0);
      var found =
          new ListOffsetsPartitionResponse()
              .partitionIndex(wanted.partitionIndex())
              .errorCode(errorOfOffsets.code())
              .offset(wanted.timestamp() == -1 ? 5 : 0);
      if (topic.name().equals("doomed")) {
        nodes.delete("doomed");
        found.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
      }
      response
          .topics()
          .add(new ListOffsetsTopicResponse().name(topic.name()).partitions(List.of(found)));
    }
    return response;
  }

  private int run(String line) {
    return calls.run(List.of((line + " --bootstrap " + nodes.node(1).address()).split(" ", -1)));
  }

  @Test
  void jsonHasNullForAnOfflinePartitionAndSaysWhy() {
    nodes.lead(new TopicPartition("t", 1), -1);

    assertEquals(0, run("topics t --json --timeout=3600"), calls.err::toString);

    JsonObject json = new JsonObject(calls.out.toString());
    var partitions = json.getJsonArray("topics").getJsonObject(0).getJsonArray("partitions");
    assertEquals(5, partitions.getJsonObject(0).getLong("endOffset"));
    assertNull(partitions.getJsonObject(1).getLong("firstOffset"));
    assertNull(partitions.getJsonObject(1).getLong("endOffset"));
    assertEquals(
        List.of(
            JsonObject.of(
                "code", "LEADER_NOT_AVAILABLE",
                "message",
                    "Partition t-1 has no leader; start the missing brokers among 1, 2, or ask 'gofka doctor' for the cause.")),
        json.getJsonArray("unknown").stream().toList());
    assertEquals("", calls.err.toString());
  }

  @Test
  void topicThatIsDeletedDuringTheListingDoesNotHideTheRecordsOfOtherTopics() {
    nodes.create("doomed", 1);

    assertEquals(0, run("topics list --json --timeout=3600"), calls.err::toString);

    JsonObject json = new JsonObject(calls.out.toString());
    assertEquals(1, json.getJsonArray("topics").size(), json::encode);
    assertEquals(10, json.getJsonArray("topics").getJsonObject(0).getLong("records"));
    assertFalse(json.containsKey("unknown"));
  }

  @Test
  void listWithoutOffsetsSaysWhy() {
    errorOfOffsets = ErrorCode.TOPIC_AUTHORIZATION_FAILED;

    assertEquals(0, run("topics list --json --timeout=3600"), calls.err::toString);

    JsonObject json = new JsonObject(calls.out.toString());
    assertNull(json.getJsonArray("topics").getJsonObject(0).getLong("records"));
    assertTrue(json.containsKey("unknown"), json::encode);
    assertEquals(
        "TOPIC_AUTHORIZATION_FAILED",
        json.getJsonArray("unknown").getJsonObject(0).getString("code"));
  }

  @Test
  void strictCommandEndsWithThreeAfterAnIncompleteResult() {
    assertEquals(0, run("topics t --strict --timeout=3600"), calls.err::toString);
    nodes.lead(new TopicPartition("t", 1), -1);

    assertEquals(3, run("topics t --strict --timeout=3600"), calls.err::toString);
    assertEquals(3, run("topics --strict list --json --timeout=3600"), calls.err::toString);
  }

  @Test
  void completeJsonHasNoFurtherField() {
    assertEquals(0, run("topics t --json --timeout=3600"), calls.err::toString);

    assertEquals(List.of("topics"), List.copyOf(new JsonObject(calls.out.toString()).fieldNames()));
  }

  @Test
  void changeIsNotSentWithoutAController() {
    assertEquals(1, run("quotas set user=ann producer_byte_rate=1 --timeout=3600"));

    assertEquals(
        "No active controller answers; a majority of the controllers must run.",
        calls.err.toString().strip());
    assertEquals(List.of(), nodes.received(ApiKey.ALTER_CLIENT_QUOTAS));
  }

  @Test
  void userWhoMayNotDescribeTheClusterIsNotRefusedTheQuorum() {
    operationsOnCluster = 0;

    assertEquals(
        0, run("quotas set user=ann producer_byte_rate=1 --timeout=3600"), calls.err::toString);

    assertEquals(List.of(), nodes.received(ApiKey.DESCRIBE_QUORUM));
  }

  @InCi
  @Test
  void silentBootstrapAddressIsNamedBeforeTheTimeout() {
    nodes.silence(1);

    assertEquals(1, run("topics"));

    String expected = "The node at " + nodes.node(1).address() + " doesn't answer";
    assertTrue(calls.err.toString().startsWith(expected), calls.err::toString);
  }

  /** The brokers greet new connections, so they are slow and not silent. */
  @InLongRuns
  @Test
  void timeoutNamesTheRequestsAndBrokersThatItWaitedFor() {
    tellsOffsets = false;

    assertEquals(1, run("topics t --timeout=20"));

    String error = calls.err.toString();
    assertTrue(error.startsWith("No answer within 20 s. Waited for "), error);
    for (int id : List.of(1, 2)) {
      String awaited = "ListOffsets from broker " + id + " at " + nodes.node(id).address();
      assertTrue(error.contains(awaited), error);
    }
    assertFalse(error.contains("doesn't answer"), error);
  }
}
