package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.group.GroupBroker;
import io.gofka.log.message.LogDirs;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.support.InCi;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A client that may do some of what it asks for gets that, and hears nothing of the rest. There are
 * the topics "topic" and "secret", and a group of each name.
 *
 * <p>Messages are YAML, as {@link MessageText} writes them. Fields that these tests are not about
 * are left out of responses.
 */
@InCi
class PartialAuthorizationTest extends GroupBroker {
  private static final List<String> ASIDE =
      List.of("errorMessage", "clusterId", "controllerId", "brokers");

  private static final String SECRET_GROUP =
      "- {groupId: secret, protocolType: consumer, groupState: Stable, groupType: classic}\n";

  private UUID secretId;

  @BeforeEach
  void createSecrets() throws Exception {
    assertAnswer(
        "none",
        ApiKey.CREATE_TOPICS,
        6,
        "topics: [{name: secret, numPartitions: 1, replicationFactor: 1}]",
        "topics: [{name: secret, numPartitions: 1, replicationFactor: 1}]",
        "configs");
    secretId = broker.image().topic("secret").orElseThrow().id();
    member("topic");
    member("secret");
  }

  /**
   * @param refused regular expression of the operation, type and name of a resource
   */
  private void assertAnswer(
      String refused, ApiKey key, int version, String request, String response, String... aside)
      throws Exception {
    assertAnswer(
        (broker, loops, dirs) -> BrokerApis.create(broker, loops, dirs, new NoValidation()),
        refused,
        key,
        version,
        request,
        response,
        aside);
  }

  private interface Apis {
    ApiRegistry create(BrokerContext context, int loops, LogDirs directories);
  }

  private void assertAnswer(
      Apis apis,
      String refused,
      ApiKey key,
      int version,
      String request,
      String response,
      String... aside)
      throws Exception {
    BrokerContext context =
        broker.context.withAuthorizer(
            new RefusingAuthorizer(question -> question.matches(refused)));
    @SuppressWarnings("unchecked") // The registry binds each key to a handler of its requests.
    ApiHandler<ApiMessage> handler =
        (ApiHandler<ApiMessage>)
            apis.create(context, 1, LogDirs.of(directory.toString())).handler(key).orElseThrow();
    ApiMessage answer =
        broker.ask(
            handler,
            MessageText.request(key, MessageText.tree(request)),
            version,
            key::readResponse);
    List<String> without = Stream.concat(ASIDE.stream(), Stream.of(aside)).toList();
    assertEquals(MessageText.tree(response).toPrettyString(), MessageText.write(answer, without));
  }

  // ---- consumer groups

  @Test
  void memberOfAConsumerGroupGetsNoTopicThatItMayNotDescribe() throws Exception {
    String joining = "{groupId: new, memberId: m, rebalanceTimeoutMs: 1, topicPartitions: [], %s}";
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.CONSUMER_GROUP_HEARTBEAT,
        1,
        joining.formatted("subscribedTopicNames: [topic, secret]"),
        "errorCode: TOPIC_AUTHORIZATION_FAILED");
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.CONSUMER_GROUP_HEARTBEAT,
        1,
        joining.formatted("subscribedTopicRegex: 'topic|secret'"),
        "{memberId: m, assignment: {topicPartitions: [{partitions: [0, 1]}]}}",
        "topicId",
        "memberEpoch",
        "heartbeatIntervalMs");
    assertAnswer(
        "DESCRIBE TOPIC topic",
        ApiKey.CONSUMER_GROUP_DESCRIBE,
        1,
        "groupIds: [new]",
        "groups: [{errorCode: TOPIC_AUTHORIZATION_FAILED, groupId: new}]");
  }

  // ---- who asks for all gets what it may describe

  @Test
  void topicsThatTheClientMayNotDescribeAreLeftOut() throws Exception {
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.METADATA,
        9,
        "topics: null",
        "topics: [{name: __consumer_offsets, isInternal: true}, {name: topic}]",
        "partitions");
    assertAnswer(
        "DESCRIBE TOPIC (__.*|topic)",
        ApiKey.DESCRIBE_TOPIC_PARTITIONS,
        0,
        "responsePartitionLimit: 1",
        "topics: [{name: secret, topicAuthorizedOperations: 3576}]",
        "partitions",
        "topicId");
  }

  @Test
  void groupsThatTheClientMayNotDescribeAreLeftOut() throws Exception {
    String groups =
        """
        - {groupId: topic, protocolType: consumer, groupState: Stable, groupType: classic}
        """;
    assertAnswer(
        "DESCRIBE (CLUSTER .*|GROUP secret)", ApiKey.LIST_GROUPS, 5, "{}", "groups:\n" + groups);
    assertAnswer(
        "DESCRIBE GROUP secret", ApiKey.LIST_GROUPS, 5, "{}", "groups:\n" + SECRET_GROUP + groups);
  }

  @Test
  void offsetsOfTopicsThatTheClientMayNotDescribeAreLeftOut() throws Exception {
    assertEquals(NONE, code(commit("g", "topic", topicId, 0, 5, 9)));
    assertEquals(NONE, code(commit("g", "secret", secretId, 0, 6, 9)));
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.OFFSET_FETCH,
        9,
        "groups: [{groupId: g, topics: null}]",
        "groups: [{groupId: g, topics: [{name: topic, partitions: [{committedOffset: 5}]}]}]");
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.OFFSET_FETCH,
        5,
        "{groupId: g, topics: null}",
        "topics: [{name: topic, partitions: [{committedOffset: 5}]}]");
  }

  // ---- who names what it wants is refused the rest of it

  @Test
  void offsetsAreFetchedOfTopicsThatTheClientMayDescribe() throws Exception {
    commit("g", "topic", topicId, 0, 5, 9);
    commit("g", "secret", secretId, 0, 6, 9);
    String topics =
        """
        - {name: secret, partitionIndexes: [0]}
        - {name: topic, partitionIndexes: [0]}
        """;
    String offsets =
        """
        - {name: topic, partitions: [{committedOffset: 5}]}
        - {name: secret, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
        """;
    assertAnswer(
        "DESCRIBE TOPIC secret",
        ApiKey.OFFSET_FETCH,
        7,
        "groupId: g\ntopics:\n" + topics,
        "topics:\n" + offsets);
    assertAnswer(
        "DESCRIBE (TOPIC|GROUP) secret",
        ApiKey.OFFSET_FETCH,
        9,
        "groups:\n- {groupId: secret, topics: null}\n- groupId: g\n  topics:\n" + topics.indent(2),
        "groups:\n- {groupId: secret, errorCode: GROUP_AUTHORIZATION_FAILED}\n- groupId: g\n"
            + "  topics:\n"
            + offsets.indent(2));
  }

  @Test
  void offsetsAreCommittedAndDeletedOfTopicsThatTheClientMayRead() throws Exception {
    assertAnswer(
        "READ TOPIC secret",
        ApiKey.OFFSET_COMMIT,
        9,
        """
        groupId: g
        generationIdOrMemberEpoch: -1
        topics:
        - {name: secret, partitions: [{committedOffset: 5}]}
        - {name: topic, partitions: [{committedOffset: 5}]}
        """,
        """
        topics:
        - {name: secret, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
        - {name: topic, partitions: [{}]}
        """);
    for (String refused : List.of("TOPIC secret", "GROUP g")) {
      assertAnswer(
          "READ " + refused,
          ApiKey.TXN_OFFSET_COMMIT,
          4,
          "{transactionalId: id, groupId: g, topics: [{name: secret, partitions: [{}]}]}",
          "topics: [{name: secret, partitions: [{errorCode: %s_AUTHORIZATION_FAILED}]}]"
              .formatted(refused.substring(0, refused.indexOf(' '))));
    }
    assertAnswer(
        "READ TOPIC secret",
        ApiKey.OFFSET_DELETE,
        0,
        """
        groupId: g
        topics:
        - {name: secret, partitions: [{partitionIndex: 0}]}
        - {name: topic, partitions: [{partitionIndex: 0}]}
        """,
        """
        topics:
        - {name: secret, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
        - {name: topic, partitions: [{}]}
        """);
  }

  @Test
  void groupsAreDescribedAndDeletedThatTheClientMay() throws Exception {
    assertEquals(NONE, code(commit("g", "topic", topicId, 0, 5, 9)));
    assertAnswer(
        "(DESCRIBE|DELETE) GROUP secret",
        ApiKey.DESCRIBE_GROUPS,
        5,
        "{groups: [g, secret], includeAuthorizedOperations: true}",
        """
        groups:
        - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: secret}
        - {groupId: g, groupState: Empty, authorizedOperations: 3400}
        """);
    assertAnswer(
        "DELETE GROUP secret",
        ApiKey.DELETE_GROUPS,
        2,
        "groupsNames: [g, secret]",
        "results: [{groupId: secret, errorCode: GROUP_AUTHORIZATION_FAILED}, {groupId: g}]");
  }

  @Test
  void topicsAreCreatedThatTheClientMayCreate() throws Exception {
    assertAnswer(
        "CREATE (CLUSTER .*|TOPIC hidden)|DESCRIBE_CONFIGS TOPIC new",
        ApiKey.CREATE_TOPICS,
        5,
        """
        topics:
        - {name: hidden, numPartitions: 1, replicationFactor: 1}
        - {name: new, numPartitions: 1, replicationFactor: 1}
        """,
        """
        topics:
        - {name: hidden, errorCode: TOPIC_AUTHORIZATION_FAILED}
        - {name: new, topicConfigErrorCode: 29}
        """);
    assertAnswer(
        "CREATE (CLUSTER .*|TOPIC hidden)",
        ApiKey.METADATA,
        9,
        "{topics: [{name: hidden}, {name: used}], allowAutoTopicCreation: true}",
        "topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: hidden}, {name: used}]",
        "partitions");
    assertEquals(
        Set.of("__consumer_offsets", "new", "secret", "topic", "used"),
        broker.image().topicsByName().keySet());
  }

  @Test
  void missingRightToCreateATopicComesBeforeItsInvalidName() throws Exception {
    assertAnswer(
        "CREATE .*",
        ApiKey.METADATA,
        9,
        "{topics: [{name: bad name}], allowAutoTopicCreation: true}",
        "topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: bad name}]");
  }

  @Test
  void topicsGrowAndAreDeletedThatTheClientMay() throws Exception {
    assertAnswer(
        "ALTER TOPIC secret",
        ApiKey.CREATE_PARTITIONS,
        3,
        """
        timeoutMs: 60000
        topics:
        - {name: topic, count: 3, assignments: null}
        - {name: secret, count: 3, assignments: null}
        """,
        "results: [{name: secret, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: topic}]");
    assertEquals(1, broker.image().topic("secret").orElseThrow().partitions().size());
    assertEquals(3, broker.image().topic("topic").orElseThrow().partitions().size());

    assertAnswer(
        "DELETE (CLUSTER .*|TOPIC secret)",
        ApiKey.DELETE_TOPICS,
        5,
        "{timeoutMs: 60000, topicNames: [secret, none, topic]}",
        """
        responses:
        - {name: secret, errorCode: TOPIC_AUTHORIZATION_FAILED}
        - {name: none, errorCode: UNKNOWN_TOPIC_OR_PARTITION}
        - {name: topic}
        """);
    assertEquals(Set.of("__consumer_offsets", "secret"), broker.image().topicsByName().keySet());
  }

  @Test
  void nameBehindAnIdIsToldToClientsThatMayDescribeTheTopic() throws Exception {
    String secret = "topics: [{name: null, topicId: " + secretId + "}]";
    String unknown = "topics: [{name: null, topicId: " + new UUID(1, 1) + "}]";
    String refused = "errorCode: TOPIC_AUTHORIZATION_FAILED";
    assertAnswer(
        "DELETE .*",
        ApiKey.DELETE_TOPICS,
        6,
        secret,
        "responses: [{name: secret, topicId: " + secretId + ", " + refused + "}]");
    assertAnswer(
        "(DELETE|DESCRIBE) .*",
        ApiKey.DELETE_TOPICS,
        6,
        secret,
        "responses: [{name: null, topicId: " + secretId + ", " + refused + "}]");
    assertAnswer(
        "DELETE .*",
        ApiKey.DELETE_TOPICS,
        6,
        unknown,
        "responses: [{name: null, topicId: " + new UUID(1, 1) + ", errorCode: UNKNOWN_TOPIC_ID}]");
    assertAnswer(
        "DESCRIBE TOPIC .*",
        ApiKey.METADATA,
        12,
        secret,
        "topics: [{" + refused + ", name: null, topicId: " + secretId + "}]");
  }

  // ---- records

  @Test
  void recordsAreFetchedOfTopicsThatTheClientMayRead() throws Exception {
    assertAnswer(
        "READ TOPIC secret",
        ApiKey.FETCH,
        13,
        "topics: [{topicId: %s, partitions: [{}]}, {topicId: %s, partitions: [{}]}]"
            .formatted(secretId, topicId),
        """
        responses:
        - topicId: %s
          partitions:
          - {errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1}
        - topicId: %s
          partitions:
          - {lastStableOffset: 0, logStartOffset: 0}
        """
            .formatted(secretId, topicId),
        "abortedTransactions",
        "records");
  }

  @Test
  void transactionalIdIsAskedForBeforeAnythingElse() throws Exception {
    String refused = "WRITE TRANSACTIONAL_ID t|DESCRIBE TRANSACTIONAL_ID t|CLUSTER_ACTION .*";
    String error = "errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
    assertAnswer(
        refused,
        ApiKey.INIT_PRODUCER_ID,
        5,
        "transactionalId: t",
        "{" + error + ", producerEpoch: -1}");
    assertAnswer(
        refused,
        ApiKey.FIND_COORDINATOR,
        6,
        "{keyType: 1, coordinatorKeys: [t]}",
        "coordinators: [{key: t, nodeId: -1, port: -1, " + error + "}]");
    assertAnswer(
        refused,
        ApiKey.FIND_COORDINATOR,
        6,
        "{keyType: 2, coordinatorKeys: [t]}",
        "coordinators: [{key: t, nodeId: -1, port: -1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]");
  }

  @Test
  void producerThatMayWriteToSomeTopicGetsAnId() throws Exception {
    assertAnswer(
        "IDEMPOTENT_WRITE .*",
        ApiKey.INIT_PRODUCER_ID,
        4,
        "{transactionalId: null}",
        "{}",
        "producerId");
    assertAnswer(
        "WRITE any TOPIC",
        ApiKey.INIT_PRODUCER_ID,
        4,
        "{transactionalId: null}",
        "{}",
        "producerId");
  }

  // ---- a listener that leads to controllers

  @Test
  void controllersAreDescribedToClientsThatMayAlterTheCluster() throws Exception {
    assertAnswer(
        (context, loops, directories) -> ControllerApis.create(context),
        "ALTER CLUSTER .*",
        ApiKey.DESCRIBE_CLUSTER,
        1,
        "endpointType: 2",
        "errorCode: CLUSTER_AUTHORIZATION_FAILED");
  }
}
