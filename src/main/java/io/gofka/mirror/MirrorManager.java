package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.mirror.MirrorRound.Purpose;
import io.gofka.mirror.plan.MirrorPlan.Kind;
import io.gofka.mirror.plan.MirrorPlan.Problem;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.config.BrokerGroupKeys;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Runs the rounds of one mirror while this broker is the active one with the lowest id. One round
 * runs at a time, and what fails is left to the next. Confined to the event loop of the rounds.
 */
final class MirrorManager {
  private static final Logger LOG = Loggers.of(MirrorManager.class);

  /** From the end of one round to the start of the next. */
  private static final long INTERVAL_MS = 5_000;

  /** How often unchanged offsets are committed within {@code offsets.retention.minutes}. */
  private static final int RENEWALS_PER_RETENTION = 10;

  private static final int MAX_LOGGED_PROBLEMS = 20;
  private static final long NOT_MANAGING = -1;
  private static final long NO_TIMER = -1;

  private final BrokerContext broker;
  private final Loop loop;
  private final MirrorRound round;

  /** The version of the mirror that this broker manages. */
  private long version = NOT_MANAGING;

  private long timer = NO_TIMER;
  private boolean isInRound;

  private long renewalDueMs = Long.MIN_VALUE;
  private OptionalLong offsetsCopiedAtMs = OptionalLong.empty();
  private int groups;
  private Optional<LastRound> lastRound = Optional.empty();

  MirrorManager(MirrorRound round) {
    this.broker = round.broker();
    this.loop = round.loop();
    this.round = round;
  }

  /** A new manager and a changed mirror begin a round at once. The image must have the mirror. */
  void onImage(ClusterImage image) {
    int self = broker.brokerId();
    boolean manages =
        image.isActive(self)
            && image.brokers().keySet().stream().noneMatch(id -> id < self && image.isActive(id));
    manage(manages ? image.mirrors().mirror(round.name()).orElseThrow().version() : NOT_MANAGING);
  }

  /** Empty unless this broker is the manager and has finished a round. */
  Optional<LastRound> lastRound() {
    return lastRound.filter(last -> last.version() == version);
  }

  /** A command that is in flight may still be applied. */
  void close() {
    manage(NOT_MANAGING);
  }

  private void manage(long next) {
    if (next != version) {
      version = next;
      loop.cancel(timer);
      maybeBeginRound();
    }
  }

  private void maybeBeginRound() {
    if (isInRound || version == NOT_MANAGING) {
      return;
    }
    isInRound = true;
    long begunWith = version;
    long begunMs = loop.nowMs();
    Purpose purpose = begunMs >= renewalDueMs ? Purpose.RENEW_OFFSETS : Purpose.COPY;
    round
        .run(broker.image().get(), purpose)
        .onComplete(
            done -> {
              isInRound = false;
              if (version != begunWith) {
                maybeBeginRound();
                return;
              }
              timer = loop.after(INTERVAL_MS, this::maybeBeginRound);
              if (done.succeeded()) {
                onResult(done.result(), purpose, begunMs);
              } else {
                String message = "The clusters can't be compared: " + done.cause().getMessage();
                report(List.of(new Problem(Kind.STEP_FAILED, "", message)));
              }
            });
  }

  private void onResult(MirrorRound.Result result, Purpose purpose, long begunMs) {
    if (result.copiedGroups().isPresent()) {
      offsetsCopiedAtMs = OptionalLong.of(begunMs);
      groups = result.copiedGroups().getAsInt();
      if (purpose == Purpose.RENEW_OFFSETS) {
        long retentionMs =
            TimeUnit.MINUTES.toMillis(
                broker.config().get().get(BrokerGroupKeys.OFFSETS_RETENTION_MINUTES));
        renewalDueMs = begunMs + retentionMs / RENEWALS_PER_RETENTION;
      }
    }
    report(Stream.concat(result.plan().problems().stream(), result.failures().stream()).toList());
  }

  /** A problem is logged when it begins. */
  private void report(List<Problem> problems) {
    Set<Problem> known = Set.copyOf(lastRound.map(LastRound::problems).orElse(List.of()));
    var begun = problems.stream().filter(problem -> !known.contains(problem)).toList();
    begun.stream()
        .limit(MAX_LOGGED_PROBLEMS)
        .forEach(problem -> LOG.warn("Mirror {}: {}", round.name(), problem.message()));
    if (begun.size() > MAX_LOGGED_PROBLEMS) {
      LOG.warn("Mirror {} has {} more problems", round.name(), begun.size() - MAX_LOGGED_PROBLEMS);
    }
    lastRound =
        Optional.of(new LastRound(version, loop.nowMs(), problems, offsetsCopiedAtMs, groups));
  }
}
