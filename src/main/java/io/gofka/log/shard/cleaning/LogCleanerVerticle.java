package io.gofka.log.shard.cleaning;

import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_BACKOFF_MS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_ENABLE;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_IO_BUFFER_SIZE;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND;
import static io.gofka.platform.config.BrokerLogKeys.LOG_CLEANER_THREADS;

import io.gofka.common.Loggers;
import io.gofka.log.compact.Throttle;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.message.FindDirtiestLog;
import io.gofka.log.message.FindDirtiestLog.DirtyLog;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Log compaction of this node, the dirtiest log first: regularly asks the shards for their dirtiest
 * log, and lets at most {@code log.cleaner.threads} logs be compacted at once. All settings but
 * {@code log.cleaner.enable} can be changed at runtime.
 */
public final class LogCleanerVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(LogCleanerVerticle.class);

  /** The maps of keys use at most a quarter of the heap, whatever the settings say. */
  private static final int MAX_SHARE_OF_HEAP = 4;

  private static final long NO_TIMER = -1;

  /**
   * After the clock was moved on, segments that are complete since then have to be synced first.
   */
  private static final int HURRIED_LOOKS = 100;

  private static final long HURRIED_PAUSE_MS = 20;

  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final Throttle throttle;
  private BrokerConfig config;
  private long timer = NO_TIMER;
  private boolean looking;
  private int hurriedLooks;
  private int cleanings;
  private final List<Promise<Void>> waiting = new ArrayList<>();

  /**
   * @param config of the broker, before any dynamic settings
   */
  public LogCleanerVerticle(Bus bus, LogShards shards, int brokerId, BrokerConfig config) {
    super(bus);
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
    this.config = config;
    this.throttle =
        new Throttle(config.get(LOG_CLEANER_IO_MAX_BYTES_PER_SECOND), System.nanoTime());
  }

  @Override
  public Future<?> start() {
    if (!config.get(LOG_CLEANER_ENABLE)) {
      return Future.succeededFuture();
    }
    return followMetadata()
        .compose(v -> handlers.listen(LogAddresses.LOG_CLEANING_ENDED, ended -> onEnded()))
        .compose(v -> handlers.listen(PlatformAddresses.CLOCK_MOVED, moved -> onClockMoved()))
        .compose(v -> handlers.serve(LogAddresses.LOG_AWAIT_CLEAN, request -> awaitClean()))
        .onSuccess(v -> lookLater());
  }

  @Override
  protected void onImage(ClusterImage image) {
    BrokerConfig before = config;
    config = configs.broker(image);
    throttle.bytesPerSecond(config.get(LOG_CLEANER_IO_MAX_BYTES_PER_SECOND), System.nanoTime());
    if (timer != NO_TIMER
        && !config.get(LOG_CLEANER_BACKOFF_MS).equals(before.get(LOG_CLEANER_BACKOFF_MS))) {
      lookLater();
    }
  }

  private void onClockMoved() {
    hurriedLooks = HURRIED_LOOKS;
    look();
  }

  private Future<Void> awaitClean() {
    if (config.get(LOG_CLEANER_THREADS) == 0) {
      return Future.succeededFuture();
    }
    Promise<Void> clean = Promise.promise();
    waiting.add(clean);
    look();
    return clean.future();
  }

  /** Answers those who wait, unless a log will be due as soon as its records are durable. */
  private void tellIfClean() {
    if (waiting.isEmpty() || cleanings > 0) {
      return;
    }
    List<Promise<Void>> asking = List.copyOf(waiting);
    findDirtiest(true)
        .onSuccess(
            soon -> {
              if (soon.isEmpty() || hurriedLooks == 0) {
                waiting.removeAll(asking);
                asking.forEach(Promise::tryComplete);
              }
            });
  }

  private void onEnded() {
    cleanings--;
    look();
  }

  private void lookLater() {
    if (isStopped()) {
      return;
    }
    if (timer != NO_TIMER) {
      vertx.cancelTimer(timer);
    }
    long pauseMs = Math.max(1, config.get(LOG_CLEANER_BACKOFF_MS));
    if (hurriedLooks > 0) {
      hurriedLooks--;
      pauseMs = Math.min(pauseMs, HURRIED_PAUSE_MS);
    }
    timer =
        vertx.setTimer(
            pauseMs,
            id -> {
              timer = NO_TIMER;
              look();
            });
  }

  /** Starts to compact the dirtiest log, then the next, as long as threads are available. */
  private void look() {
    if (looking || isStopped()) {
      return;
    }
    if (cleanings >= config.get(LOG_CLEANER_THREADS)) {
      if (cleanings == 0) {
        lookLater(); // No threads are configured now, but the setting may change.
      }
      return;
    }
    looking = true;
    findDirtiest(false).onSuccess(this::clean);
  }

  /** Of all shards that answer. */
  private Future<Optional<DirtyLog>> findDirtiest(boolean onceDurable) {
    FindDirtiestLog question = new FindDirtiestLog(onceDurable);
    List<Future<Optional<DirtyLog>>> answers = new ArrayList<>();
    for (int shard = 0; shard < shards.count(); shard++) {
      answers.add(bus.request(LogAddresses.LOG_FIND_DIRTIEST.at(shard), question));
    }
    return Future.join(answers).transform(all -> Future.succeededFuture(dirtiest(answers)));
  }

  private static Optional<DirtyLog> dirtiest(List<Future<Optional<DirtyLog>>> answers) {
    return answers.stream()
        .filter(Future::succeeded)
        .flatMap(answer -> answer.result().stream())
        .max(Comparator.comparingDouble(DirtyLog::dirtyRatio));
  }

  private void clean(Optional<DirtyLog> dirtiest) {
    if (isStopped()) {
      return;
    }
    if (dirtiest.isEmpty()) {
      looking = false;
      tellIfClean();
      lookLater();
      return;
    }
    cleanings++; // Before the request: the cleaning may end before its start is reported here.
    CleanLog request = new CleanLog(dirtiest.get().partition(), limits());
    bus.request(LogAddresses.LOG_CLEAN.at(shards.of(request.partition())), request)
        .onComplete(
            begun -> {
              looking = false;
              if (begun.succeeded() && begun.result()) {
                look();
                return;
              }
              cleanings--;
              if (begun.failed() && !isStopped()) {
                LOG.warn(
                    "Failed to start the compaction of {}", request.partition(), begun.cause());
              }
              lookLater();
            });
  }

  private CleanerLimits limits() {
    int threads = config.get(LOG_CLEANER_THREADS);
    long keyBytes =
        Math.min(
            config.get(LOG_CLEANER_DEDUPE_BUFFER_SIZE),
            Runtime.getRuntime().maxMemory() / MAX_SHARE_OF_HEAP);
    return new CleanerLimits(
        threads,
        keyBytes / threads,
        config.get(LOG_CLEANER_IO_BUFFER_LOAD_FACTOR),
        config.get(LOG_CLEANER_IO_BUFFER_SIZE) / threads / 2,
        throttle);
  }
}
