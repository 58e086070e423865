package io.gofka.streams.task;

import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import java.time.Instant;
import java.util.List;

/** Why the windows and timers behind a task wait although it has read its input, and until when. */
public record TimeWait(Reason reason, String text) {
  public enum Reason {
    FIRST_RECORD,
    RECORD,
    PRODUCER,
    QUIET,
    SENDER,
    WRITER,
    /** Time follows the wall clock, so it is known when the next window or timer is due. */
    DEADLINE,
    PAUSE
  }

  /** Readers of an instance's report recognise a paused task by this text. */
  public static final TimeWait PAUSED =
      new TimeWait(Reason.PAUSE, "its instance is paused until resume() is called");

  static TimeWait forFirstRecord(TopicPartition input) {
    return new TimeWait(
        Reason.FIRST_RECORD, input + " has no time until the application gets its first record");
  }

  /**
   * @param isBehind the input has yet to follow the other partitions of its topic
   */
  static TimeWait forRecord(TopicPartition input, boolean isBehind) {
    return new TimeWait(
        Reason.RECORD,
        "no partition of %s gets a newer record, so time stands, and the last window waits for a record"
                .formatted(input.topic())
            + (isBehind
                ? ". Earlier windows wait until %s follows the other partitions, which takes %s seconds"
                    .formatted(input, TopicTimes.QUIET_MS / 1_000)
                : ""));
  }

  static TimeWait forProducer(TopicPartition input, long untilMs) {
    return new TimeWait(
        Reason.PRODUCER,
        "%s gets no records. Its time stands until a record comes or until %s, in case a producer is delayed"
            .formatted(input, toSecond(untilMs)));
  }

  static TimeWait forQuiet(TopicPartition input, String followed, long behindMs) {
    return new TimeWait(
        Reason.QUIET,
        "%s is quiet, and its time follows %s".formatted(input, followed)
            + (behindMs > 0
                ? ". Windows close about %s seconds after their end and grace"
                    .formatted(behindMs / 1_000)
                : ""));
  }

  static TimeWait forSender(TopicPartition input, int sender) {
    return new TimeWait(
        Reason.SENDER,
        "%s has the time of its slowest sender, the task of partition %s".formatted(input, sender));
  }

  static TimeWait forWriter(TopicPartition input, InputBounds.Writer writer, long timeMs) {
    return new TimeWait(
        Reason.WRITER,
        "%s waits for the application %s, which writes that topic and %s. %s"
            .formatted(
                input,
                writer.application(),
                timeMs == Times.NONE ? "has no time yet" : "has reached " + toSecond(timeMs),
                writer.outlook()));
  }

  /**
   * @param writers the other applications that write an input
   * @param completeMs up to which the input has been declared complete, or {@link Times#NONE}
   */
  TimeWait withRemedy(String application, List<String> writers, long completeMs) {
    if (reason == Reason.FIRST_RECORD) {
      return this;
    }
    String condition =
        completeMs == Times.NONE
            ? "If the input is complete"
            : "The input is complete until %s. For a later time".formatted(toSecond(completeMs));
    String writersFirst =
        writers.isEmpty()
            ? ""
            : ", complete %s and wait for the results. If windows still wait then"
                .formatted(String.join(" and ", writers));
    return new TimeWait(
        reason,
        "%s. %s%s: %s, or completeUntil(…)"
            .formatted(
                text,
                condition,
                writersFirst,
                ShellCommand.of("gofka streams complete %s --until TIME", application)));
  }

  /** For an application without {@code idleAfter}. */
  TimeWait withIdleAfter() {
    return reason == Reason.FIRST_RECORD
        ? this
        : new TimeWait(reason, text + ". To go on by the wall clock, set app.idleAfter(…)");
  }

  TimeWait withDeadline(Node node, long timestampMs) {
    return new TimeWait(
        Reason.DEADLINE,
        "%s. Without new records, %s is next due at about %s"
            .formatted(text, node, toSecond(timestampMs)));
  }

  public static Instant toSecond(long timestampMs) {
    return Instant.ofEpochSecond(timestampMs / 1_000);
  }
}
