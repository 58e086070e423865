package io.gofka.streams.task;

import static io.gofka.streams.task.TopicTimes.MAX_GAP_MS;
import static io.gofka.streams.task.TopicTimes.QUIET_MS;

import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import java.util.Optional;

/**
 * How long an input partition has been at its end without a record, and the time that follows from
 * that: by {@link TopicTimes}, or with {@code idleAfter} by the wall clock.
 */
final class Silence {
  /** A shorter silence is not worth an explanation. */
  private static final long NOTICED_MS = 5_000;

  /** The next owner of the task continues from the committed time. */
  private static final long COMMIT_EVERY_MS = 30_000;

  /** Where only the readers of an output need the time, and there may be none. */
  private static final long COMMIT_UNTIMED_EVERY_MS = 600_000;

  private final TopicPartition partition;
  private final TaskContext task;
  private final boolean followsWallClock;
  private final long quietAfterMs;
  private long silentMs;

  /** When the last fetch was sent; {@code null} unless it found the partition at its end. */
  private Now lastAsked;

  private boolean hasBegun;

  Silence(TopicPartition partition, InputOffset start, TaskContext task) {
    this.partition = partition;
    this.task = task;
    this.followsWallClock = task.setup.idleAfterMs().isPresent();
    this.quietAfterMs = task.setup.idleAfterMs().orElse(QUIET_MS);
    this.silentMs = start.byClock() && !followsWallClock ? quietAfterMs : 0;
  }

  /** Records wait, or a transaction is open. */
  void onRecords() {
    lastAsked = null;
    silentMs = 0;
  }

  /**
   * Producers may have been cut off, too. A topic's time stands meanwhile; the wall clock doesn't.
   */
  void onFetchFailed() {
    lastAsked = null;
    if (followsWallClock) {
      silentMs = 0;
    }
  }

  /**
   * Returns the time that the partition may take, or {@link Times#NONE}.
   *
   * @param hasRecords whether the application has had a record whose time counts
   */
  long onAtEnd(Now asked, boolean hasRecords) {
    long gapMs = lastAsked == null ? 0 : Math.max(0, asked.nowMs() - lastAsked.nowMs());
    if (followsWallClock) {
      silentMs += hasBegun ? gapMs : 0;
    } else {
      silentMs += Math.min(gapMs, MAX_GAP_MS);
    }
    lastAsked = asked;
    hasBegun = hasRecords;
    if (silentMs < quietAfterMs) {
      return Times.NONE;
    }
    long latestMs = asked.timestampMs() - quietAfterMs;
    if (followsWallClock) {
      return latestMs;
    }
    // Records may have come since an answer that is much older than the topic's time.
    boolean isStale = task.topicTimes.atMs() - asked.nowMs() > MAX_GAP_MS;
    return isStale ? Times.NONE : Math.min(latestMs, topicTime().delayedMs());
  }

  private TopicTimes.OfTopic topicTime() {
    return task.topicTimes.of(partition.topic());
  }

  /** Whether the time alone is worth a commit. */
  boolean isCommitDue(InputOffset sealed, InputOffset current, boolean needsTime) {
    if (followsWallClock || !current.byClock()) {
      return false;
    }
    return needsTime
        ? !sealed.byClock() || current.timeMs() - sealed.timeMs() >= COMMIT_EVERY_MS
        : current.timeMs() - COMMIT_UNTIMED_EVERY_MS >= sealed.timeMs();
  }

  Optional<TimeWait> explain(long timeMs) {
    if (lastAsked == null) {
      return Optional.empty();
    } else if (!hasBegun) {
      return Optional.of(TimeWait.forFirstRecord(partition));
    }
    if (silentMs < Math.min(NOTICED_MS, quietAfterMs)) {
      return Optional.empty();
    }
    TopicTimes.OfTopic topic = topicTime();
    if (!followsWallClock && topic.standsForMs() >= NOTICED_MS) {
      return Optional.of(TimeWait.forRecord(partition, timeMs < topic.highestMs()));
    }
    if (silentMs < quietAfterMs) {
      long untilMs = lastAsked.timestampMs() + quietAfterMs - silentMs;
      return Optional.of(TimeWait.forProducer(partition, untilMs));
    }
    return Optional.of(
        TimeWait.forQuiet(
            partition,
            followed(task.setup) + (followsWallClock ? "" : " after " + Times.text(QUIET_MS)),
            timeMs == Times.NONE ? 0 : lastAsked.timestampMs() - timeMs));
  }

  private static String followed(TaskSetup setup) {
    return setup.idleAfterMs().isPresent() ? "the wall clock" : "the topic's other partitions";
  }

  /** For a record that is late because the time of a quiet partition went on. */
  static String remedy(TaskSetup setup) {
    boolean isSet = setup.idleAfterMs().isPresent();
    return "Time has followed %s, because no records came for %s. To load history, or for producers that pause, %s app.idleAfter(…); time goes back only after: %s"
        .formatted(
            followed(setup),
            Times.text(setup.idleAfterMs().orElse(QUIET_MS)),
            isSet ? "raise" : "raise the grace or set a longer",
            ShellCommand.of("gofka streams reset %s", setup.layout().topology().name()));
  }
}
