package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.runtime.RuntimeNode.await;
import static io.gofka.coordinator.share.state.DeliveryState.ACKNOWLEDGED;
import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static io.gofka.coordinator.share.state.StateFixture.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.RuntimeAddresses;
import io.gofka.coordinator.runtime.RuntimeNode;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.LogShardVerticle;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The coordinator on a real log shard. */
class ShareCoordinatorVerticleTest {
  private final RuntimeNode node = new RuntimeNode();
  private final AtomicInteger numConfirmations = new AtomicInteger();
  private volatile Verdict verdict = Verdict.CONFIRMED;
  private TopicImage topic;
  private long metadataOffset;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    BrokerConfig config =
        BrokerConfig.of(
            Map.of(
                "share.coordinator.state.topic.prune.interval.ms", "5",
                "share.coordinator.cold.partition.snapshot.interval.ms", "5"));
    LogShards shards = new LogShards(1);
    new TestLoop(node.vertx)
        .run(
            () ->
                node.bus.serve(
                    ReplicaAddresses.CONFIRM_LEADERSHIP,
                    claim -> {
                      numConfirmations.incrementAndGet();
                      return Future.succeededFuture(verdict);
                    }));
    await(
        node.vertx.deployVerticle(
            new LogShardVerticle(
                node.bus, 0, shards, 1, LogDirs.of(directory.toString()), config)));
    await(
        node.vertx.deployVerticle(
            new ShareCoordinatorVerticle(node.bus, 1, shards, config, Clock.SYSTEM)));
    lead(0);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Returns when the log is loaded in this leader epoch. */
  private void lead(int leaderEpoch) {
    var partition = new PartitionImage(List.of(1), List.of(1), 1, leaderEpoch, leaderEpoch);
    topic = new TopicImage(new UUID(9, 9), TopicImage.SHARE_GROUP_STATE, List.of(partition));
    ClusterImage image = Images.with(Images.with(ClusterImage.EMPTY, StateFixture.ORDERS), topic);
    while (image.metadataOffset() <= metadataOffset) {
      image = Images.with(image, topic);
    }
    metadataOffset = image.metadataOffset();
    await(
        node.bus.request(
            ImageAddresses.METADATA_COMMITTED,
            new ImageChange(image, List.of(topic), List.of(), Set.of())));
    node.until(() -> ask(new ReadSummary(KEY)).get(0).succeeded());
  }

  private List<StateResult> ask(StateOperation... operations) {
    return await(
        node.bus.request(
            ShareStateAddresses.SHARE_STATE_HERE, new StateRequest(List.of(operations))));
  }

  private long logStartOffset() {
    var query = new FindOffsets.Query(topic.partition(0), -1, FindOffsets.EARLIEST);
    var find = new FindOffsets(List.of(query), ReadRecords.IsolationLevel.READ_UNCOMMITTED);
    return await(node.bus.request(LogAddresses.LOG_FIND_OFFSETS.at(0), find)).get(0).offset();
  }

  @Test
  void stateSurvivesPruningAndLoading() {
    List<StateBatch> batches = List.of(new StateBatch(8, 9, ACKNOWLEDGED, 1));
    ask(new Initialize(KEY, 1, 0), new Read(KEY, 4), new Write(KEY, 1, 4, 5, NOT_SET, batches));
    node.until(() -> logStartOffset() == 3);
    lead(1);
    assertEquals(new ShareState(1, 4, 5, 2, batches), ask(new Read(KEY, 4)).get(0).state());

    ask(new Delete(KEY, NOT_SET));
    node.until(() -> logStartOffset() == 5);
    lead(2); // With an empty log that doesn't begin at 0.
    ask(new Initialize(KEY, 1, 0), new Initialize(KEY, 2, 77));
    node.until(() -> logStartOffset() == 6);
    lead(3);
    assertEquals(77, ask(new ReadSummary(KEY)).get(0).state().startOffset());
  }

  @Test
  void replacedCoordinatorAnswersNothingFromItsMemory() {
    numConfirmations.set(0);
    assertEquals(List.of(StateResult.DONE), ask(new Initialize(KEY, 1, 0)));
    assertEquals(0, numConfirmations.get(), "a committed record proves the leadership");
    verdict = Verdict.SUPERSEDED;
    List<StateResult> results =
        ask(new ReadSummary(KEY), new Read(KEY, NOT_SET), new Initialize(KEY, 0, 0));
    assertEquals(
        Collections.nCopies(3, ErrorCode.NOT_COORDINATOR),
        results.stream().map(StateResult::error).toList());
    assertEquals(1, numConfirmations.get());
  }

  @Test
  void invalidOperationFailsAlone() {
    List<StateResult> results =
        ask(
            new ReadSummary(StateFixture.key("", 0)),
            new Initialize(StateFixture.key("g".repeat(Short.MAX_VALUE + 1), 0), 1, 0),
            new ReadSummary(StateFixture.key("group", -1)),
            new Initialize(KEY, NOT_SET, 0),
            new Write(KEY, 1, 1, -2, NOT_SET, List.of()),
            new Initialize(KEY, 1, 0));
    assertEquals(
        Collections.nCopies(5, ErrorCode.INVALID_REQUEST),
        results.stream().limit(5).map(StateResult::error).toList());
    assertEquals(StateResult.DONE, results.get(5));
  }

  @Test
  void newStateIsRefusedWhileGroupsAndTransactionsFillTheirMemory() {
    announceUse("groups", Long.MAX_VALUE);
    announceUse("transactions", Long.MAX_VALUE);
    assertEquals(ErrorCode.POLICY_VIOLATION, ask(new Initialize(KEY, 1, 0)).get(0).error());
    announceUse("transactions", 0);
    assertEquals(ErrorCode.NONE, ask(new Initialize(KEY, 1, 0)).get(0).error());
  }

  private void announceUse(String kind, long bytes) {
    node.bus.announce(RuntimeAddresses.MEMORY_USED, new RuntimeAddresses.MemoryUsed(kind, bytes));
    await(node.bus.delivered(RuntimeAddresses.MEMORY_USED));
  }
}
