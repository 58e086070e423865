package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.operator.Times;
import io.gofka.streams.status.OutputTimes;
import io.gofka.streams.task.TimeWait;
import io.gofka.streams.task.TopicTimes;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What the {@code APP.streams} of an application that writes an input tells, and so how long
 * windows wait for that application. Times are those of the wall clock; {@code heardAtMs} is when
 * an instance last read a header of the writer.
 */
final class WriterStatus implements StatusFeed.Listener {
  private static final long LOOK_EVERY_MS = 30_000;
  private static final long LOOK_AGAIN_MS = 2_000;

  /** A running application reports every few seconds. */
  private static final long DOWN_AFTER_MS = 30_000;

  /** Covers the pause between the results of daily windows. */
  private static final long TRAILED_FOR_MS = 25 * 3_600_000;

  private enum Access {
    /** Also until the first answer. */
    READABLE,
    FORBIDDEN,
    MISSING
  }

  private final String application;
  private final long waitMs;
  private final Scope scope;
  private final ClusterAccess cluster;
  private final Consumer<String> warn;
  private final StatusFeed feed;
  private Access access = Access.READABLE;
  private boolean hasWarned;

  /**
   * @param waitMs how long the writer may be down, or {@link Times#FOREVER_MS}
   * @param warn is told once that the topic may not be read
   */
  WriterStatus(
      String application,
      long waitMs,
      Scope outer,
      ClusterAccess cluster,
      Readers readers,
      Consumer<String> warn) {
    this.application = application;
    this.waitMs = waitMs;
    this.scope = outer.inner();
    this.cluster = cluster;
    this.warn = warn;
    this.feed = new StatusFeed(application, Set.of(), scope, readers, this);
  }

  /** Looks again and again, since a reset replaces the topic, and ACLs change. */
  void look() {
    scope.when(
        cluster.describe(List.of(feed.partition.topic())).compose(found -> ends(!found.isEmpty())),
        ends -> {
          if (ends.isEmpty()) {
            access = Access.MISSING;
            feed.stop();
          } else {
            feed.follow(ends.get(feed.partition));
          }
          scope.later(LOOK_EVERY_MS, this::look);
        },
        cause -> {
          onFailure(cause);
          scope.later(access == Access.FORBIDDEN ? LOOK_EVERY_MS : LOOK_AGAIN_MS, this::look);
        });
  }

  private Future<Map<TopicPartition, LogEnds>> ends(boolean exists) {
    return exists ? cluster.ends(List.of(feed.partition)) : Future.succeededFuture(Map.of());
  }

  void end() {
    scope.end();
  }

  @Override
  public void onRecords() {
    access = Access.READABLE;
  }

  @Override
  public void onGap() {
    // The next look begins again.
  }

  @Override
  public void onFailure(Throwable cause) {
    if (cause instanceof GofkaException.AccessDenied) {
      access = Access.FORBIDDEN;
      feed.stop();
      if (!hasWarned) {
        hasWarned = true;
        warn.accept(
            "Windows and timers wait for %s, which writes an input, but its topic %s can't be read. Their results are exact, but wait for its next records. Allow Read on the topic %2$s"
                .formatted(application, feed.partition.topic()));
      }
    }
  }

  Optional<OutputTimes> times() {
    return feed.read().times();
  }

  /** False while the silence may be the fault of this instance or of the brokers. */
  boolean isCertain() {
    return access != Access.READABLE || feed.isSteady();
  }

  /**
   * When time begins to trail. Headers alone don't tell a writer that is down from one that seldom
   * has results, so it isn't given up yet.
   */
  long trailedAtMs(long heardAtMs) {
    return access == Access.FORBIDDEN ? heardAtMs + waitMs + TopicTimes.QUIET_MS : Long.MAX_VALUE;
  }

  /** When windows stop waiting for the writer of this topic. */
  long goneAtMs(String topic, long heardAtMs) {
    if (access == Access.FORBIDDEN) {
      return trailedAtMs(heardAtMs) + TRAILED_FOR_MS;
    }
    long lastMs =
        publishes(topic) ? Math.max(heardAtMs, feed.read().ranAtMs() + waitMs) : heardAtMs;
    return lastMs + TopicTimes.QUIET_MS;
  }

  private boolean publishes(String topic) {
    return access == Access.READABLE && feed.read().publishes(topic);
  }

  /** For the status of a task that waits. */
  String outlook(String topic, long heardAtMs) {
    long ranAtMs = feed.read().ranAtMs();
    if (access == Access.FORBIDDEN) {
      return "Allow Read on the topic %s for prompt results. Until then, the wait ends with its next records%s"
          .formatted(feed.partition.topic(), limit(", or at ", trailedAtMs(heardAtMs)));
    } else if (!publishes(topic)) {
      return "%s no longer publishes its time. The wait ends at %s"
          .formatted(application, TimeWait.toSecond(goneAtMs(topic, heardAtMs)));
    } else if (feed.isCurrent() && scope.now().timestampMs() - ranAtMs > DOWN_AFTER_MS) {
      return "%s has not run since %s. The wait ends when it goes on%s. If it is gone for good, set GOFKA_STREAMS_IGNORE_WRITERS=%1$s"
          .formatted(
              application,
              TimeWait.toSecond(ranAtMs),
              limit(", or at ", goneAtMs(topic, heardAtMs)));
    }
    return "The wait ends when %s goes on; see: %s. If only its wall-clock timers write there, set app.ignoreWriter(…) or GOFKA_STREAMS_IGNORE_WRITERS=%1$s"
        .formatted(application, ShellCommand.of("gofka streams %s", application));
  }

  private String limit(String words, long atMs) {
    return waitMs == Times.FOREVER_MS ? "" : words + TimeWait.toSecond(atMs);
  }
}
