package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.runtime.RuntimeNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.coordinator.runtime.RuntimeNode;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The router of broker 1. The coordinators of partitions 0 and 1 are scripted. */
class ShareStateRouterVerticleTest {
  private static final StateOperation HERE = inPartition(0);
  private static final StateOperation THERE = inPartition(1);

  private final RuntimeNode node = new RuntimeNode();
  private final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private final AtomicInteger numCreations = new AtomicInteger();
  private final AtomicLong nowMs = new AtomicLong();
  private volatile IntFunction<StateResult> script = brokerId -> StateResult.DONE;
  private volatile ClusterImage image = Images.with(ClusterImage.EMPTY, StateFixture.ORDERS);

  private static StateOperation inPartition(int index) {
    return IntStream.range(0, 100)
        .mapToObj(i -> StateFixture.key("group-" + i, 0))
        .filter(key -> CoordinatorPartitions.of(key.coordinatorKey(), 2) == index)
        .map(ReadSummary::new)
        .findFirst()
        .orElseThrow();
  }

  @BeforeEach
  void start() throws Exception {
    Clock clock =
        new Clock() {
          @Override
          public long nowMs() {
            return nowMs.get();
          }

          @Override
          public long timestampMs() {
            return 0;
          }
        };
    await(node.bus.withdraw(ImageAddresses.METADATA_IMAGE));
    new TestLoop(node.vertx)
        .run(
            () ->
                Future.all(
                    node.bus.serve(
                        ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image)),
                    node.bus.serve(ShareStateAddresses.SHARE_STATE_HERE, asked -> answer(1, asked)),
                    node.bus.serve(
                        ShareStateAddresses.SHARE_STATE_HERE.elsewhere(),
                        asked -> answer(asked.brokerId(), asked.message()))));
    await(
        node.vertx.deployVerticle(
            new ShareStateRouterVerticle(node.bus, 1, clock, without -> create())));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Fails the first time. */
  private Future<?> create() {
    if (numCreations.incrementAndGet() == 1) {
      return Future.failedFuture(new ApiException(ErrorCode.INVALID_REQUEST, "not now"));
    }
    ledBy(1, 2);
    return Future.succeededFuture();
  }

  private void ledBy(int... leaders) {
    List<PartitionImage> partitions =
        Arrays.stream(leaders)
            .mapToObj(id -> new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), id, 0, 0))
            .toList();
    image =
        Images.with(
            image, new TopicImage(new UUID(9, 9), TopicImage.SHARE_GROUP_STATE, partitions));
  }

  private Future<List<StateResult>> answer(int brokerId, StateRequest request) {
    calls.add(request.operations().size() + " to " + brokerId);
    return Future.succeededFuture(
        Collections.nCopies(request.operations().size(), script.apply(brokerId)));
  }

  private List<ErrorCode> errors(StateOperation... operations) {
    return await(
            node.bus.request(
                ShareStateAddresses.SHARE_STATE, new StateRequest(List.of(operations))))
        .stream()
        .map(StateResult::error)
        .toList();
  }

  @Test
  void topicIsCreatedAndEachCoordinatorGetsOneRequestWithItsOperations() {
    script =
        id -> id == 1 ? StateResult.DONE : StateResult.failed(ErrorCode.FENCED_LEADER_EPOCH, "");
    assertEquals(
        List.of(ErrorCode.NONE, ErrorCode.FENCED_LEADER_EPOCH, ErrorCode.NONE),
        errors(HERE, THERE, HERE));
    assertEquals(List.of("2 to 1", "1 to 2"), List.copyOf(calls));
    assertEquals(2, numCreations.get());
    assertEquals(List.of(), errors());
  }

  @Test
  void onlyWhatHasNoFinalResultFollowsItsCoordinator() {
    ledBy(1, 2);
    script =
        id -> {
          if (id == 2) {
            ledBy(1, 3);
            throw new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "it is gone");
          }
          return StateResult.DONE;
        };
    assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), errors(HERE, THERE));
    assertEquals(List.of("1 to 1", "1 to 2", "1 to 3"), List.copyOf(calls));
  }

  @Test
  void outcomeIsUnknownWhenTheTimeIsOver() {
    ledBy(1, PartitionImage.NO_LEADER);
    script =
        id -> {
          nowMs.addAndGet(ShareStateRouterVerticle.REPEAT_FOR_MS / 3);
          return StateResult.failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "");
        };
    assertEquals(Collections.nCopies(2, ErrorCode.COORDINATOR_NOT_AVAILABLE), errors(HERE, THERE));
    assertEquals(Collections.nCopies(3, "1 to 1"), List.copyOf(calls));
  }

  @Test
  void topicIsUnknownOnlyWhenBothBrokersSaySo() {
    ledBy(1, 2);
    script =
        id -> {
          image = Images.without(image, StateFixture.ORDERS);
          return StateResult.failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "");
        };
    assertEquals(List.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION), errors(THERE));
    assertEquals(2, calls.size());
  }
}
