package io.gofka.coordinator.share.deadletter;

import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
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
  private final TopicCreator creator;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Map<String, Future<Void>> creations = new HashMap<>();
  private final Set<String> warnings = new HashSet<>();
  private int running;

  /** Asks the controller for a topic that allows dead letters. */
  public interface TopicCreator {
    Future<Void> create(String topic, BrokerConfig config);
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
    this.creator = creator;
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
                .onFailure(cause -> warn(request, cause))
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
        .compose(image -> withTopic(request.topic(), image))
        .compose(image -> steps().write(request, image, configs.broker(image)));
  }

  private Future<Void> append(AppendDeadLetters asked) {
    return image()
        .compose(
            image -> {
              DeadLetterTopics.usable(asked.partition().topic(), image, configs.broker(image));
              return steps().append(asked);
            });
  }

  /** The image after the topic was created, if it is missing and the broker may do that. */
  private Future<ClusterImage> withTopic(String topic, ClusterImage image) {
    BrokerConfig config = configs.broker(image);
    if (image.topic(topic).isPresent()
        || !config.get(ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE)) {
      return Future.succeededFuture(image);
    }
    DeadLetterTopics.checkName(topic, config);
    creations.values().removeIf(Future::isComplete);
    return creations
        .computeIfAbsent(topic, missing -> creator.create(topic, config))
        .compose(created -> image());
  }

  private Future<ClusterImage> image() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage());
  }

  private DeadLetterWriteShell steps() {
    return new DeadLetterWriteShell(vertx, bus, brokerId, shards, clock);
  }

  /** Once a minute for each group and kind of cause, however many partitions try how often. */
  private void warn(WriteDeadLetters request, Throwable cause) {
    Object kind = cause instanceof ApiException refused ? refused.errorCode() : cause.getClass();
    if (warnings.isEmpty()) {
      vertx.setTimer(WARNING_INTERVAL_MS, timer -> warnings.clear());
    }
    if (warnings.add(kind + " " + request.groupId())) {
      LOG.warn(
          "Dead letters of share group {} can't be written to {}, and wait: {}",
          request.groupId(),
          request.topic(),
          cause.getMessage());
    }
  }
}
