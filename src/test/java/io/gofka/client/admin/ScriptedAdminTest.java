package io.gofka.client.admin;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupLag;
import io.gofka.client.NewTopic;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedCluster.Received;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DescribeConfigsResponse;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.support.HeldTimers;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Errors, old versions and large numbers, which a real broker doesn't show on demand. */
@InLongRuns
class ScriptedAdminTest {

  private final Vertx vertx = Vertx.vertx();
  private final Queue<ErrorCode> creations = new ArrayDeque<>();
  private final Queue<ErrorCode> descriptions = new ArrayDeque<>();
  private final long newestTimestampMs = System.currentTimeMillis();
  private int coordinator = 1;
  private int failingSearches;
  private volatile boolean vanishes;
  private volatile boolean hasManyGroups;
  private ScriptedCluster nodes;
  private Gofka kafka;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 3, this::answer);
    nodes.controller(2);
    kafka =
        Gofka.connect(
            nodes.addresses().stream().map(HostPort::toString).collect(Collectors.joining(",")));
  }

  @AfterEach
  void stop() {
    kafka.close();
    vertx.close().await();
  }

  private synchronized ApiMessage answer(int nodeId, Asked asked) {
    return switch (asked.key()) {
      case CREATE_TOPICS -> vanishes ? vanish() : create((CreateTopicsRequest) asked.request());
      case DESCRIBE_CONFIGS -> defaultReplicas();
      case FIND_COORDINATOR -> nodes.coordinator(coordinator, asked);
      case LIST_GROUPS -> listGroups(nodeId);
      case DESCRIBE_GROUPS ->
          hasManyGroups ? describe((DescribeGroupsRequest) asked.request()) : describeGroup();
      case OFFSET_FETCH ->
          hasManyGroups ? committed((OffsetFetchRequest) asked.request()) : committed();
      case LIST_OFFSETS -> offsets((ListOffsetsRequest) asked.request());
      case FETCH -> notAllowed((FetchRequest) asked.request());
      default -> null;
    };
  }

  /** The node may have created the topic, and nobody can tell any more. */
  private ApiMessage vanish() {
    vertx.executeBlocking(
        () -> {
          for (int id = 1; id <= 3; id++) {
            nodes.stop(id);
          }
          return null;
        });
    return null;
  }

  private CreateTopicsResponse create(CreateTopicsRequest request) {
    var topic = request.topics().get(0);
    ErrorCode error = Optional.ofNullable(creations.poll()).orElse(ErrorCode.NONE);
    if (error == ErrorCode.NONE || error == ErrorCode.REQUEST_TIMED_OUT) {
      nodes.create(topic.name(), topic.numPartitions());
    }
    return new CreateTopicsResponse()
        .topics(
            List.of(
                new CreatableTopicResult()
                    .name(topic.name())
                    .errorCode(error.code())
                    .errorMessage(error == ErrorCode.NONE ? null : "because of " + error)));
  }

  private static DescribeConfigsResponse defaultReplicas() {
    return new DescribeConfigsResponse()
        .results(
            List.of(
                new DescribeConfigsResult()
                    .configs(
                        List.of(
                            new DescribeConfigsResourceResult()
                                .name("default.replication.factor")
                                .value("2")))));
  }

  private DescribeGroupsResponse describeGroup() {
    ErrorCode error = Optional.ofNullable(descriptions.poll()).orElse(ErrorCode.NONE);
    if (error == ErrorCode.NOT_COORDINATOR) {
      coordinator = 3;
    }
    return new DescribeGroupsResponse()
        .groups(
            List.of(
                new DescribedGroup()
                    .groupId("g")
                    .groupState("Stable")
                    .protocolType("consumer")
                    .errorCode(error.code())));
  }

  // ---- Topics

  @Test
  void topicIsCreatedByTheController() {
    creations.addAll(List.of(ErrorCode.NOT_CONTROLLER, ErrorCode.NONE));
    await(kafka.admin().ensureTopic("new", 3));
    assertEquals(
        List.of(2, 2),
        nodes.received(ApiKey.CREATE_TOPICS).stream().map(Received::nodeId).toList());
  }

  @Test
  void topicThatSomebodyElseCreatesMeanwhileIsFine() {
    creations.add(ErrorCode.REQUEST_TIMED_OUT);
    await(kafka.admin().ensureTopic("new", 3));
    await(kafka.admin().ensureTopic("new", 4));
    assertEquals(1, nodes.received(ApiKey.CREATE_TOPICS).size());
  }

  @Test
  void outcomeIsUnknownWhenOnlyTheFirstAttemptCouldBeSent() {
    vanishes = true;
    int timeoutMs = 1_000;
    var timers = new HeldTimers(vertx);
    timers.holdFrom(timeoutMs);
    try (Gofka hasty =
        Gofka.builder(nodes.addresses().get(0).toString())
            .vertx(timers)
            .properties(Map.of("request.timeout.ms", timeoutMs))
            .connect()) {
      var created = hasty.admin().ensureTopic("new", 3).subscribeAsCompletionStage();
      Await.until("the request arrives", () -> !nodes.received(ApiKey.CREATE_TOPICS).isEmpty());
      timers.release();
      var failed =
          assertThrows(
              GofkaException.Unavailable.class,
              () -> await(Uni.createFrom().completionStage(created)));
      assertTrue(failed.outcomeUnknown(), failed.getMessage());
    }
  }

  @Test
  void refusalContainsTheReasonOfTheBroker() {
    creations.add(ErrorCode.POLICY_VIOLATION);
    var refused =
        assertThrows(
            GofkaException.Refused.class, () -> await(kafka.admin().ensureTopic("new", 3)));
    assertEquals("topic new can't be created: because of POLICY_VIOLATION", refused.getMessage());
    assertEquals(Optional.of("POLICY_VIOLATION"), refused.code());
  }

  @Test
  void topicIsReadyWhenEveryPartitionHasALeader() {
    nodes.create("leaderless", 2);
    nodes.lead(new TopicPartition("leaderless", 1), -1);
    CompletableFuture<Void> ready =
        kafka.admin().ensureTopic("leaderless", 2).subscribeAsCompletionStage();
    Await.until(
        "each node is asked again",
        () -> IntStream.rangeClosed(1, 3).allMatch(id -> nodes.node(id).asked.size() > 5));
    assertFalse(ready.isDone());
    nodes.lead(new TopicPartition("leaderless", 1), 3);
    ready.join();
  }

  /** Until Kafka 2.3, a client had to know how many replicas it wants. */
  @Test
  void oldBrokersGetTheirOwnDefaultForReplicas() {
    nodes.offer(ApiKey.CREATE_TOPICS, 2, 3);
    await(kafka.admin().ensureTopic("new", 3));
    await(kafka.admin().ensureTopic(NewTopic.of("other", 3).replicas(1)));
    assertEquals(
        List.of(2, 1),
        nodes.received(ApiKey.CREATE_TOPICS).stream()
            .map(one -> (CreateTopicsRequest) one.asked().request())
            .map(request -> (int) request.topics().get(0).replicationFactor())
            .toList());
  }

  // ---- Groups

  @Test
  void groupIsAskedForWhereItHasMovedTo() {
    nodes.offerOnly(
        List.of(
            ApiKey.API_VERSIONS, ApiKey.METADATA, ApiKey.FIND_COORDINATOR, ApiKey.DESCRIBE_GROUPS));
    descriptions.addAll(
        List.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode.NOT_COORDINATOR, ErrorCode.NONE));
    assertEquals("g", await(kafka.admin().group("g")).name());
    assertEquals(
        List.of(1, 1, 3),
        nodes.received(ApiKey.DESCRIBE_GROUPS).stream().map(Received::nodeId).toList());
  }

  // ---- Lag: all partitions have 100 records, written every second until now

  private static final int MANY = 10_000;
  private static final long END = 100;

  /** Everything is committed but the last records: one of the first partition, two of the next… */
  private OffsetFetchResponse committed() {
    return new OffsetFetchResponse()
        .groups(
            List.of(
                new OffsetFetchResponse.OffsetFetchResponseGroup()
                    .groupId("g")
                    .topics(
                        List.of(
                            new OffsetFetchResponse.OffsetFetchResponseTopics()
                                .name("many")
                                .topicId(nodes.topicId("many"))
                                .partitions(
                                    IntStream.range(0, MANY)
                                        .mapToObj(
                                            id ->
                                                new OffsetFetchResponse
                                                        .OffsetFetchResponsePartitions()
                                                    .partitionIndex(id)
                                                    .committedOffset(END - 1 - id % 50))
                                        .toList())))));
  }

  private ListOffsetsResponse offsets(ListOffsetsRequest request) {

    return new ListOffsetsResponse()
        .topics(
            request.topics().stream()
                .map(
                    topic ->
                        new ListOffsetsResponse.ListOffsetsTopicResponse()
                            .name(topic.name())
                            .partitions(
                                topic.partitions().stream()
                                    .map(
                                        each ->
                                            new ListOffsetsResponse.ListOffsetsPartitionResponse()
                                                .partitionIndex(each.partitionIndex())
                                                .errorCode(errorOfSearch(each).code())
                                                .offset(offset(each.timestamp())))
                                    .toList()))
                .toList());
  }

  private ErrorCode errorOfSearch(ListOffsetsRequest.ListOffsetsPartition asked) {
    return asked.timestamp() >= 0 && asked.partitionIndex() == 1 && failingSearches-- > 0
        ? ErrorCode.KAFKA_STORAGE_ERROR
        : ErrorCode.NONE;
  }

  private long offset(long timestamp) {
    if (timestamp < 0) {
      return timestamp == -2 ? 0 : END;
    }
    return Math.max(0, END - Math.max(0, newestTimestampMs - timestamp) / 1000);
  }

  /** This user may see the topic, but not read it. */
  private FetchResponse notAllowed(FetchRequest request) {
    return new FetchResponse()
        .responses(
            request.topics().stream()
                .map(
                    topic ->
                        new FetchResponse.FetchableTopicResponse()
                            .topic("many")
                            .topicId(topic.topicId())
                            .partitions(
                                topic.partitions().stream()
                                    .map(
                                        each ->
                                            new FetchResponse.PartitionData()
                                                .partitionIndex(each.partition())
                                                .errorCode(
                                                    ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()))
                                    .toList()))
                .toList());
  }

  @Test
  void lagOfManyPartitionsTakesFewRequests() {
    nodes.create("many", MANY);
    GroupLag lag = await(kafka.admin().lag("g"));
    assertEquals(MANY, lag.partitions().size());
    assertEquals(IntStream.range(0, MANY).mapToLong(id -> 1 + id % 50).sum(), lag.records());
    long passedSeconds = (System.currentTimeMillis() - newestTimestampMs) / 1_000;
    // The oldest was 50 s old at the start; an estimate is between half of its age and its age.
    assertTrue(
        lag.time().toSeconds() >= 25 && lag.time().toSeconds() <= 51 + passedSeconds,
        lag.time()::toString);
    assertTrue(nodes.received.size() < 100, () -> nodes.received.size() + " requests");
  }

  private synchronized void failSearchesOfTheSecondPartition(int count) {
    failingSearches = count;
  }

  @Test
  void partitionThatCannotBeReadLacksOnlyItsAge() {
    nodes.create("many", 3);
    failSearchesOfTheSecondPartition(Integer.MAX_VALUE);
    MeasuredLag measured = await(Tools.of(kafka).groups().measuredLag("g")).value();
    assertEquals("[many-1]", measured.withoutAge().toString());
    assertEquals(6, measured.lag().records());
    assertTrue(measured.lag().partitions().get(2).time().toSeconds() >= 1, measured::toString);
  }

  @Test
  void lagWaitsForAnAgeThatCannotBeRead() {
    nodes.create("many", 3);
    failSearchesOfTheSecondPartition(2);
    GroupLag lag = await(kafka.admin().lag("g"));
    assertTrue(lag.partitions().get(1).time().toSeconds() >= 1, lag::toString);
  }

  // ---- Many groups: each is called by the number of records that it is behind

  private static final int GROUPS = 99;

  private static ListGroupsResponse listGroups(int nodeId) {
    return new ListGroupsResponse()
        .groups(
            IntStream.rangeClosed(1, GROUPS)
                .filter(number -> 1 + number % 3 == nodeId)
                .mapToObj(number -> new ListGroupsResponse.ListedGroup().groupId("" + number))
                .toList());
  }

  private static DescribeGroupsResponse describe(DescribeGroupsRequest request) {
    return new DescribeGroupsResponse()
        .groups(
            request.groups().stream()
                .map(
                    name ->
                        new DescribeGroupsResponse.DescribedGroup()
                            .groupId(name)
                            .groupState("Empty"))
                .toList());
  }

  private OffsetFetchResponse committed(OffsetFetchRequest request) {
    OffsetFetchResponse response = new OffsetFetchResponse();
    if (request.groups().isEmpty()) {
      var partition =
          new OffsetFetchResponse.OffsetFetchResponsePartition()
              .committedOffset(END - Long.parseLong(request.groupId()));
      var topic = new OffsetFetchResponse.OffsetFetchResponseTopic().name("many");
      return response.topics(List.of(topic.partitions(List.of(partition))));
    }
    short error = Optional.ofNullable(descriptions.poll()).orElse(ErrorCode.NONE).code();
    for (var group : request.groups()) {
      var partition =
          new OffsetFetchResponse.OffsetFetchResponsePartitions()
              .committedOffset(END - Long.parseLong(group.groupId()));
      var topic =
          new OffsetFetchResponse.OffsetFetchResponseTopics()
              .name("many")
              .topicId(nodes.topicId("many"))
              .partitions(List.of(partition));
      response
          .groups()
          .add(
              new OffsetFetchResponse.OffsetFetchResponseGroup()
                  .groupId(group.groupId())
                  .errorCode(error)
                  .topics(List.of(topic)));
    }
    return response;
  }

  private void assertEachGroupHasItsLag() {
    hasManyGroups = true;
    nodes.create("many", 1);
    List<GroupWithLag> all = await(Tools.of(kafka).groups().listWithLag()).value();
    assertEquals(GROUPS, all.size());
    all.forEach(each -> assertEquals(each.group().name(), "" + each.measured().lag().records()));
  }

  @Test
  void lagOfAllGroupsTakesOneRequestToEachCoordinator() {
    assertEachGroupHasItsLag();
    assertEquals(3, nodes.received(ApiKey.OFFSET_FETCH).size());
    assertTrue(nodes.received.size() < GROUPS, () -> nodes.received.size() + " requests");
  }

  @Test
  void lagOfAllGroupsIsAskedForAgainWhenOneHasMoved() {
    descriptions.add(ErrorCode.NOT_COORDINATOR);
    assertEachGroupHasItsLag();
    assertTrue(descriptions.isEmpty());
  }

  @Test
  void oldBrokersAreAskedForOneGroupAfterTheOther() {
    nodes.offer(ApiKey.OFFSET_FETCH, 2, 7);
    assertEachGroupHasItsLag();
    assertEquals(GROUPS, nodes.received(ApiKey.OFFSET_FETCH).size());
  }
}
