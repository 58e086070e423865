package io.gofka.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.WaitReason;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessPartition;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessReplica;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partition t-0 waits for broker 2, whose name is "west". Broker 1 has five of its records. */
class ElectWithoutTest {
  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls calls = new CommandLineCalls();
  private final Map<Integer, LeaderlessPartition> leaderless = new ConcurrentSkipListMap<>();
  private final List<Integer> elected = new CopyOnWriteArrayList<>();
  private volatile ErrorCode error = ErrorCode.NONE;
  private volatile int hidden;
  private volatile String firstName = "east";
  private ScriptedCluster nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 1, (nodeId, asked) -> answer(asked));
    leaderless.put(0, electable(0, 5));
  }

  private static LeaderlessPartition electable(int index, long endOffset) {
    var absent =
        new LeaderlessReplica().brokerId(2).hadAllRecords(true).endOffset(-1).lastEpoch(-1);
    return new LeaderlessPartition()
        .topic("t")
        .partition(index)
        .leader(1)
        .replicas(List.of(log(1, endOffset), absent));
  }

  private static LeaderlessReplica log(int brokerId, long endOffset) {
    return new LeaderlessReplica()
        .brokerId(brokerId)
        .reported(true)
        .readable(true)
        .endOffset(endOffset)
        .lastEpoch(3);
  }

  private ApiMessage answer(Asked asked) {
    return switch (asked.key()) {
      case DESCRIBE_CLUSTER ->
          new DescribeClusterResponse().brokers(List.of(broker(1), broker(2).isFenced(true)));
      case DESCRIBE_QUORUM ->
          new DescribeQuorumResponse()
              .topics(
                  List.of(
                      new DescribeQuorumResponse.TopicData()
                          .partitions(List.of(new DescribeQuorumResponse.PartitionData()))))
              .unknownTaggedFields(List.of(NodeNames.field(Map.of(1, firstName, 2, "west"))));
      case ELECT_BY_LOGS -> elect((ElectByLogsRequest) asked.request());
      default -> null;
    };
  }

  private DescribeClusterBroker broker(int id) {
    var address = nodes.node(1).address();
    return new DescribeClusterBroker().brokerId(id).host(address.host()).port(address.port());
  }

  private ElectByLogsResponse elect(ElectByLogsRequest request) {
    List<Integer> named = request.topics() == null ? null : request.topics().get(0).partitions();
    var chosen =
        leaderless.values().stream()
            .filter(it -> named == null || named.contains(it.partition()))
            .toList();
    var winning =
        chosen.stream().filter(it -> it.leader() >= 0).map(LeaderlessPartition::partition).toList();
    if (!request.validateOnly()) {
      elected.addAll(winning);
    }
    return new ElectByLogsResponse()
        .errorCode(error.code())
        .electedCount(winning.size())
        .waitingCount(chosen.size() - winning.size() + hidden)
        .partitions(chosen.stream().limit(1_000).toList());
  }

  private void assertRun(int exitCode, String options, String part) {
    String line =
        "cluster elect-leaders " + options + " --timeout 3600 -b " + nodes.node(1).address();
    int actual = calls.run(List.of(line.split(" ", -1)));
    String printed = (calls.out + " " + calls.err).replaceAll("\\s+", " ");
    assertEquals(exitCode, actual, printed);
    assertTrue(printed.contains(part), printed);
  }

  @Test
  void dryRunShowsTheLogs() {
    assertRun(
        0,
        "--without west --dry-run",
        "t-0 1 no readable 5 3 leads t-0 2 yes not reported ? - given up");
    assertEquals(List.of(), elected);
  }

  @Test
  void programGetsTheLogsAndTheLeader() {
    assertRun(0, "--without west,7 --without 2 --yes --json", "");
    assertEquals(
        new JsonObject(
            """
            {"without": [2, 7], "waiting": [], "changed": 1, "elections": [{"topic": "t", "partition": 0, "leader": 1, "replicas": [
              {"broker": 1, "wasInSync": false, "log": "READABLE", "endOffset": 5, "lastEpoch": 3},
              {"broker": 2, "wasInSync": true, "log": "NOT_REPORTED", "endOffset": null, "lastEpoch": null}]}]}
            """),
        new JsonObject(calls.out.toString()));
    assertEquals(List.of(0), elected);
  }

  @Test
  void partitionThatWasNotShownIsNotElected() {
    calls.onPrinted = () -> leaderless.put(1, electable(1, 5));
    assertRun(0, "--without 2 --yes", "Elected the leaders of 1 partition.");
    assertEquals(List.of(0), elected);
  }

  @Test
  void logThatChangesDuringTheQuestionIsNotElected() {
    calls.onPrinted = () -> leaderless.put(0, electable(0, 0));
    assertRun(1, "--without 2 --yes", "no longer as shown");
    assertEquals(List.of(), elected);
  }

  @Test
  void readableLogIsGivenUpOnlyInANamedPartition() {
    leaderless.put(1, electable(1, 5).replicas(List.of(log(1, 5), log(2, 9))));
    assertRun(
        1,
        "--without 2 --yes",
        "t-1. A log that a running broker may still read is given up only with");
    assertEquals(List.of(0), elected);
    assertRun(0, "--without 2 --topic t --partition 1 --yes", "t-1 2 no readable 9 3 given up");
    assertEquals(List.of(0, 1), elected);
  }

  @Test
  void partitionsBehindAThousandWaitingPartitionsAreElected() {
    nodes.create("t", 2_100);
    for (int i = 0; i < 2_100; i++) {
      nodes.lead(new TopicPartition("t", i), -1);
      leaderless.put(
          i,
          i < 1_000
              ? electable(i, 5).leader(-1).reason(WaitReason.NO_LOG.code())
              : electable(i, 5));
    }
    assertRun(
        1,
        "--without 2 --yes",
        "and 995 more. No other running broker has reported a readable replica. Start broker 2.");
    assertEquals(1_100, elected.size());
  }

  @Test
  void hiddenPartitionsAreNotPassedOverSilently() {
    leaderless.clear();
    hidden = 3;
    assertRun(1, "--without 2 --yes", "Left out: 3 partitions");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | --without 7 --yes                    | Nothing to do: no partition waits for broker 7.
          1 | --without north --yes                | no broker 'north'; the brokers are 1 (east), 2 (west)
          2 | --without 2 --json                   | add --yes
          2 | --without ,                          | --without takes
          2 | --without 2 --unclean                | write only --without NODE
          2 | --without 2 --partition 0            | --partition needs --without and --topic
          2 | --topic t --partition 0              | --partition needs --without and --topic
          2 | --without 2 --topic t --partition -1 | --partition takes
          """)
  void electsNothing(int exitCode, String options, String message) {
    assertRun(exitCode, options, message);
    assertEquals(List.of(), elected);
  }

  @Test
  void nameThatIsAnotherBrokersIdIsRefused() {
    firstName = "2";
    assertRun(2, "--without 2 --yes", "the id of a broker and the name of another");
  }

  @Test
  void brokerWithoutTheApiIsRefused() {
    nodes.offerOnly(EnumSet.complementOf(EnumSet.of(ApiKey.ELECT_BY_LOGS)));
    assertRun(1, "--without 2 --yes", "Apache Kafka otherwise offers only");
  }
}
