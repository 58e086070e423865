package io.gofka.client.fetch;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedCluster.Received;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.client.value.Place;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.FetchableTopicResponse;
import io.gofka.protocol.message.FetchResponse.LeaderIdAndEpoch;
import io.gofka.protocol.message.FetchResponse.NodeEndpoint;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.gofka.protocol.message.OffsetForLeaderEpochRequest;
import io.gofka.protocol.message.OffsetForLeaderEpochResponse;
import io.gofka.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.gofka.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetching from nodes that do what a test says: each of two nodes leads one partition. */
class FetcherTest {
  private static final TopicPartition FIRST = new TopicPartition("t", 0);
  private static final TopicPartition SECOND = new TopicPartition("t", 1);
  private static final int RECORDS = 10;
  private static final long TRUNCATED_TO = 7;

  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop = new ClientLoop(vertx, vertx.getOrCreateContext());

  /** Errors to answer once, by partition. */
  private final Map<TopicPartition, PartitionData> once = new ConcurrentHashMap<>();

  private ScriptedCluster nodes;
  private Cluster cluster;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, this::answer);
    nodes.create("t", 2);
    cluster = new Cluster(loop, nodes.addresses(), ClientSettings.defaults());
  }

  @AfterEach
  void stop() throws Exception {
    on(cluster::close);
    TestLoop.await(vertx.close());
  }

  private <T> T on(Supplier<Future<T>> action) throws Exception {
    return TestLoop.await(loop.call(action));
  }

  @Test
  void rawBatchesOfOldMessagesHaveTheirOffsets() throws Exception {
    ByteBuf old = new OldLog(1, CompressionType.GZIP).add(3, 4, 5).add(7).bytes();
    once.put(FIRST, new PartitionData().records(Payload.of(old)).highWatermark(RECORDS));
    RawFetcher fetcher =
        on(() -> Future.succeededFuture(new RawFetcher(cluster, cluster.connections())));
    List<RecordBatch> batches = on(() -> fetcher.fetch(FIRST, 4, false)).committed();
    assertEquals(List.of(3L, 7L), batches.stream().map(RecordBatch::baseOffset).toList());
    on(fetcher::close);
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    if (asked.request() instanceof OffsetForLeaderEpochRequest request) {
      return epochs(request);
    }
    return asked.key() == ApiKey.FETCH
        ? fetch((FetchRequest) asked.request())
        : offsets((ListOffsetsRequest) asked.request());
  }

  /** Each log has ten records; nobody waits for more: those who ask at the end get no answer. */
  private FetchResponse fetch(FetchRequest request) {
    FetchResponse response = new FetchResponse();
    for (FetchRequest.FetchTopic topic : request.topics()) {
      FetchableTopicResponse answer =
          new FetchableTopicResponse().topic("t").topicId(topic.topicId());
      for (FetchPartition partition : topic.partitions()) {
        PartitionData data = once.remove(new TopicPartition("t", partition.partition()));
        if (data == null && partition.fetchOffset() < RECORDS) {
          Batches log = new Batches(partition.fetchOffset());
          log.records((int) (RECORDS - partition.fetchOffset()));
          data = new PartitionData().records(Payload.of(log.bytes()));
          data.highWatermark(RECORDS).lastStableOffset(RECORDS);
        }
        if (data != null) {
          answer.partitions().add(data.partitionIndex(partition.partition()));
        }
      }
      if (!answer.partitions().isEmpty()) {
        response.responses().add(answer);
      }
    }
    return response.responses().isEmpty() ? null : response;
  }

  private ListOffsetsResponse offsets(ListOffsetsRequest request) {
    ListOffsetsResponse response = new ListOffsetsResponse();
    for (ListOffsetsRequest.ListOffsetsTopic topic : request.topics()) {
      ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().name(topic.name());
      for (ListOffsetsRequest.ListOffsetsPartition partition : topic.partitions()) {
        PartitionData data =
            once.remove(new TopicPartition(topic.name(), partition.partitionIndex()));
        answer
            .partitions()
            .add(
                new ListOffsetsPartitionResponse()
                    .partitionIndex(partition.partitionIndex())
                    .errorCode(data == null ? 0 : data.errorCode())
                    .offset(partition.timestamp() == OffsetQuery.LATEST ? RECORDS : 0));
      }
      response.topics().add(answer);
    }
    return response;
  }

  /** Reads both partitions until each has given all its records, or one has failed. */
  private class ReadAll implements FetchListener {
    private final List<Long> offsets = new ArrayList<>();
    private final Promise<List<Long>> done = Promise.promise();
    private Fetcher fetcher;

    Future<List<Long>> run() {
      return read().eventually(fetcher::close);
    }

    Future<List<Long>> read() {
      fetcher = new Fetcher(cluster, FetchSettings.defaults(), this);
      fetcher.seek(FIRST, 0);
      fetcher.seek(SECOND, 0);
      return done.future();
    }

    @Override
    public void onRecords(TopicPartition partition) {
      for (StoredRecord record = fetcher.take(partition);
          record != null;
          record = fetcher.take(partition)) {
        offsets.add(record.offset());
      }
      if (offsets.size() == 2 * RECORDS) {
        done.complete(offsets);
      }
    }

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {
      done.fail("out of range: " + partition);
    }

    @Override
    public void onFailure(TopicPartition partition, Throwable cause) {
      done.fail(cause);
    }
  }

  private void readAll() throws Exception {
    assertEquals(2 * RECORDS, on(() -> new ReadAll().run()).size());
  }

  private List<Received> fetches() {
    return nodes.received(ApiKey.FETCH);
  }

  private List<Integer> fetchedVersions() {
    return fetches().stream().map(one -> (int) one.asked().version()).distinct().toList();
  }

  @Test
  void eachLeaderIsAskedForItsPartition() throws Exception {
    readAll();
    assertTrue(fetches().stream().anyMatch(one -> one.nodeId() == 1));
    assertTrue(fetches().stream().anyMatch(one -> one.nodeId() == 2));
  }

  /** Apache Kafka 2.1 has version 10: neither topic ids, nor racks, nor a check for truncation. */
  @Test
  void oldBrokersAreRead() throws Exception {
    List<Integer> versions = List.of(10, 11, 12, 13, 18);
    for (int version : versions) {
      nodes.offer(ApiKey.FETCH, 0, version);
      on(cluster::close);
      cluster = new Cluster(loop, nodes.addresses(), ClientSettings.defaults());
      readAll();
    }
    assertEquals(versions, fetchedVersions());
  }

  /** Metadata has topic ids since Kafka 2.8. */
  @Test
  void clusterThatIsUpgradedIsReadWhileItsMetadataHasNoTopicIds() throws Exception {
    nodes.offer(ApiKey.METADATA, 0, 9);
    readAll();
    assertEquals(List.of(12), fetchedVersions());
  }

  @Test
  void leaderThatHasMovedIsFoundAgain() throws Exception {
    on(() -> cluster.topic("t"));
    nodes.lead(FIRST, 2);
    once.put(FIRST, new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()));
    readAll();
    assertEquals(1, fetches().stream().filter(one -> one.nodeId() == 1).count());
  }

  /** KIP-951 */
  @Test
  void newLeaderThatTheOldOneNamesIsAskedAtOnce() throws Exception {
    on(() -> cluster.topic("t"));
    HostPort address = nodes.node(2).address();
    PartitionData moved =
        new PartitionData()
            .errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())
            .currentLeader(new LeaderIdAndEpoch().leaderId(2).leaderEpoch(7));
    once.put(FIRST, moved);
    long asked = metadataRequests();
    readAll();
    assertEquals(asked, metadataRequests());
    assertTrue(
        FetchMessages.nodes(
                new FetchResponse()
                    .nodeEndpoints(
                        List.of(
                            new NodeEndpoint().nodeId(2).host(address.host()).port(address.port()),
                            new NodeEndpoint().nodeId(3).host("h").port(-5))))
            .equals(Map.of(2, address)));
  }

  private long metadataRequests() {
    return List.of(1, 2).stream()
        .flatMap(id -> nodes.node(id).asked.stream())
        .filter(one -> one.key() == ApiKey.METADATA)
        .count();
  }

  @Test
  void nodeThatRestartsIsReadAgain() throws Exception {
    on(() -> cluster.topic("t"));
    nodes.stop(2);
    Future<List<Long>> read = loop.call(() -> new ReadAll().run());
    nodes.start(2);
    assertEquals(2 * RECORDS, TestLoop.await(read).size());
  }

  @Test
  void offsetsAreFoundAfterALeaderHasMoved() throws Exception {
    OffsetLookup lookup = new OffsetLookup(cluster, true);
    once.put(FIRST, new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()));
    once.put(SECOND, new PartitionData().errorCode(ErrorCode.OFFSET_NOT_AVAILABLE.code()));
    assertEquals(
        Map.of(FIRST, 10L, SECOND, 10L),
        on(() -> lookup.find(List.of(FIRST, SECOND), new Place.Latest())));
    assertEquals(
        Map.of(FIRST, 7L, SECOND, 7L),
        on(() -> lookup.find(List.of(FIRST, SECOND), new Place.AtOffset(7))));
    assertEquals(Map.of(FIRST, 10L), on(() -> lookup.find(List.of(FIRST), new Place.AtOffset(99))));
  }

  /** KIP-320: brokers before 2.7 have to be asked for it. */
  @Test
  void truncatedLogOfAnOldBrokerIsNoticed() throws Exception {
    nodes.offer(ApiKey.FETCH, 4, 11);
    Promise<Long> lostFrom = Promise.promise();
    ReadAll reader =
        new ReadAll() {
          @Override
          public void onTruncated(TopicPartition partition, long offset, long endOffset) {
            assertEquals(RECORDS, offset);
            lostFrom.tryComplete(endOffset);
          }
        };
    Future<List<Long>> read = loop.call(reader::read);
    TestLoop.await(read);
    nodes.lead(FIRST, 2);
    Await.until("node 1 waits for records", () -> atTheEndOfNode1().isPresent());
    atTheEndOfNode1().orElseThrow().asked().answer(moved());
    assertEquals(TRUNCATED_TO, TestLoop.await(lostFrom.future()));
    on(reader.fetcher::close);
  }

  @Test
  void logThatAnOldBrokerTruncatedSinceACommitIsNoticed() throws Exception {
    nodes.offer(ApiKey.FETCH, 4, 11);
    nodes.lead(FIRST, 2); // In epoch 1.
    Promise<Long> lostFrom = Promise.promise();
    ReadAll reader =
        new ReadAll() {
          @Override
          public void onTruncated(TopicPartition partition, long offset, long endOffset) {
            lostFrom.tryComplete(endOffset);
          }
        };
    loop.run(
        () -> {
          reader.fetcher = new Fetcher(cluster, FetchSettings.defaults(), reader);
          reader.fetcher.seek(FIRST, RECORDS - 1, new FetchedLog(0, Uuids.ZERO));
        });
    reader.done.future().onSuccess(all -> lostFrom.tryFail("nothing is noticed"));
    assertEquals(TRUNCATED_TO, TestLoop.await(lostFrom.future()));
    on(reader.fetcher::close);
  }

  private Optional<Received> atTheEndOfNode1() {
    return fetches().stream()
        .filter(one -> one.nodeId() == 1)
        .filter(
            one -> {
              FetchRequest request = (FetchRequest) one.asked().request();
              return request.topics().get(0).partitions().get(0).fetchOffset() == RECORDS;
            })
        .findFirst();
  }

  private static FetchResponse moved() {
    FetchableTopicResponse topic = new FetchableTopicResponse().topic("t");
    topic.partitions().add(new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()));
    FetchResponse response = new FetchResponse();
    response.responses().add(topic);
    return response;
  }

  /** The epoch of the records that were read ends earlier on the new leader. */
  private static OffsetForLeaderEpochResponse epochs(OffsetForLeaderEpochRequest request) {
    OffsetForLeaderTopicResult topic = new OffsetForLeaderTopicResult().topic("t");
    topic
        .partitions()
        .add(
            new EpochEndOffset()
                .partition(request.topics().get(0).partitions().get(0).partition())
                .leaderEpoch(0)
                .endOffset(TRUNCATED_TO));
    OffsetForLeaderEpochResponse response = new OffsetForLeaderEpochResponse();
    response.topics().add(topic);
    return response;
  }

  @Test
  void partitionThatIsRemovedMakesRoomForOthers() throws Exception {
    FetchSettings defaults = FetchSettings.defaults();
    FetchSettings small =
        new FetchSettings(
            defaults.minBytes(),
            1,
            defaults.maxWaitMs(),
            defaults.maxPartitionBytes(),
            defaults.readCommitted(),
            defaults.rack());
    Map<TopicPartition, Promise<Void>> fetched =
        Map.of(FIRST, Promise.promise(), SECOND, Promise.promise());
    FetchListener listener =
        new FetchListener() {
          @Override
          public void onRecords(TopicPartition partition) {
            fetched.get(partition).complete();
          }

          @Override
          public void onOutOfRange(TopicPartition partition, long offset) {}

          @Override
          public void onFailure(TopicPartition partition, Throwable cause) {
            fetched.get(partition).fail(cause);
          }
        };
    Fetcher fetcher = new Fetcher(cluster, small, listener);
    loop.run(() -> fetcher.seek(FIRST, 0));
    TestLoop.await(fetched.get(FIRST).future());
    loop.run(() -> fetcher.seek(SECOND, 0));
    on(() -> loop.pause(1)); // It has found no room.
    loop.run(() -> fetcher.remove(FIRST));
    TestLoop.await(fetched.get(SECOND).future());
    on(fetcher::close);
  }

  @Test
  void cancelledReaderClosesItsConnections() throws Exception {
    Reader reader = new Reader(cluster, FetchSettings.defaults());
    TypedTopic<byte[], byte[]> topic = TypedTopic.of(Topic.of("t", Codec.bytes(), Codec.bytes()));
    AssertSubscriber<KafkaRecord<byte[], byte[]>> subscriber =
        reader
            .read(topic, OptionalInt.empty(), new Place.Earliest(), Optional.empty())
            .subscribe()
            .withSubscriber(AssertSubscriber.create(Long.MAX_VALUE));
    subscriber.awaitItems(2 * RECORDS, LIMIT);
    Await.until("node 1 waits for records", () -> atTheEndOfNode1().isPresent());
    Promise<Void> closed = Promise.promise();
    atTheEndOfNode1().orElseThrow().asked().from().closeHandler(closed::tryComplete);
    subscriber.cancel();
    TestLoop.await(closed.future());
    on(reader::close);
  }

  @Test
  void closedClientEndsItsReaders() throws Exception {
    Reader reader = new Reader(cluster, FetchSettings.defaults());
    TypedTopic<byte[], byte[]> topic = TypedTopic.of(Topic.of("t", Codec.bytes(), Codec.bytes()));
    AssertSubscriber<KafkaRecord<byte[], byte[]>> subscriber =
        reader
            .read(topic, OptionalInt.empty(), new Place.Earliest(), Optional.empty())
            .subscribe()
            .withSubscriber(AssertSubscriber.create(Long.MAX_VALUE));
    subscriber.awaitItems(2 * RECORDS, LIMIT);
    on(reader::close);
    subscriber.awaitFailure(LIMIT).assertFailedWith(IllegalStateException.class);
  }
}
