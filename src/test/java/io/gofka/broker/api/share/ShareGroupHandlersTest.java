package io.gofka.broker.api.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.MessageText;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.group.GroupBroker;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.MeasureShares.Measures;
import io.gofka.coordinator.share.partition.message.MeasureShares.Stopped;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.StoppedPartition;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The handlers of share groups on a broker whose share coordinator is a map. Messages are YAML, as
 * {@link MessageText} writes them.
 */
class ShareGroupHandlersTest extends GroupBroker {
  private static final List<String> ASIDE =
      List.of("errorMessage", "topicId", "heartbeatIntervalMs", "clientHost");
  private static final String JOIN = "{groupId: g, memberId: m, subscribedTopicNames: [topic]}";

  private final Map<PartitionId, ShareState> stored = new HashMap<>();
  private String refused = "nothing";

  @BeforeEach
  void serveShareState() throws Exception {
    broker.loop.run(
        () ->
            broker
                .context
                .bus()
                .serve(
                    ShareStateAddresses.SHARE_STATE,
                    request ->
                        Future.succeededFuture(
                            request.operations().stream().map(this::apply).toList())));
  }

  private StateResult apply(StateOperation operation) {
    if (operation instanceof StateOperation.Initialize initialize) {
      stored.put(
          operation.key().partition(),
          new ShareState(0, 0, initialize.startOffset(), 0, List.of()));
    }
    return StateResult.of(stored.getOrDefault(operation.key().partition(), ShareState.NONE));
  }

  private ApiMessage send(ApiKey key, String request) throws Exception {
    BrokerContext context =
        broker.context.withAuthorizer(
            new RefusingAuthorizer(question -> question.matches(refused)));
    ApiHandler<?> ofKey =
        switch (key) {
          case SHARE_GROUP_HEARTBEAT -> new ShareGroupHeartbeatHandler(context);
          case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeHandler(context);
          case DESCRIBE_SHARE_GROUP_OFFSETS -> new DescribeShareGroupOffsetsHandler(context);
          case ALTER_SHARE_GROUP_OFFSETS -> new AlterShareGroupOffsetsHandler(context);
          default -> new DeleteShareGroupOffsetsHandler(context);
        };
    @SuppressWarnings("unchecked") // Each key has the handler of its requests.
    var handler = (ApiHandler<ApiMessage>) ofKey;
    int version =
        key == ApiKey.ALTER_SHARE_GROUP_OFFSETS || key == ApiKey.DELETE_SHARE_GROUP_OFFSETS ? 0 : 1;
    return broker.ask(
        handler, MessageText.request(key, MessageText.tree(request)), version, key::readResponse);
  }

  private void assertAnswer(ApiKey key, String request, String response) throws Exception {
    assertEquals(
        MessageText.tree(response).toPrettyString(), MessageText.write(send(key, request), ASIDE));
  }

  @Test
  void memberNeedsAValidHeartbeatAndTopicsThatItMayDescribe() throws Exception {
    ApiKey heartbeat = ApiKey.SHARE_GROUP_HEARTBEAT;
    for (String wrong :
        List.of(
            JOIN.replace("groupId: g", "groupId: ' '"),
            JOIN.replace("memberId: m", "memberId: ''"),
            JOIN.replace("[topic]", "[]"),
            JOIN.replace("}", ", rackId: ''}"),
            JOIN.replace("}", ", memberEpoch: -2}"),
            "{groupId: g, memberId: m}")) {
      assertAnswer(heartbeat, wrong, "errorCode: INVALID_REQUEST");
    }
    refused = "DESCRIBE TOPIC topic";
    assertAnswer(heartbeat, JOIN, "errorCode: TOPIC_AUTHORIZATION_FAILED");
    assertAnswer(
        ApiKey.SHARE_GROUP_DESCRIBE,
        "groupIds: [g, '']",
        "groups: [{errorCode: GROUP_ID_NOT_FOUND, groupId: g}, {errorCode: INVALID_GROUP_ID}]");

    refused = "nothing";
    send(
        ApiKey.ALTER_SHARE_GROUP_OFFSETS,
        "{groupId: g, topics: [{topicName: topic, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}");
    assertAnswer(
        heartbeat,
        JOIN,
        "{memberId: m, memberEpoch: 2, assignment: {topicPartitions: [{partitions: [0, 1]}]}}");
    assertAnswer(
        heartbeat, "{groupId: g, memberId: m, memberEpoch: 2}", "{memberId: m, memberEpoch: 2}");
    assertAnswer(
        ApiKey.SHARE_GROUP_DESCRIBE,
        "groupIds: [g]",
        """
        groups:
          - groupId: g
            groupState: Stable
            groupEpoch: 2
            assignmentEpoch: 2
            assignorName: simple
            members:
              - memberId: m
                memberEpoch: 2
                clientId: test
                subscribedTopicNames: [topic]
                assignment: {topicPartitions: [{topicName: topic, partitions: [0, 1]}]}
        """);
    refused = "DESCRIBE TOPIC topic";
    assertAnswer(
        ApiKey.SHARE_GROUP_DESCRIBE,
        "groupIds: [g]",
        "groups: [{errorCode: TOPIC_AUTHORIZATION_FAILED, groupId: g}]");
    assertAnswer(
        heartbeat, "{groupId: g, memberId: m, memberEpoch: -1}", "{memberId: m, memberEpoch: -1}");
  }

  @Test
  void stoppedPartitionsAreShownOnlyInTopicsThatTheClientMayRead() throws Exception {
    var visible = new StoppedPartition(new TopicPartition("topic", 1), 7, 2, 900);
    var secret = new StoppedPartition(new TopicPartition("secret", 0), 8, 1, 500);
    var all =
        List.of(new Stopped("g", visible), new Stopped("g", secret), new Stopped("h", visible));
    int shard = new ShareMember("g", "").shard(broker.context.shards());
    broker.loop.run(
        () ->
            broker
                .context
                .bus()
                .serve(
                    ShareAddresses.SHARE_MEASURE.at(shard),
                    any -> Future.succeededFuture(new Measures(Map.of(), Map.of(), all))));
    var request =
        new DescribeShareGroupOffsetsRequest()
            .groups(List.of(new DescribeShareGroupOffsetsRequestGroup().groupId("g")))
            .unknownTaggedFields(Flag.ASKS_STOPPED_PARTITIONS.fields());
    var handler =
        new DescribeShareGroupOffsetsHandler(
            broker.context.withAuthorizer(
                new RefusingAuthorizer(question -> question.matches("READ TOPIC secret"))));

    var answer =
        (DescribeShareGroupOffsetsResponse)
            broker.ask(handler, request, 1, ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS::readResponse);

    assertEquals(
        List.of(visible),
        GofkaField.STOPPED_PARTITIONS.in(answer.unknownTaggedFields()).orElseThrow());
  }

  @Test
  void offsetsAreChangedAndShownOnlyInTopicsForWhichTheClientHasTheRight() throws Exception {
    String alter =
        "{groupId: g, topics: [{topicName: topic, partitions: [{partitionIndex: 1, startOffset: %s}]}, {topicName: none, partitions: [{}]}]}";
    String delete = "{groupId: g, topics: [{topicName: topic}]}";
    String named = "groups: [{groupId: g, topics: [{topicName: topic, partitions: [0, 1]}]}]";
    String all = "groups: [{groupId: g, topics: null}]";
    assertAnswer(ApiKey.DELETE_SHARE_GROUP_OFFSETS, delete, "errorCode: GROUP_ID_NOT_FOUND");
    assertAnswer(
        ApiKey.ALTER_SHARE_GROUP_OFFSETS,
        alter.formatted(5),
        """
        responses:
          - {topicName: topic, partitions: [{partitionIndex: 1}]}
          - {topicName: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
        """);

    refused = ".* TOPIC .*";
    assertAnswer(
        ApiKey.ALTER_SHARE_GROUP_OFFSETS,
        alter.formatted(9),
        """
        responses:
          - {topicName: topic, partitions: [{partitionIndex: 1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
          - {topicName: none, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
        """);
    assertAnswer(
        ApiKey.DELETE_SHARE_GROUP_OFFSETS,
        delete,
        "responses: [{topicName: topic, errorCode: TOPIC_AUTHORIZATION_FAILED}]");
    assertAnswer(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, all, "groups: [{groupId: g}]");
    assertAnswer(
        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
        named,
        """
        groups:
          - groupId: g
            topics:
              - topicName: topic
                partitions:
                  - {startOffset: -1, leaderEpoch: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}
                  - {partitionIndex: 1, startOffset: -1, leaderEpoch: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}
        """);

    refused = "nothing";
    assertAnswer(
        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
        named,
        """
        groups:
          - groupId: g
            topics:
              - topicName: topic
                partitions: [{startOffset: -1, leaderEpoch: -1}, {partitionIndex: 1, startOffset: 5, lag: 0}]
        """);
    assertAnswer(ApiKey.DELETE_SHARE_GROUP_OFFSETS, delete, "responses: [{topicName: topic}]");
    assertAnswer(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, all, "groups: [{groupId: g}]");
    assertAnswer(
        ApiKey.DELETE_SHARE_GROUP_OFFSETS,
        delete,
        "responses: [{topicName: topic, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]");
  }
}
