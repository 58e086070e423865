package io.gofka.mirror.copy;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.fetch.RawBatches;
import io.gofka.client.fetch.RawFetcher;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partitions of one record each, on a scripted broker. */
@InLongRuns
class SourceStepsTest {
  private static final int PARTITIONS = 9;

  private final Vertx vertx = TestVertx.forTest();
  private final List<MirroredPartition> partitions = new ArrayList<>();
  private final Set<Integer> copied = ConcurrentHashMap.newKeySet();
  private final Map<Integer, String> problems = new ConcurrentHashMap<>();
  private volatile Set<Integer> oversized = Set.of();
  private volatile boolean prefersReplica;
  private volatile int leaderEpoch;
  private final Set<Integer> closedGaps = ConcurrentHashMap.newKeySet();
  private volatile int readTakesMs;
  private volatile long localStartOffset;
  private boolean isCompacted;
  private ScriptedCluster nodes;
  private Cluster source;
  private MirrorImage mirror = throttledTo(MirrorImage.NO_THROTTLE);

  private static MirrorImage throttledTo(long bytesPerSecond) {
    return new MirrorImage(
        "old", "", "scripted", ".*", "", ".*", Set.of(), Map.of(), false, bytesPerSecond, 1);
  }

  @BeforeEach
  void start() throws Exception {
    nodes =
        new ScriptedCluster(
            vertx,
            1,
            (nodeId, asked) ->
                asked.request() instanceof ListOffsetsRequest query
                    ? offsets(query)
                    : answer(asked));
    nodes.create("t", PARTITIONS);
    source =
        new ClientBuilder(nodes.node(1).address().toString())
            .cluster(new ClientLoop(vertx, vertx.getOrCreateContext()));
  }

  @AfterEach
  void stop() {
    source.loop().uni(source::close).await().atMost(LIMIT);
  }

  @Test
  void oversizedBatchesPauseOnlyTheirPartitionsAndAreAskedForAgain() {
    oversized = Set.of(2, 7);
    copy();
    Await.until("the others are copied", () -> copied.size() == 7 && problems.size() >= 2);
    assertEquals(oversized, problems.keySet());
    assertTrue(
        problems.get(7).startsWith("The batch at offset 0 of partition 7 is too large"),
        problems::toString);
    oversized = Set.of();
    awaitAll();
  }

  @Test
  void leaderThatPrefersAnotherReplicaIsReadAllTheSame() {
    prefersReplica = true;
    copy();
    awaitAll();
    assertEquals(1, verify().await().atMost(LIMIT).all().size());
  }

  @Test
  void staleLeaderEpochsOfAnOldBrokerAreNotUsed() {
    nodes.offerAsKafka21();
    leaderEpoch = 1;
    copy();
    awaitAll();
    assertEquals(Map.of(), problems);
  }

  @Test
  void slowReadsAreNoGap() {
    isCompacted = true;
    readTakesMs = 3_000;
    copy();
    awaitAll();
    assertEquals(Set.of(), closedGaps);
  }

  @Test
  void emptyAnswersAreAGapOnlyOnTheSourcesOwnDisk() {
    isCompacted = true;
    readTakesMs = Integer.MAX_VALUE;
    localStartOffset = 1;
    copy();
    Await.until("all are decided", () -> problems.size() + copied.size() >= PARTITIONS);
    assertEquals(Set.of(), closedGaps);
    assertTrue(problems.get(0).contains("tiered storage"), problems::toString);
    localStartOffset = 0;
    awaitAll();
    assertEquals(copied, closedGaps);
    assertEquals(List.of(), verify().await().atMost(LIMIT).all());
  }

  @ParameterizedTest
  @CsvSource({"3000,0", "1000000,1"})
  void verifierTakesNoSlowReadForTheEnd(int takesMs, long localStart) {
    readTakesMs = takesMs;
    localStartOffset = localStart;
    var fetched = verify().subscribeAsCompletionStage();
    Await.until("it asks again", () -> fetched.isDone() || nodes.received(ApiKey.FETCH).size() > 2);
    readTakesMs = 0;
    assertEquals(1, fetched.join().all().size());
  }

  private Uni<RawBatches> verify() {
    var verifier = new RawFetcher(source, source.connections());
    return source.loop().uni(() -> verifier.fetch(new TopicPartition("t", 0), 0, true));
  }

  private ListOffsetsResponse offsets(ListOffsetsRequest request) {
    var topic = new ListOffsetsResponse.ListOffsetsTopicResponse().name("t");
    for (var wanted : request.topics().get(0).partitions()) {
      topic
          .partitions()
          .add(
              new ListOffsetsResponse.ListOffsetsPartitionResponse()
                  .partitionIndex(wanted.partitionIndex())
                  .offset(wanted.timestamp() == -4 ? localStartOffset : 0));
    }
    return new ListOffsetsResponse().topics(List.of(topic));
  }

  @Test
  void replacedBrokerDoesNotShrinkTheFetches() throws Exception {
    mirror = throttledTo(10_000);
    nodes.start(2);
    copy();
    awaitAll();
    for (int i = 0; i < PARTITIONS; i++) {
      nodes.lead(new TopicPartition("t", i), 2);
    }
    nodes.fence(1);
    Await.until("broker 1 has got a whole fetch", () -> maxBytesOfWholeFetch(1).isPresent());
    nodes.stop(1);

    Await.until("broker 2 has got a whole fetch", () -> maxBytesOfWholeFetch(2).isPresent());
    assertEquals(maxBytesOfWholeFetch(1), maxBytesOfWholeFetch(2));
  }

  private Optional<Integer> maxBytesOfWholeFetch(int nodeId) {
    return nodes.received(ApiKey.FETCH).stream()
        .filter(each -> each.nodeId() == nodeId)
        .map(each -> (FetchRequest) each.asked().request())
        .filter(fetch -> fetch.topics().get(0).partitions().size() == PARTITIONS)
        .map(FetchRequest::maxBytes)
        .findFirst();
  }

  private void awaitAll() {
    Await.until(() -> "all are copied: " + problems, () -> copied.size() == PARTITIONS);
  }

  /** Has room for one batch, if the request waits long enough for the read. */
  private FetchResponse answer(Asked asked) {
    var topic = ((FetchRequest) asked.request()).topics().get(0);
    var answers =
        new FetchResponse.FetchableTopicResponse().topic(topic.topic()).topicId(topic.topicId());
    boolean hasRoom = ((FetchRequest) asked.request()).maxWaitMs() >= readTakesMs;
    for (var wanted : topic.partitions()) {
      var data =
          new PartitionData()
              .partitionIndex(wanted.partition())
              .highWatermark(1)
              .lastStableOffset(1)
              .logStartOffset(0);
      answers.partitions().add(data);
      if (wanted.currentLeaderEpoch() >= 0 && wanted.currentLeaderEpoch() < leaderEpoch) {
        data.errorCode(ErrorCode.FENCED_LEADER_EPOCH.code());
      } else if (prefersReplica && asked.version() >= 11) {
        data.preferredReadReplica(2);
      } else if (hasRoom && wanted.fetchOffset() == 0) {
        if (oversized.contains(wanted.partition())) {
          asked.from().write(Buffer.buffer().appendInt(110_000_000));
          return null;
        }
        data.records(Payload.of(MirroredPartitionTest.batch(0, 0)));
        hasRoom = false;
      }
    }
    return new FetchResponse().responses(List.of(answers));
  }

  private void copy() {
    for (int i = 0; i < PARTITIONS; i++) {
      partitions.add(new MirroredPartition(i, nodes.topicId("t")));
      partitions.get(i).onTopic(State.COPYING, isCompacted);
    }
    var steps = new SourceSteps(new ClientSourceLogs(source), Clock.SYSTEM, () -> {});
    source.loop().context().runOnContext(v -> vertx.setPeriodic(10, id -> proceed(steps)));
  }

  private void proceed(SourceSteps steps) {
    for (int i = 0; i < PARTITIONS; i++) {
      MirroredPartition rules = partitions.get(i);
      if (!rules.lag().problem().isEmpty()) {
        problems.put(i, rules.lag().problem());
      }
      long skippedMs = isCompacted ? MirroredPartition.CONFIRM_MS : 0;
      CopyStep step = rules.next(Clock.SYSTEM.nowMs() + skippedMs).orElse(null);
      if (step instanceof CopyStep.FindEnd) {
        rules.onLocalLog(0, 0, 0, Optional.empty());
      } else if (step instanceof CopyStep.Append append) {
        if (append.records().equals(TrailingGap.closingBatch(0, 1))) {
          closedGaps.add(i);
        }
        copied.add(i);
        rules.onDone();
      } else if (step != null) {
        var id = new TopicIdPartition(nodes.topicId("t"), "t", i);
        steps.carryOut(List.of(new PendingStep(id, 0, rules, step, Clock.SYSTEM)), mirror);
      }
    }
    steps.maybeFetch(mirror, true);
  }
}
