package io.gofka.streams.instance;

import io.gofka.streams.task.Doubt;
import io.gofka.streams.task.TopicClocks;
import io.gofka.streams.task.WriterLead;
import java.util.List;

/**
 * Decides whether a lenient application waits for one writer of one input. It waits unless that
 * wait may be needless and last for hours, and raises a {@link Doubt} where it doesn't wait.
 */
final class WriterDoubts {
  /** Meanwhile the records of the writer's slowest task can arrive, and show that it is needed. */
  private static final long AHEAD_FOR_MS = 10_000;

  private final String topic;
  private final String writer;
  private final WriterStatus status;
  private final Doubts doubts;
  private final Scope scope;
  private final Doubt.Subject behind;
  private final Doubt.Subject unreadable;
  private WriterLead lead = WriterLead.NONE;
  private long decideAtMs = Long.MAX_VALUE;

  WriterDoubts(String topic, String writer, WriterStatus status, Doubts doubts, Scope scope) {
    this.topic = topic;
    this.writer = writer;
    this.status = status;
    this.doubts = doubts;
    this.scope = scope;
    this.behind = new Doubt.Subject(Doubt.Kind.WRITER_BEHIND_ITS_RECORDS, List.of(topic, writer));
    this.unreadable = new Doubt.Subject(Doubt.Kind.WRITER_UNREADABLE, List.of(topic, writer));
  }

  /** From a task, or from the note of another instance. */
  void onLead(WriterLead read) {
    if (doubts.isLenient()) {
      lead = lead.plus(read);
    }
  }

  WriterLead lead() {
    return lead;
  }

  /**
   * To be called about once a second.
   *
   * @param timeMs of the writer at this input
   */
  void onTick(long timeMs) {
    if (status.isForbidden() && doubts.isLenient()) {
      doubts.raise(
          new Doubt(
              unreadable,
              "%1$s writes the input %2$s, but its topic %1$s.streams can't be read. Windows wait for %1$s only until 150 seconds after its last record, so its results can be late after a longer pause. Allow Read on the topic %1$s.streams. If no window needs to wait, set GOFKA_STREAMS_IGNORE_WRITERS=%1$s or app.ignoreWriter(…)"
                  .formatted(writer, topic)));
    } else if (status.isFollowed()) {
      doubts.withdraw(unreadable);
    }
    long nowMs = scope.now().nowMs();
    if (!lead.isFarAheadOf(timeMs) || doubts.has(behind)) {
      decideAtMs = Long.MAX_VALUE;
    } else if (decideAtMs == Long.MAX_VALUE) {
      decideAtMs = nowMs + AHEAD_FOR_MS;
    } else if (nowMs >= decideAtMs) {
      decideAtMs = nowMs + AHEAD_FOR_MS;
      if (status.mayWriteByWallClock(topic)) {
        doubts.raise(
            new Doubt(
                behind,
                "Records that %1$s has written to %2$s are far ahead of its event time, so windows don't wait for that time until a record is near it. Results are right if only wall-clock timers of %1$s write there. If so, set GOFKA_STREAMS_IGNORE_WRITERS=%1$s or app.ignoreWriter(…). Otherwise windows may have closed without older records: to wait for such records, set GOFKA_STREAMS_STRICT=true"
                    .formatted(writer, topic)));
      }
    }
  }

  /**
   * A record near the writer's time shows that the wait is needed. The doubt then stays, since
   * windows may have closed too early.
   *
   * @param heardAtMs by the wall clock: when an instance last read a header of the writer
   */
  boolean isAwaited(long heardAtMs) {
    boolean isSilent = scope.now().timestampMs() >= heardAtMs + TopicClocks.QUIET_MS;
    return (lead.hasFollowed() || !doubts.has(behind))
        && !(isSilent && status.isForbidden() && doubts.has(unreadable));
  }
}
