package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import java.time.Instant;
import java.util.List;

/** Why the windows and timers behind a task wait although it has read its input, and until when. */
public record TimeWait(Reason reason, String text) {
  public enum Reason {
    FIRST_RECORD,
    PRODUCER,
    CLOCK,
    SENDER,
    WRITER,
    /** Time follows a clock, so it is known when the next window or timer is due. */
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

  static TimeWait forProducer(TopicPartition input, long untilMs) {
    return new TimeWait(
        Reason.PRODUCER,
        "%s gets no records. Its time stands until a record comes or until %s, in case a producer is delayed; app.idleAfter(…) sets this wait"
            .formatted(input, toSecond(untilMs)));
  }

  static TimeWait forClock(TopicPartition input, String clock, long behindMs) {
    return new TimeWait(
        Reason.CLOCK,
        "%s is quiet, and its time follows %s".formatted(input, clock)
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

  TimeWait withRemedy(String application, List<String> writers) {
    String before =
        writers.isEmpty()
            ? ""
            : ". Before that, complete %s and wait for the results, which would otherwise be late"
                .formatted(String.join(" and ", writers));
    return reason == Reason.FIRST_RECORD
        ? this
        : new TimeWait(
            reason,
            "%s. If the input is complete: gofka streams complete %s --until TIME, or completeUntil(…)%s"
                .formatted(text, application, before));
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
