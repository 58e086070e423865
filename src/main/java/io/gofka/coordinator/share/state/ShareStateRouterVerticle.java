package io.gofka.coordinator.share.state;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Takes each {@link StateOperation} to its coordinator, on whichever broker that is, and repeats it
 * until it has a final result; see {@link ShareStateAddresses#SHARE_STATE}. Runs on a control loop.
 */
public final class ShareStateRouterVerticle extends BusVerticle {
  /** No attempt begins later than this after the request. Longer than a change of leader takes. */
  static final int REPEAT_FOR_MS = 15_000;

  /** While this many operations have no result, further requests are refused. */
  static final int MAX_OPERATIONS = 200_000;

  private static final int FIRST_PAUSE_MS = 5;
  private static final int MAX_PAUSE_MS = 250;

  private final BrokerBus brokers;
  private final Clock clock;
  private final Function<ClusterImage, Future<?>> createTopic;
  private Future<?> creation = Future.succeededFuture();
  private int numOperations;

  /**
   * @param createTopic asks the controller for {@code __share_group_state}
   */
  public ShareStateRouterVerticle(
      Bus bus, int brokerId, Clock clock, Function<ClusterImage, Future<?>> createTopic) {
    super(bus);
    this.brokers = new BrokerBus(bus, brokerId);
    this.clock = clock;
    this.createTopic = createTopic;
  }

  @Override
  public Future<?> start() {
    return handlers.serve(ShareStateAddresses.SHARE_STATE, this::route);
  }

  private Future<List<StateResult>> route(StateRequest request) {
    int size = request.operations().size();
    if (size == 0 || numOperations >= MAX_OPERATIONS) {
      return Future.succeededFuture(
          Collections.nCopies(
              size, unavailable(numOperations + " operations wait for share coordinators")));
    }
    numOperations += size;
    return ResetEpochsShell.withEpochs(bus, request.operations()).compose(this::begin);
  }

  private Future<List<StateResult>> begin(List<StateOperation> operations) {
    Routing routing = new Routing(operations);
    routing.attempt(
        IntStream.range(0, operations.size()).boxed().toList(),
        Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS));
    return routing.done.future();
  }

  /** The latest image, after one attempt to create the topic if it is missing. */
  private Future<ClusterImage> image() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .compose(
            image -> {
              if (image.topic(TopicImage.SHARE_GROUP_STATE).isPresent()) {
                return Future.succeededFuture(image);
              }
              if (creation.isComplete()) {
                creation = createTopic.apply(image);
              }
              return creation.compose(
                  created ->
                      bus.request(
                          ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
            });
  }

  private Future<List<StateResult>> ask(int coordinator, StateRequest request) {
    if (coordinator == PartitionImage.NO_LEADER) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.COORDINATOR_NOT_AVAILABLE,
              "no broker leads its partition of " + TopicImage.SHARE_GROUP_STATE));
    }
    return brokers.request(coordinator, ShareStateAddresses.SHARE_STATE_HERE, request);
  }

  private static boolean isFinal(StateResult result, ShareKey key, ClusterImage image) {
    return switch (result.error()) {
      case NONE,
          INVALID_REQUEST,
          FENCED_LEADER_EPOCH,
          FENCED_STATE_EPOCH,
          GROUP_ID_NOT_FOUND,
          MESSAGE_TOO_LARGE ->
          true;
      // If the two brokers disagree about the partition, one of them has an old image.
      case UNKNOWN_TOPIC_OR_PARTITION -> !key.existsIn(image);
      default -> false;
    };
  }

  private static StateResult unavailable(String why) {
    return StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, why);
  }

  /** One request. Its operations are named by their positions in it. */
  private final class Routing {
    private final List<StateOperation> operations;
    private final StateResult[] results;
    private final long deadlineMs = clock.nowMs() + REPEAT_FOR_MS;
    private final Promise<List<StateResult>> done = Promise.promise();
    private int numOpen;

    Routing(List<StateOperation> operations) {
      this.operations = operations;
      this.results = new StateResult[operations.size()];
      this.numOpen = operations.size();
    }

    void attempt(List<Integer> positions, Backoff pauses) {
      image()
          .onComplete(
              image ->
                  byCoordinator(positions, image)
                      .forEach((id, part) -> send(id, part, image, pauses)),
              cause ->
                  onResults(positions, failures(positions, cause), ClusterImage.EMPTY, pauses));
    }

    private Map<Integer, List<Integer>> byCoordinator(List<Integer> positions, ClusterImage image) {
      Map<Integer, List<Integer>> parts = new TreeMap<>();
      for (int position : positions) {
        String key = operations.get(position).key().coordinatorKey();
        int coordinator =
            CoordinatorPartitions.leader(image, TopicImage.SHARE_GROUP_STATE, key)
                .orElse(PartitionImage.NO_LEADER);
        parts.computeIfAbsent(coordinator, id -> new ArrayList<>()).add(position);
      }
      return parts;
    }

    private void send(
        int coordinator, List<Integer> positions, ClusterImage image, Backoff pauses) {
      ask(coordinator, new StateRequest(positions.stream().map(operations::get).toList()))
          .otherwise(cause -> failures(positions, cause))
          .onSuccess(answers -> onResults(positions, answers, image, pauses));
    }

    /** The cause says nothing about the operations, whatever its error code is. */
    private List<StateResult> failures(List<Integer> positions, Throwable cause) {
      return Collections.nCopies(positions.size(), unavailable(String.valueOf(cause.getMessage())));
    }

    private void onResults(
        List<Integer> positions, List<StateResult> answers, ClusterImage image, Backoff pauses) {
      List<Integer> again = new ArrayList<>();
      boolean late = clock.nowMs() >= deadlineMs;
      for (int i = 0; i < positions.size(); i++) {
        int position = positions.get(i);
        StateResult answer = answers.get(i);
        if (isFinal(answer, operations.get(position).key(), image)) {
          finish(position, answer);
        } else if (late) {
          finish(
              position, unavailable("the share coordinator is not available: " + answer.message()));
        } else {
          again.add(position);
        }
      }
      if (!again.isEmpty()) {
        vertx.setTimer(pauses.nextMs(), id -> attempt(again, pauses));
      }
    }

    private void finish(int position, StateResult result) {
      results[position] = result;
      numOperations--;
      if (--numOpen == 0) {
        done.complete(List.of(results));
      }
    }
  }
}
