package io.gofka.broker.api.share;

import static io.gofka.coordinator.share.session.SessionRequest.CLOSE;
import static io.gofka.coordinator.share.session.SessionRequest.OPEN;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.Principal;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Batch;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.session.ShareSessionVerticle;
import io.gofka.platform.bus.Address;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.ShareAcknowledgeRequest;
import io.gofka.protocol.message.ShareAcknowledgeResponse;
import io.gofka.protocol.message.ShareFetchRequest;
import io.gofka.protocol.message.ShareFetchResponse;
import io.gofka.support.TestLoop;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * ShareFetch and ShareAcknowledge with real sessions, and share partitions that follow a script.
 */
class ShareHandlersTest {
  private static final int LOCK_MS = 12_345;
  private static final int MAX_BYTES = 2_000;
  private static final byte ACCEPT = 1;
  private static final byte RENEW = 4;
  private static final long CONNECTION = AdminBroker.CONNECTION.id();

  /** What the share partitions were asked, in its order. */
  private static final BlockingQueue<Object> ASKED = new LinkedBlockingQueue<>();

  private static AdminBroker broker;
  private static UUID topicId;
  private static volatile ErrorCode error;
  private static volatile Promise<Void> wait;

  private ShareFetchHandler fetches;
  private ShareAcknowledgeHandler acknowledges;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    broker =
        new AdminBroker(
            directory,
            Map.of("group.share.max.share.sessions", "1", "fetch.max.bytes", "" + MAX_BYTES));
    BrokerContext context = broker.context;
    var create = new CreateTopicsRequest();
    create
        .topics()
        .add(
            new CreateTopicsRequest.CreatableTopic()
                .name("jobs")
                .numPartitions(2)
                .replicationFactor((short) 1));
    var created =
        broker.ask(new CreateTopicsHandler(context), create, 7, CreateTopicsResponse::read);
    topicId = created.topics().get(0).topicId();
    var sessions =
        new ShareSessionVerticle(context.bus(), context.shards(), context.config().get());
    TestLoop.await(context.vertx().deployVerticle(sessions));
    serve(ShareAddresses.SHARE_ACQUIRE, asked -> wait.future().map(over -> acquire(asked)));
    serve(
        ShareAddresses.SHARE_ACKNOWLEDGE,
        asked ->
            Future.succeededFuture(
                new AcknowledgeRecords.Reply(acknowledge(asked.partitions()), LOCK_MS)));
    serve(ShareAddresses.SHARE_END_WAIT, asked -> Future.succeededFuture());
    serve(ShareAddresses.SHARE_RELEASE, asked -> Future.succeededFuture());
  }

  private static <Q, R> void serve(Address<Q, R> address, Function<Q, Future<R>> answer)
      throws Exception {
    Function<Q, Future<R>> noted =
        asked -> {
          ASKED.add(asked);
          return answer.apply(asked);
        };
    broker.loop.run(() -> broker.context.bus().serve(address.at(0), noted));
  }

  /** Partition 0 always has offsets 5 to 7, in 3 bytes. */
  private static AcquireRecords.Reply acquire(AcquireRecords asked) {
    var results =
        asked.partitions().stream()
            .filter(partition -> partition.partition() == 0)
            .map(
                partition ->
                    new AcquireRecords.Result(
                        partition,
                        error,
                        Optional.empty(),
                        Payload.of(Unpooled.wrappedBuffer(new byte[3])),
                        List.of(new AcquireRecords.Range(5, 7, 2))))
            .toList();
    return new AcquireRecords.Reply(acknowledge(asked.acknowledgements()), results, LOCK_MS);
  }

  private static List<AcknowledgeRecords.Result> acknowledge(
      List<AcknowledgeRecords.Partition> asked) {
    return asked.stream()
        .map(one -> new AcknowledgeRecords.Result(one.partition(), error, Optional.empty()))
        .toList();
  }

  @AfterAll
  static void stop() throws Exception {
    broker.close();
  }

  @BeforeEach
  void reset() throws Exception {
    broker.loop.run(
        () -> broker.context.bus().request(ShareAddresses.SHARE_CONNECTION_CLOSED, CONNECTION));
    ASKED.clear();
    error = ErrorCode.NONE;
    wait = broker.loop.promise();
    wait.complete();
    use(broker.context);
  }

  /** Handlers as another data loop has them. */
  private void use(BrokerContext context) {
    var members = new ShareMembers(context);
    fetches = new ShareFetchHandler(context, members);
    acknowledges = new ShareAcknowledgeHandler(context, members);
  }

  private static ShareFetchRequest fetch(int epoch, int... partitions) {
    var request =
        new ShareFetchRequest().groupId("g").memberId("ann").shareSessionEpoch(epoch).maxRecords(9);
    for (int partition : partitions) {
      with(request, topicId, partition);
    }
    return request;
  }

  /** Adds a partition, and for each type a batch of offsets 5 to 7. */
  private static ShareFetchRequest with(
      ShareFetchRequest request, UUID topic, int index, byte... types) {
    var partition = new ShareFetchRequest.FetchPartition().partitionIndex(index);
    for (byte type : types) {
      var batch = new ShareFetchRequest.AcknowledgementBatch().firstOffset(5).lastOffset(7);
      partition.acknowledgementBatches().add(batch.acknowledgeTypes(List.of(type)));
    }
    request
        .topics()
        .add(new ShareFetchRequest.FetchTopic().topicId(topic).partitions(List.of(partition)));
    return request;
  }

  private static ShareAcknowledgeRequest acknowledgement(int epoch, byte type) {
    var batch = new ShareAcknowledgeRequest.AcknowledgementBatch().firstOffset(5).lastOffset(7);
    var partition = new ShareAcknowledgeRequest.AcknowledgePartition();
    partition.acknowledgementBatches().add(batch.acknowledgeTypes(List.of(type)));
    var topic = new ShareAcknowledgeRequest.AcknowledgeTopic().topicId(topicId);
    return new ShareAcknowledgeRequest()
        .groupId("g")
        .memberId("ann")
        .shareSessionEpoch(epoch)
        .topics(List.of(topic.partitions(List.of(partition))));
  }

  private ShareFetchResponse send(ShareFetchRequest request) throws Exception {
    return broker.ask(fetches, request, 2, ShareFetchResponse::read);
  }

  private ShareAcknowledgeResponse send(ShareAcknowledgeRequest request) throws Exception {
    return broker.ask(acknowledges, request, 2, ShareAcknowledgeResponse::read);
  }

  private void open(int... partitions) throws Exception {
    assertEquals(ErrorCode.NONE.code(), send(fetch(OPEN, partitions)).errorCode());
    ASKED.clear();
  }

  private static <T> T asked(Class<T> type) throws InterruptedException {
    return assertInstanceOf(type, ASKED.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  /** For each partition its index, its error, and that of its acknowledgements. */
  private static List<String> errors(ShareFetchResponse response) {
    return response.responses().stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(
            one ->
                "%d %s %s"
                    .formatted(
                        one.partitionIndex(),
                        ErrorCode.of(one.errorCode()),
                        ErrorCode.of(one.acknowledgeErrorCode())))
        .sorted()
        .toList();
  }

  private static ErrorCode errorOf(ShareAcknowledgeResponse response) {
    return ErrorCode.of(response.responses().get(0).partitions().get(0).errorCode());
  }

  private static List<Integer> indexes(AcquireRecords asked) {
    return asked.partitions().stream().map(TopicIdPartition::partition).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void fetchReturnsRecordsWithTheirRangesAndLockDuration(int version) throws Exception {
    var response = broker.ask(fetches, fetch(OPEN, 0, 1), version, ShareFetchResponse::read);
    assertEquals(List.of("0 NONE NONE", "1 NONE NONE"), errors(response));
    assertEquals(LOCK_MS, response.acquisitionLockTimeoutMs());
    var partition = response.responses().get(0).partitions().get(0);
    assertEquals(3, partition.records().size());
    var range = new ShareFetchResponse.AcquiredRecords().firstOffset(5).lastOffset(7);
    assertEquals(List.of(range.deliveryCount((short) 2)), partition.acquiredRecords());
    var acknowledged =
        broker.ask(
            acknowledges, acknowledgement(1, ACCEPT), version, ShareAcknowledgeResponse::read);
    assertEquals(ErrorCode.NONE, errorOf(acknowledged));
  }

  @Test
  void onlyTheFetchThatOpensASessionAnswersForPartitionsWithoutRecords() throws Exception {
    var opened = send(fetch(OPEN, 1));
    assertEquals(List.of("1 NONE NONE"), errors(opened));
    assertEquals(0, opened.responses().get(0).partitions().get(0).records().size());
    assertEquals(List.of(), errors(send(fetch(1))));
  }

  @Test
  void sessionWithManyPartitionsThatDoNotExistTakesNoRoom() throws Exception {
    var unknown = fetch(OPEN, IntStream.range(0, 1_000).toArray()).memberId("bob");
    assertEquals(ErrorCode.SHARE_SESSION_LIMIT_REACHED.code(), send(unknown).errorCode());
    open(0);
  }

  @Test
  void sizeAndWaitAreBoundedByTheBroker() throws Exception {
    int huge = Integer.MAX_VALUE;
    send(fetch(OPEN, 0).batchSize(4).minBytes(huge).maxWaitMs(huge).shareAcquireMode((byte) 1));
    assertEquals(
        new Limits(9, 4, MAX_BYTES, MAX_BYTES, 300_000, Mode.RECORD_LIMIT),
        asked(AcquireRecords.class).limits());
  }

  @Test
  void forgottenPartitionIsAcknowledgedButNotFetched() throws Exception {
    open(0, 1);
    var request = with(fetch(1), topicId, 0, ACCEPT);
    var forgotten = new ShareFetchRequest.ForgottenTopic().topicId(topicId).partitions(List.of(0));

    assertEquals(
        List.of("0 NONE NONE"), errors(send(request.forgottenTopicsData(List.of(forgotten)))));
    var asked = asked(AcquireRecords.class);
    assertEquals(List.of(1), indexes(asked));
    assertEquals(
        List.of(new Batch(5, 7, List.of(AcknowledgeRecords.Type.ACCEPT))),
        asked.acknowledgements().get(0).batches());
  }

  @Test
  void mistakeRefusesOnlyItsOwnPartition() throws Exception {
    open();
    var request = with(fetch(1), topicId, 0, ACCEPT);
    with(request, topicId, 1, ACCEPT, (byte) 5);
    with(request, topicId, 2, ACCEPT);
    with(request, new UUID(9, 9), 3, ACCEPT);

    assertEquals(
        List.of(
            "0 NONE NONE",
            "1 NONE INVALID_REQUEST",
            "2 UNKNOWN_TOPIC_OR_PARTITION UNKNOWN_TOPIC_OR_PARTITION",
            "3 UNKNOWN_TOPIC_ID UNKNOWN_TOPIC_ID"),
        errors(send(request)));
    assertEquals(1, asked(AcquireRecords.class).acknowledgements().size());
  }

  @Test
  void invalidRequestsReachNoPartition() throws Exception {
    for (ShareFetchRequest invalid :
        List.of(
            fetch(OPEN, 0).groupId(null),
            fetch(OPEN, 0).groupId(""),
            fetch(OPEN, 0).groupId("x".repeat(1_001)),
            fetch(OPEN, 0).memberId(null),
            fetch(OPEN, 0).memberId("x".repeat(37)),
            fetch(OPEN, 0).shareAcquireMode((byte) 2),
            fetch(OPEN, 0).isRenewAck(true),
            with(fetch(OPEN), topicId, 0, ACCEPT))) {
      assertEquals(ErrorCode.INVALID_REQUEST.code(), send(invalid).errorCode(), invalid::toString);
    }
    assertEquals(
        ErrorCode.INVALID_SHARE_SESSION_EPOCH.code(),
        send(acknowledgement(OPEN, ACCEPT)).errorCode());
    assertEquals(
        ErrorCode.SHARE_SESSION_NOT_FOUND.code(), send(acknowledgement(CLOSE, ACCEPT)).errorCode());
    assertEquals(List.of(), List.copyOf(ASKED));
  }

  @Test
  void renewalNeedsItsFlagAndFetchesNothing() throws Exception {
    open(0);
    var renewal = with(fetch(1), topicId, 0, RENEW).isRenewAck(true).maxRecords(0).maxBytes(0);
    assertEquals(List.of("0 NONE NONE"), errors(send(renewal)));
    assertEquals(List.of(), indexes(asked(AcquireRecords.class)));

    assertEquals(ErrorCode.INVALID_REQUEST, errorOf(send(acknowledgement(2, RENEW))));
    var renewed = send(acknowledgement(3, RENEW).isRenewAck(true));
    assertEquals(ErrorCode.NONE, errorOf(renewed));
    assertEquals(LOCK_MS, renewed.acquisitionLockTimeoutMs());
  }

  @Test
  void partitionOfTheSessionIsRefusedOnceItsTopicMayNotBeRead() throws Exception {
    open(0);
    use(broker.context.withAuthorizer(new RefusingAuthorizer("READ TOPIC jobs"::equals)));

    var response = send(fetch(1));
    assertEquals(List.of("0 TOPIC_AUTHORIZATION_FAILED NONE"), errors(response));
    assertFalse(response.toString().contains("jobs"));
    assertEquals(List.of(), indexes(asked(AcquireRecords.class)));
    assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED, errorOf(send(acknowledgement(2, ACCEPT))));
    assertEquals(List.of(), asked(AcknowledgeRecords.class).partitions());
  }

  @Test
  void wrongLeaderIsAnsweredWithTheCurrentOneAndItsAddress() throws Exception {
    error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
    var fetched = send(fetch(OPEN, 0));
    assertEquals(1, fetched.responses().get(0).partitions().get(0).currentLeader().leaderId());
    var node = new ShareFetchResponse.NodeEndpoint().nodeId(1).host("127.0.0.7").port(9092);
    assertEquals(List.of(node.rack("rack-a")), fetched.nodeEndpoints());

    var acknowledged = send(acknowledgement(1, ACCEPT));
    assertEquals(1, acknowledged.responses().get(0).partitions().get(0).currentLeader().leaderId());
    assertEquals(9092, acknowledged.nodeEndpoints().get(0).port());
  }

  @Test
  void sessionsAreLimitedForAllLoopsTogetherAndTheRefusalIsDelayed() throws Exception {
    open(0);
    use(broker.context);
    long beginNanos = System.nanoTime();
    var refused = send(fetch(OPEN, 0).memberId("bob").maxWaitMs(50));

    assertEquals(ErrorCode.SHARE_SESSION_LIMIT_REACHED.code(), refused.errorCode());
    assertTrue(System.nanoTime() - beginNanos >= TimeUnit.MILLISECONDS.toNanos(50));
  }

  @Test
  void closingAcknowledgesBeforeItReleases() throws Exception {
    open(0);
    assertEquals(ErrorCode.NONE, errorOf(send(acknowledgement(CLOSE, ACCEPT))));
    asked(AcknowledgeRecords.class);
    asked(ReleaseRecords.class);

    open(0);
    assertEquals(List.of("0 NONE NONE"), errors(send(with(fetch(CLOSE), topicId, 0, ACCEPT))));
    assertEquals(List.of(), indexes(asked(AcquireRecords.class)));
    asked(ReleaseRecords.class);
  }

  @Test
  void closedConnectionEndsItsSessionAndReleasesItsRecords() throws Exception {
    open(0);
    broker.loop.run(this::closeConnection);

    assertEquals("ann", asked(ReleaseRecords.class).member().memberId());
    assertEquals(ErrorCode.SHARE_SESSION_NOT_FOUND.code(), send(fetch(1)).errorCode());
  }

  @Test
  void recordsThatAWaitingFetchGetsWhileItsConnectionClosesAreReleasedToo() throws Exception {
    wait = broker.loop.promise();
    broker.loop.begin(() -> begin(fetch(OPEN, 0), CONNECTION));
    long acquireId = asked(AcquireRecords.class).acquireId();
    broker.loop.run(this::closeConnection);
    assertEquals(acquireId, asked(AcquireRecords.EndWait.class).acquireId());
    // A round trip to the sessions: a release that came too early would be there afterwards.
    broker.loop.run(() -> broker.context.bus().request(ShareAddresses.SHARE_CONNECTION_CLOSED, 9L));
    assertEquals(List.of(), List.copyOf(ASKED));

    wait.complete();
    asked(ReleaseRecords.class);
  }

  @Test
  void requestOfAConnectionThatHasJustClosedAcknowledgesButAcquiresNothing() throws Exception {
    open(0);
    var last = with(fetch(1), topicId, 0, ACCEPT);
    broker.loop.run(() -> Future.all(begin(last, CONNECTION), closeConnection()));

    var asked = asked(AcquireRecords.class);
    assertEquals(1, asked.acknowledgements().size());
    assertEquals(List.of(), indexes(asked));
    asked(ReleaseRecords.class);
  }

  @Test
  void memberThatConnectsAgainLosesItsRecordsBeforeItAcquiresNewOnes() throws Exception {
    broker.loop.run(() -> begin(fetch(OPEN, 0), CONNECTION + 1));
    ASKED.clear();
    send(fetch(OPEN, 0));

    asked(ReleaseRecords.class);
    asked(AcquireRecords.class);
  }

  private Future<Reply> begin(ShareFetchRequest request, long connectionId) {
    var usual = AdminBroker.CONNECTION;
    var connection =
        new RequestContext.Connection(
            connectionId, usual.listener(), usual.local(), usual.remote());
    return fetches.handle(
        request, new RequestContext((short) 2, "test", connection, Principal.ANONYMOUS));
  }

  private Future<Void> closeConnection() {
    fetches.connectionClosed(CONNECTION);
    acknowledges.connectionClosed(CONNECTION);
    return Future.succeededFuture();
  }
}
