package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.TopicTraffic;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.Payload;
import io.gofka.common.Principal;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchRequest.FetchTopic;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.support.TestLoop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whoever gets records gives them back, also when no response comes of them. */
class FetchHandlerTest {
  private static final short VERSION = 18;
  private static final int RECORDS_BYTES = 70;
  private static final TopicImage TOPIC =
      new TopicImage(
          new UUID(1, 1),
          "t",
          List.of(
              new PartitionImage(List.of(1), List.of(1), 1, 0, 0),
              new PartitionImage(List.of(1), List.of(1), 1, 0, 0)));
  private static final ClusterImage IMAGE =
      new ClusterImage(
          "cluster",
          1,
          1,
          ClusterImage.EMPTY.brokers(),
          ClusterImage.EMPTY.topicsByName().plus("t", TOPIC),
          ClusterImage.EMPTY.topicsById().plus(TOPIC.id(), TOPIC),
          ClusterImage.EMPTY.configs());

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final TopicTraffic traffic = new TopicTraffic();
  private final FetchHandler handler =
      new FetchHandler(
          new BrokerContext(
                  vertx, bus, 1, new LogShards(1), () -> IMAGE, () -> BrokerConfig.DEFAULTS)
              .withTraffic(traffic),
          1 << 20,
          10,
          1 << 20,
          ReplicaSelector.RACK_AWARE);
  private final List<ByteBuf> given = new ArrayList<>();
  private int recordsBytes = RECORDS_BYTES;
  // What a shard would never answer.
  private Optional<OffsetAndEpoch> divergingOfSecond = Optional.empty();

  @BeforeEach
  void serveShard() throws Exception {
    loop.run(() -> bus.serve(LogAddresses.LOG_READ.at(0), this::read));
  }

  private Future<List<ReadResult>> read(ReadRecords read) {
    return Future.succeededFuture(
        read.partitions().stream().map(each -> result(each.partition())).toList());
  }

  private ReadResult result(TopicIdPartition partition) {
    ByteBuf records = Unpooled.directBuffer(RECORDS_BYTES).writeZero(recordsBytes);
    given.add(records);
    return new ReadResult(
        partition,
        ErrorCode.NONE,
        1,
        1,
        0,
        Payload.of(records),
        List.of(),
        partition.partition() == 1 ? divergingOfSecond : Optional.empty());
  }

  private FetchResponse fetch(FetchRequest request) throws Exception {
    RequestContext from =
        new RequestContext(VERSION, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS);
    return loop.run(
        () ->
            handler
                .handle(request, from)
                .map(reply -> (FetchResponse) ((Reply.Response) reply).message()));
  }

  @Test
  void bytesAndErrorsAreCountedForTopicsThatExist() throws Exception {
    FetchRequest request = request(0, -1, true);
    request.topics().get(0).partitions().add(new FetchRequest.FetchPartition().partition(9));
    FetchRequest.FetchTopic unknown =
        new FetchRequest.FetchTopic().topic("made-up").topicId(new UUID(7, 7));
    unknown.partitions().add(new FetchRequest.FetchPartition());
    request.topics().add(unknown);
    FetchHandler.release(fetch(request));
    assertEquals(
        Map.of(TOPIC.id(), new TopicTraffic.Totals(0, 0, 2L * RECORDS_BYTES, 0, 1)),
        traffic.counted().topics());
    assertEquals(
        Map.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, 1L, ErrorCode.UNKNOWN_TOPIC_ID, 1L),
        traffic.counted().errors().get(TopicTraffic.Api.FETCH));
  }

  @Test
  void responseHasTheOrderOfTheRequestAlsoIfThatNamesATopicTwice() throws Exception {
    FetchRequest request = request(0, -1, false);
    List<UUID> topicIds = List.of(TOPIC.id(), new UUID(7, 7), TOPIC.id());
    for (int i = 0; i < topicIds.size(); i++) {
      FetchTopic topic = new FetchTopic().topicId(topicIds.get(i));
      topic.partitions().add(new FetchPartition().partition(i / 2).partitionMaxBytes(1 << 20));
      request.topics().add(topic);
    }
    FetchResponse response = fetch(request);
    FetchHandler.release(response);
    assertEquals(topicIds, response.responses().stream().map(topic -> topic.topicId()).toList());
  }

  /** Both partitions; with epoch 0 a session begins, with the next ones it goes on. */
  private static FetchRequest request(int sessionId, int sessionEpoch, boolean named) {
    FetchRequest request =
        new FetchRequest()
            .sessionId(sessionId)
            .sessionEpoch(sessionEpoch)
            .maxWaitMs(0)
            .minBytes(1)
            .maxBytes(1 << 20);
    if (named) {
      FetchTopic topic = new FetchTopic().topicId(TOPIC.id());
      for (int i = 0; i < TOPIC.partitions().size(); i++) {
        topic.partitions().add(new FetchPartition().partition(i).partitionMaxBytes(1 << 20));
      }
      request.topics().add(topic);
    }
    return request;
  }

  private List<Integer> references() {
    return given.stream().map(ByteBuf::refCnt).toList();
  }

  @Test
  void recordsOfAResponseThatIsNotSentAreGivenBack() throws Exception {
    FetchResponse response = fetch(request(0, -1, true));
    assertEquals(List.of(1, 1), references());
    FetchHandler.release(response);
    assertEquals(List.of(0, 0), references());
  }

  @Test
  void whatASessionNeedNotBeToldAgainIsGivenBack() throws Exception {
    recordsBytes = 0;
    FetchResponse first = fetch(request(0, 0, true));
    FetchHandler.release(first);
    FetchResponse second = fetch(request(first.sessionId(), 1, false));
    assertEquals(0, second.responses().size());
    assertEquals(List.of(0, 0, 0, 0), references());
  }

  @Test
  @SuppressWarnings("OptionalAssignedToNull") // That is the bug.
  void recordsAreGivenBackWhenABugKeepsTheResponseFromBeingMade() {
    divergingOfSecond = null;
    assertThrows(NullPointerException.class, () -> fetch(request(0, -1, true)));
    assertEquals(List.of(0, 0), references());
  }
}
