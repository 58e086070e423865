package io.gofka.system.records;

import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What is answered when a request names something that isn't there, or something twice. */
class MistakenRequestsIT {
  private static final int MAX_WAIT_MS = 1_000;
  private static final int FIRST_FETCH_WITH_SESSIONS = 7;
  private static final int FIRST_FETCH_WITH_TOPIC_IDS = 13;
  private static final int NO_SESSION_EPOCH = -1;

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("mistakes"));

  private static Admin admin;
  private static WireClient client;

  @BeforeAll
  static void connect() throws Exception {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
    client = new WireClient(FIXTURE.bootstrap());
    // Creates the topic of the offsets, which a bare request doesn't wait for.
    KafkaClients.get(admin.listConsumerGroupOffsets("group").partitionsToOffsetAndMetadata());
  }

  @AfterAll
  static void disconnect() throws IOException {
    client.close();
    admin.close();
  }

  // ---- Fetch

  private static FetchRequestData fetch(int sessionId, int sessionEpoch, FetchTopic... topics) {
    return new FetchRequestData()
        .setMaxWaitMs(MAX_WAIT_MS)
        .setMinBytes(1)
        .setMaxBytes(1 << 20)
        .setSessionId(sessionId)
        .setSessionEpoch(sessionEpoch)
        .setTopics(new ArrayList<>(List.of(topics)));
  }

  private static FetchTopic topic(String name, Uuid id, int... partitions) {
    FetchTopic topic = new FetchTopic().setTopic(name).setTopicId(id);
    for (int partition : partitions) {
      topic
          .partitions()
          .add(new FetchPartition().setPartition(partition).setPartitionMaxBytes(1 << 20));
    }
    return topic;
  }

  private record Timed(FetchResponseData response, long tookMs) {
    List<Errors> errors() {
      return response.responses().stream()
          .flatMap(topic -> topic.partitions().stream())
          .map(partition -> Errors.forCode(partition.errorCode()))
          .filter(error -> error != Errors.NONE)
          .toList();
    }

    boolean hasWaited() {
      return tookMs >= MAX_WAIT_MS * 9 / 10;
    }
  }

  private static Timed ask(FetchRequestData request, int version) throws IOException {
    long started = System.nanoTime();
    FetchResponseData response = client.ask(request, version, FetchResponseData.class);
    return new Timed(response, Duration.ofNanos(System.nanoTime() - started).toMillis());
  }

  @Test
  void unknownPartitionDoesNotEndTheWaitingForOthers() throws Exception {
    String name = fresh("idle");
    createTopic(admin, name, 1, Map.of());
    Timed sessionless =
        ask(
            fetch(0, NO_SESSION_EPOCH, topic(name, Uuid.ZERO_UUID, 0, 7)),
            FIRST_FETCH_WITH_SESSIONS);
    assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), sessionless.errors());
    assertTrue(sessionless.hasWaited(), sessionless + " waits for the partition there is");
  }

  @Test
  void sessionWithAnUnknownTopicWaitsForTheOthersEachTime() throws Exception {
    String name = fresh("idle");
    createTopic(admin, name, 1, Map.of());
    Uuid id = admin.describeTopics(List.of(name)).allTopicNames().get().get(name).topicId();
    FetchTopic unknown = topic("", Uuid.randomUuid(), 0);
    Timed first = ask(fetch(0, 0, topic("", id, 0), unknown), FIRST_FETCH_WITH_TOPIC_IDS);
    assertNotEquals(0, first.response().sessionId());
    assertEquals(List.of(Errors.UNKNOWN_TOPIC_ID), first.errors());
    assertTrue(first.hasWaited(), first + " waits for the partition there is");
    Timed second = ask(fetch(first.response().sessionId(), 1), FIRST_FETCH_WITH_TOPIC_IDS);
    assertEquals(List.of(Errors.UNKNOWN_TOPIC_ID), second.errors(), "it is told until it is gone");
    assertTrue(second.hasWaited(), second + " waits for the partition there is");
  }

  @Test
  void fetchOfNothingButUnknownPartitionsIsAnsweredAtOnce() throws Exception {
    Timed answer =
        ask(
            fetch(0, NO_SESSION_EPOCH, topic(fresh("unknown"), Uuid.ZERO_UUID, 0))
                .setMaxWaitMs(Hang.NEVER_MS),
            FIRST_FETCH_WITH_SESSIONS);
    assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), answer.errors());
  }

  // ---- groups

  @Test
  void unknownGroupIsDescribedWithItsAuthorizedOperations() throws Exception {
    for (int version = 3; version <= 6; version++) {
      var request =
          new DescribeGroupsRequestData()
              .setGroups(List.of(fresh("group")))
              .setIncludeAuthorizedOperations(true);
      var group = client.ask(request, version, DescribeGroupsResponseData.class).groups().get(0);
      assertEquals("Dead", group.groupState());
      assertEquals(
          version < 6 ? Errors.NONE.code() : Errors.GROUP_ID_NOT_FOUND.code(), group.errorCode());
      assertEquals(
          version < 6, group.authorizedOperations() != Integer.MIN_VALUE, "version " + version);
    }
  }

  @Test
  void coordinatorThatIsFoundHasTheMessageOfNoError() throws Exception {
    for (int version = 1; version <= 6; version++) {
      var request = new FindCoordinatorRequestData();
      if (version < 4) {
        request.setKey("group");
      } else {
        request.setCoordinatorKeys(List.of("group"));
      }
      var answer = client.ask(request, version, FindCoordinatorResponseData.class);
      if (version < 4) {
        assertEquals(Errors.NONE.code(), answer.errorCode());
        assertEquals("NONE", answer.errorMessage(), "version " + version);
      } else {
        assertEquals("", answer.coordinators().get(0).errorMessage(), "version " + version);
      }
    }
  }

  // ---- topics

  private static DescribeTopicPartitionsResponseData describe(Cursor cursor, String... topics)
      throws IOException {
    var request =
        new DescribeTopicPartitionsRequestData()
            .setTopics(
                List.of(topics).stream().map(name -> new TopicRequest().setName(name)).toList())
            .setCursor(cursor);
    return client.ask(request, 0, DescribeTopicPartitionsResponseData.class);
  }

  @Test
  void cursorStandsAtATopicThatIsAskedFor() throws Exception {
    String first = fresh("a");
    String second = fresh("b");
    createTopic(admin, first, 1, Map.of());
    createTopic(admin, second, 2, Map.of());
    Cursor atSecond = new Cursor().setTopicName(second).setPartitionIndex(1);
    var page = describe(atSecond, first, second).topics();
    assertEquals(1, page.size());
    assertEquals(1, page.iterator().next().partitions().size());
    var refused = describe(atSecond, first).topics();
    assertEquals(1, refused.size());
    assertEquals(Errors.INVALID_REQUEST.code(), refused.iterator().next().errorCode());
    // When all topics are asked for, the one at the cursor may have been deleted since.
    Cursor atDeleted = new Cursor().setTopicName(first + "-").setPartitionIndex(0);
    assertTrue(
        describe(atDeleted).topics().stream().anyMatch(topic -> topic.name().equals(second)));
  }

  @Test
  void offsetsOfAPartitionThatIsNamedTwiceAreRefused() throws Exception {
    String name = fresh("twice");
    createTopic(admin, name, 2, Map.of());
    List<ListOffsetsTopic> topics = new ArrayList<>();
    for (int[] partitions : new int[][] {{0, 0}, {1}, {0}}) {
      ListOffsetsTopic topic = new ListOffsetsTopic().setName(name);
      for (int partition : partitions) {
        topic
            .partitions()
            .add(new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(-1));
      }
      topics.add(topic);
    }
    var request = new ListOffsetsRequestData().setReplicaId(-1).setTopics(topics);
    var answer = client.ask(request, 5, ListOffsetsResponseData.class);
    assertEquals(1, answer.topics().size());
    Map<Integer, Errors> errors = new TreeMap<>();
    for (var partition : answer.topics().get(0).partitions()) {
      errors.put(partition.partitionIndex(), Errors.forCode(partition.errorCode()));
    }
    assertEquals(Map.of(0, Errors.INVALID_REQUEST, 1, Errors.NONE), errors);
    assertEquals(2, answer.topics().get(0).partitions().size(), "each is answered once");
  }
}
