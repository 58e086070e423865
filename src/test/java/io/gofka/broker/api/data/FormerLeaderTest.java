package io.gofka.broker.api.data;

import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.gofka.common.ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.LocalImage;
import io.gofka.broker.api.NoValidation;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.Principal;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.record.Images;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.support.TestLoop;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What clients hear from a broker without a lease, whose image says that it leads all partitions.
 * The shard and the other replicas answer as the test says.
 */
class FormerLeaderTest {
  private static final BrokerLease ENDED = new BrokerLease(Long.MIN_VALUE + 1);
  private static final RequestContext CLIENT =
      new RequestContext((short) 9, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final ClusterImage image = Images.withTopic(Images.cluster(1), "t", 3, 1);
  private final LocalImage local = new LocalImage(bus, 1, BrokerConfig.of(Map.of()));
  private final BrokerContext broker =
      new BrokerContext(vertx, bus, 1, new LogShards(1), local::image, local::config)
          .withStanding(local::standing);
  private final ProduceHandler handler = new ProduceHandler(broker, new NoValidation());
  private final List<Integer> appended = new CopyOnWriteArrayList<>();

  private volatile ErrorCode ofShard = NONE;
  private volatile Function<LeadershipClaim, Future<Verdict>> replicas =
      claim -> Future.succeededFuture(Verdict.UNCONFIRMED);

  @BeforeEach
  void start() throws Exception {
    loop.run(
        () ->
            Future.all(
                bus.serve(ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image)),
                bus.serve(ReplicaAddresses.CONFIRM_LEADERSHIP, claim -> replicas.apply(claim)),
                bus.serve(LogAddresses.LOG_APPEND.at(0), this::append)));
    loop.run(local::follow);
  }

  private Future<List<AppendResult>> append(AppendRecords message) {
    message.partitions().forEach(each -> appended.add(each.partition().partition()));
    return Future.succeededFuture(
        message.partitions().stream()
            .map(each -> AppendResult.refused(each.partition(), ofShard, "test", -1))
            .toList());
  }

  private <T> void announce(Announcement<T> address, T news) throws Exception {
    loop.run(
        () -> {
          bus.announce(address, news);
          return bus.delivered(address);
        });
  }

  private Future<List<ErrorCode>> send(int... partitions) {
    TopicProduceData topic = new TopicProduceData().name("t");
    for (int partition : partitions) {
      var batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
      topic
          .partitionData()
          .add(
              new PartitionProduceData()
                  .index(partition)
                  .records(Payload.of(Unpooled.wrappedBuffer(batch.buffer()))));
    }
    return handler
        .handle(new ProduceRequest().acks((short) -1).topicData(List.of(topic)), CLIENT)
        .map(reply -> (ProduceResponse) ((Reply.Response) reply).message())
        .map(
            response ->
                response.responses().get(0).partitionResponses().stream()
                    .map(answer -> ErrorCode.of(answer.errorCode()))
                    .toList());
  }

  private List<ErrorCode> produce(int... partitions) throws Exception {
    return loop.run(() -> send(partitions));
  }

  /** The replicas confirm partition 0, know a later leader of 1, and are silent about 2. */
  private void replicasDiffer() {
    List<Verdict> verdicts = List.of(Verdict.CONFIRMED, Verdict.SUPERSEDED, Verdict.UNCONFIRMED);
    replicas = claim -> Future.succeededFuture(verdicts.get(claim.partition().partition()));
  }

  @Test
  void gapInASequenceIsReportedOnlyWithALeaseOrAConfirmation() throws Exception {
    ofShard = OUT_OF_ORDER_SEQUENCE_NUMBER;
    replicasDiffer();
    assertEquals(List.of(OUT_OF_ORDER_SEQUENCE_NUMBER), produce(1));

    announce(ImageAddresses.BROKER_LEASE, ENDED);
    assertEquals(
        List.of(OUT_OF_ORDER_SEQUENCE_NUMBER, NOT_LEADER_OR_FOLLOWER, NOT_LEADER_OR_FOLLOWER),
        produce(0, 1, 2));
  }

  @Test
  void brokerThatHasOnlyLostItsLeaseAppendsWithoutAConfirmation() throws Exception {
    announce(ImageAddresses.BROKER_LEASE, ENDED);
    assertEquals(List.of(NONE), produce(0));
  }

  @Test
  void replacedBrokerAppendsOnlyToConfirmedPartitions() throws Exception {
    replicasDiffer();
    announce(ImageAddresses.BROKER_REPLACED, true);
    assertEquals(List.of(NOT_LEADER_OR_FOLLOWER, NONE, NOT_LEADER_OR_FOLLOWER), produce(1, 0, 2));
    assertEquals(List.of(0), appended);
  }

  @Test
  void noAppendOvertakesAnAppendThatWaitsForItsConfirmation() throws Exception {
    Promise<Verdict> late = loop.promise();
    replicas =
        claim ->
            claim.partition().partition() == 0
                ? late.future()
                : Future.succeededFuture(Verdict.CONFIRMED);
    announce(ImageAddresses.BROKER_REPLACED, true);
    var waiting = loop.run(() -> Future.succeededFuture(List.of(send(0), send(1))));
    announce(ImageAddresses.BROKER_REPLACED, false);
    var last = loop.run(() -> Future.succeededFuture(List.of(send(2))));

    late.complete(Verdict.CONFIRMED);
    TestLoop.await(Future.all(Future.all(waiting), Future.all(last)));
    assertEquals(List.of(0, 1, 2), appended);
  }

  @Test
  void manyAppendsBehindALateConfirmationAreAllAnswered() throws Exception {
    Promise<Verdict> late = loop.promise();
    replicas = claim -> late.future();
    announce(ImageAddresses.BROKER_REPLACED, true);
    var first = loop.run(() -> Future.succeededFuture(List.of(send(0))));
    announce(ImageAddresses.BROKER_REPLACED, false);
    var later =
        loop.run(
            () -> Future.succeededFuture(Stream.generate(() -> send(1)).limit(10_000).toList()));

    late.complete(Verdict.CONFIRMED);
    TestLoop.await(Future.all(Future.all(first), Future.all(later)));
    assertEquals(10_001, appended.size());
  }

  private Reply.Response metadata(MetadataRequest request) throws Exception {
    return (Reply.Response) loop.run(() -> new MetadataHandler(broker).handle(request, CLIENT));
  }

  @Test
  void replacedBrokerClosesTheConnectionOfAClientThatItLeavesWithoutALeader() throws Exception {
    var request = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("t")));
    announce(ImageAddresses.BROKER_LEASE, ENDED);
    assertFalse(metadata(request).isLast());

    announce(ImageAddresses.BROKER_REPLACED, true);
    Reply.Response reply = metadata(request);
    assertEquals(
        -1, ((MetadataResponse) reply.message()).topics().get(0).partitions().get(0).leaderId());
    assertTrue(reply.isLast());
    assertFalse(metadata(new MetadataRequest().topics(List.of())).isLast());
    assertFalse(metadata(new MetadataRequest().topics(null)).isLast());
  }
}
