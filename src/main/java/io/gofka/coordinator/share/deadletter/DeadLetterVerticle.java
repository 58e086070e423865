package io.gofka.coordinator.share.deadletter;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.TopicChoiceShell.Choice;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Writes the dead letters of this broker's share partitions, a few requests at a time, and appends
 * those that other brokers send. Runs on a control loop, and sends no batch twice.
 */
public final class DeadLetterVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(DeadLetterVerticle.class);

  /** Bounds the memory for records. Each share partition has at most one request waiting. */
  private static final int MAX_RUNNING = 32;

  private static final int WARNING_INTERVAL_MS = 60_000;

  private final int brokerId;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final Clock clock;
  private final TopicChoiceShell topics;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Set<String> warnings = new HashSet<>();
  private int running;

  /** Asks the controller for a topic that allows dead letters. */
  public interface TopicCreator {
    Future<Void> create(CreatableTopic topic);
  }

  public DeadLetterVerticle(
      Bus bus,
      int brokerId,
      LogShards shards,
      BrokerConfig config,
      Clock clock,
      TopicCreator creator) {
    super(bus);
    this.brokerId = brokerId;
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
    this.clock = clock;
    this.topics = new TopicChoiceShell(creator);
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(ShareAddresses.DEAD_LETTERS_WRITE, this::enqueue),
        handlers.serve(ShareAddresses.DEAD_LETTERS_APPEND, this::append));
  }

  private Future<Long> enqueue(WriteDeadLetters request) {
    Promise<Long> written = Promise.promise();
    waiting.add(
        () ->
            write(request)
                .onComplete(written)
                .onComplete(done -> context.runOnContext(later -> onEnded())));
    startWaiting();
    return written.future();
  }

  private void onEnded() {
    running--;
    startWaiting();
  }

  private void startWaiting() {
    while (running < MAX_RUNNING && !waiting.isEmpty()) {
      running++;
      waiting.remove().run();
    }
  }

  private Future<Long> write(WriteDeadLetters request) {
    return image()
        .compose(image -> topics.choose(request, image, configs.broker(image)))
        .onFailure(cause -> warnOfFailure(request, cause))
        .compose(choice -> write(request, choice));
  }

  private Future<Long> write(WriteDeadLetters request, Choice choice) {
    String topic = choice.topic();
    if (request.topic().isEmpty() && topic.equals(request.source().topic())) {
      // The records are there already. The group would get their letters, and so on for ever.
      return Future.succeededFuture(request.offsets().getLast().endOffset());
    }
    return image()
        .compose(image -> steps().write(request, topic, image, configs.broker(image)))
        .andThen(
            done -> {
              if (done.failed() && !choice.isNew()) {
                warnOfFailure(request, done.cause());
              } else if (done.succeeded() && request.topic().isEmpty()) {
                warnOfGivenUp(request, topic);
              }
            });
  }

  private Future<Void> append(AppendDeadLetters asked) {
    return image()
        .compose(
            image -> {
              DeadLetterTopics.usable(asked.partition().topic(), image, configs.broker(image));
              return steps().append(asked);
            });
  }

  private Future<ClusterImage> image() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage());
  }

  private DeadLetterWriteShell steps() {
    return new DeadLetterWriteShell(vertx, bus, brokerId, shards, clock);
  }

  private void warnOfFailure(WriteDeadLetters request, Throwable cause) {
    Object kind = cause instanceof ApiException refused ? refused.errorCode() : cause.getClass();
    if (isDue(kind, request)) {
      LOG.warn(
          "Dead letters of share group {} can't be written, and wait: {}",
          request.groupId(),
          cause.getMessage());
    }
  }

  private void warnOfGivenUp(WriteDeadLetters request, String topic) {
    if (isDue("given up", request)) {
      LOG.warn(
          "Share group {} has given up records of {} at its delivery limit. Their dead letters are"
              + " in {}, from where they can be sent back",
          request.groupId(),
          request.source().topic(),
          topic);
    }
  }

  /** Once a minute for each group and kind of warning, however many partitions try how often. */
  private boolean isDue(Object kind, WriteDeadLetters request) {
    if (warnings.isEmpty()) {
      vertx.setTimer(WARNING_INTERVAL_MS, timer -> warnings.clear());
    }
    return warnings.add(kind + " " + request.groupId());
  }
}
