package io.gofka.streams.task;

import io.gofka.streams.operator.Times;

/**
 * How far the records of a writer are ahead of its event time. Results of wall-clock timers are far
 * ahead while the writer's input is old, and readers would wait for as long as that input is old.
 *
 * @param hasFollowed a record has been near the writer's time, so the wait for that time is needed
 * @param recentMs the highest timestamp that was near the wall clock when it was read, or {@link
 *     Times#NONE}
 */
public record WriterLead(boolean hasFollowed, long recentMs) {
  public static final WriterLead NONE = new WriterLead(false, Times.NONE);

  /** With live input, time is at most 13 minutes behind the wall clock, plus the grace. */
  private static final long NEAR_MS = 15 * 60_000;

  /** Of a record that has this header and this timestamp. */
  static WriterLead of(TimeHeader header, long timestampMs, Now now) {
    return new WriterLead(
        header.floorMs() != Times.NONE && timestampMs <= header.floorMs() + NEAR_MS,
        timestampMs >= now.timestampMs() - NEAR_MS ? timestampMs : Times.NONE);
  }

  public WriterLead plus(WriterLead other) {
    return new WriterLead(hasFollowed || other.hasFollowed, Math.max(recentMs, other.recentMs));
  }

  /** Whether all records may be results of wall-clock timers of a writer that has this time. */
  public boolean isFarAheadOf(long timeMs) {
    return !hasFollowed && timeMs != Times.NONE && recentMs > timeMs + NEAR_MS;
  }
}
