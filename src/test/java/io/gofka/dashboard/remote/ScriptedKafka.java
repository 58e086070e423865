package io.gofka.dashboard.remote;

import io.gofka.client.Gofka;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeClusterResponse;
import io.gofka.protocol.message.DescribeConfigsRequest;
import io.gofka.protocol.message.DescribeConfigsResponse;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeLogDirsResponse;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.gofka.protocol.message.DescribeProducersResponse;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.gofka.protocol.message.ListTransactionsResponse;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three scripted brokers, and a {@link PolledCluster} that watches them by a clock that the test
 * moves. All logs have the same end. Group {@code g7} is on broker 2, and reads ten partitions of
 * topic {@code t7}, or of an earlier topic if there are fewer topics.
 */
final class ScriptedKafka implements Clock {
  static final int PARTITIONS = 10;
  private static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;

  final ScriptedCluster brokers;
  final PolledCluster cluster;

  /** The errors with which APIs answer. */
  final Map<ApiKey, ErrorCode> errors = new ConcurrentHashMap<>();

  final AtomicLong end = new AtomicLong(100);
  volatile long committed = 100;
  volatile boolean withMembers = true;
  volatile String retentionMs = "1000";
  private final Vertx vertx = TestVertx.create();
  private final Context loop = vertx.getOrCreateContext();
  private final AtomicLong nowMs = new AtomicLong();
  private final Gofka client;
  private final int topics;
  private final int groups;
  private volatile List<OngoingTopicReassignment> reassignments = List.of();

  ScriptedKafka(int topics, int groups) throws Exception {
    this.topics = topics;
    this.groups = groups;
    brokers = new ScriptedCluster(vertx, 3, this::answer);
    brokers.offerOnly(
        List.of(
            ApiKey.API_VERSIONS,
            ApiKey.METADATA,
            ApiKey.LIST_OFFSETS,
            ApiKey.LIST_GROUPS,
            ApiKey.DESCRIBE_GROUPS,
            ApiKey.OFFSET_FETCH,
            ApiKey.DESCRIBE_CONFIGS,
            ApiKey.DESCRIBE_LOG_DIRS));
    IntStream.range(0, topics).forEach(number -> brokers.create("t" + number, PARTITIONS));
    client = Gofka.connect(brokers.node(1).address().toString());
    cluster = new PolledCluster(vertx, client, this);
  }

  @Override
  public long nowMs() {
    return nowMs.get();
  }

  @Override
  public long timestampMs() {
    return FIRST_TIMESTAMP_MS + nowMs();
  }

  /** Not the default, because the client pauses between its searches for transactions. */
  void offerTransactions() {
    brokers.offer(ApiKey.DESCRIBE_PRODUCERS, 0, 0);
    brokers.offer(ApiKey.LIST_TRANSACTIONS, 0, 0);
  }

  /** A reassignment adds broker 4 to {@code t0-0}. A test must offer the API. */
  void reassign() {
    var moving =
        new OngoingPartitionReassignment().replicas(List.of(1, 2, 3, 4)).addingReplicas(List.of(4));
    reassignments = List.of(new OngoingTopicReassignment().name("t0").partitions(List.of(moving)));
    brokers.addReplica(4);
  }

  /** Opens a page, and waits for the first answers. */
  void watch() throws Exception {
    run(() -> cluster.watched(true));
    settle();
  }

  /** Waits for the answers of each second. */
  void pass(int seconds) throws Exception {
    for (int second = 0; second < seconds; second++) {
      jump(1_000);
      settle();
    }
  }

  /** Waits only for the answers at the end of this time. */
  void leap(int seconds) throws Exception {
    jump(1_000L * seconds);
    settle();
  }

  /** Sends what is due after this time, and waits for no answer. */
  void jump(long ms) throws Exception {
    run(
        () -> {
          nowMs.addAndGet(ms);
          cluster.onTick();
        });
  }

  /** New metadata makes other polls due. */
  private void settle() throws Exception {
    Future<?> inFlight = get(cluster::onTick);
    TestLoop.await(inFlight);
    TestLoop.await(get(cluster::onTick));
  }

  void run(Runnable action) throws Exception {
    get(
        () -> {
          action.run();
          return null;
        });
  }

  <T> T get(Supplier<T> question) throws Exception {
    return Hang.await(
        Future.fromCompletionStage(
            CompletableFuture.supplyAsync(question, task -> loop.runOnContext(now -> task.run()))));
  }

  /** The number of requests to all brokers so far. */
  Map<ApiKey, Long> requests() {
    return Stream.of(1, 2, 3)
        .flatMap(id -> brokers.node(id).asked.stream())
        .collect(Collectors.groupingBy(Asked::key, TreeMap::new, Collectors.counting()));
  }

  void close() throws Exception {
    run(cluster::close);
    client.close();
    TestLoop.await(vertx.close());
  }

  private ApiMessage answer(int brokerId, Asked asked) {
    short error = errors.getOrDefault(asked.key(), ErrorCode.NONE).code();
    return switch (asked.key()) {
      case LIST_OFFSETS -> offsets((ListOffsetsRequest) asked.request(), error);
      case LIST_GROUPS -> listed(brokerId).errorCode(error);
      case DESCRIBE_GROUPS -> described((DescribeGroupsRequest) asked.request(), error);
      case OFFSET_FETCH -> committed((OffsetFetchRequest) asked.request());
      case DESCRIBE_CONFIGS -> settings((DescribeConfigsRequest) asked.request(), error);
      case DESCRIBE_LOG_DIRS -> directories().errorCode(error);
      case LIST_PARTITION_REASSIGNMENTS ->
          new ListPartitionReassignmentsResponse().topics(reassignments);
      case DESCRIBE_QUORUM -> quorum();
      case DESCRIBE_CLUSTER -> new DescribeClusterResponse();
      case DESCRIBE_PRODUCERS -> new DescribeProducersResponse();
      default -> new ListTransactionsResponse();
    };
  }

  private ListOffsetsResponse offsets(ListOffsetsRequest request, short error) {
    var answer = new ListOffsetsResponse();
    for (var topic : request.topics()) {
      var found = new ListOffsetsResponse.ListOffsetsTopicResponse().name(topic.name());
      for (var asked : topic.partitions()) {
        // A search by time is refused, so the age of a record that nobody saw arrive is unknown.
        found
            .partitions()
            .add(
                new ListOffsetsResponse.ListOffsetsPartitionResponse()
                    .partitionIndex(asked.partitionIndex())
                    .errorCode(asked.timestamp() < 0 ? error : ErrorCode.KAFKA_STORAGE_ERROR.code())
                    .offset(asked.timestamp() == -1 ? end.get() : 0));
      }
      answer.topics().add(found);
    }
    return answer;
  }

  /** Node 1 leads, and has never heard of node 3. A test must offer the API. */
  private DescribeQuorumResponse quorum() {
    var log = new DescribeQuorumResponse.PartitionData().leaderId(1);
    for (int id = 1; id <= 3; id++) {
      log.currentVoters()
          .add(
              new DescribeQuorumResponse.ReplicaState()
                  .replicaId(id)
                  .logEndOffset(id == 3 ? -1 : 5)
                  .lastFetchTimestamp(id == 3 ? -1 : timestampMs()));
    }
    return new DescribeQuorumResponse()
        .topics(List.of(new DescribeQuorumResponse.TopicData().partitions(List.of(log))));
  }

  private ListGroupsResponse listed(int brokerId) {
    var answer = new ListGroupsResponse();
    for (int number = brokerId - 1; number < groups; number += 3) {
      answer
          .groups()
          .add(new ListGroupsResponse.ListedGroup().groupId("g" + number).protocolType("consumer"));
    }
    return answer;
  }

  private DescribeGroupsResponse described(DescribeGroupsRequest request, short error) {
    var answer = new DescribeGroupsResponse();
    for (String id : request.groups()) {
      var group =
          new DescribeGroupsResponse.DescribedGroup()
              .groupId(id)
              .errorCode(error)
              .groupState("Empty");
      if (withMembers) {
        group
            .groupState("Stable")
            .members()
            .add(new DescribeGroupsResponse.DescribedGroupMember().memberId("m"));
      }
      answer.groups().add(group);
    }
    return answer;
  }

  /** An old version of the request finds no offsets. */
  private OffsetFetchResponse committed(OffsetFetchRequest request) {
    var answer = new OffsetFetchResponse();
    for (var group : request.groups()) {
      String name = "t" + Integer.parseInt(group.groupId().substring(1)) % topics;
      var topic =
          new OffsetFetchResponse.OffsetFetchResponseTopics()
              .name(name)
              .topicId(brokers.topicId(name));
      for (int index = 0; index < PARTITIONS; index++) {
        topic
            .partitions()
            .add(
                new OffsetFetchResponse.OffsetFetchResponsePartitions()
                    .partitionIndex(index)
                    .committedOffset(committed));
      }
      answer
          .groups()
          .add(
              new OffsetFetchResponse.OffsetFetchResponseGroup()
                  .groupId(group.groupId())
                  .topics(List.of(topic)));
    }
    return answer;
  }

  private DescribeConfigsResponse settings(DescribeConfigsRequest request, short error) {
    var own =
        new DescribeConfigsResourceResult()
            .name("retention.ms")
            .value(retentionMs)
            .configSource((byte) 1);
    var ofFile =
        new DescribeConfigsResourceResult()
            .name("min.insync.replicas")
            .value("3")
            .configSource((byte) 4);
    var answer = new DescribeConfigsResponse();
    for (var topic : request.resources()) {
      answer
          .results()
          .add(
              new DescribeConfigsResult()
                  .resourceName(topic.resourceName())
                  .errorCode(error)
                  .configs(error == 0 ? List.of(own, ofFile) : List.of()));
    }
    return answer;
  }

  private DescribeLogDirsResponse directories() {
    var directory = new DescribeLogDirsResult().logDir("/data");
    for (int number = 0; number < topics; number++) {
      var topic = new DescribeLogDirsResponse.DescribeLogDirsTopic().name("t" + number);
      for (int index = 0; index < PARTITIONS; index++) {
        topic
            .partitions()
            .add(new DescribeLogDirsPartition().partitionIndex(index).partitionSize(7));
      }
      directory.topics().add(topic);
    }
    return new DescribeLogDirsResponse().results(List.of(directory));
  }
}
