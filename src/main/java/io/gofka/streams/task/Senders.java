package io.gofka.streams.task;

import java.util.ArrayList;
import java.util.List;

/** What the reader of one partition of a repartition topic knows of its senders' backlog. */
final class Senders {
  /** A report counts once the partition has been read up to the report's end. */
  private static final class Sender {
    long caughtUpAtMs = Long.MIN_VALUE;

    /** Kept until it counts, since a reader that is behind never reaches the latest report. */
    Backlog.Report pending;

    Backlog.Report latest;
  }

  private final List<Sender> senders = new ArrayList<>();

  /** Since the last reports: whether they have been consulted, and whether in vain. */
  boolean isConsulted;

  boolean isMissed;

  Senders(int count) {
    growTo(count);
  }

  private void growTo(int count) {
    while (senders.size() < count) {
      senders.add(new Sender());
    }
  }

  int count() {
    return senders.size();
  }

  void onReports(List<Backlog.Report> reports) {
    growTo(reports.size());
    isConsulted = false;
    isMissed = false;
    for (int i = 0; i < reports.size(); i++) {
      Sender sender = senders.get(i);
      sender.latest = reports.get(i);
      if (sender.pending == null) {
        sender.pending = sender.latest;
      }
    }
  }

  /** Whether the results of all input that existed at a time are below a position. */
  boolean hasCaughtUp(int number, long sinceMs, long position) {
    boolean hasCaughtUp = caughtUpAtMs(number, position) >= sinceMs;
    isMissed |= !hasCaughtUp;
    return hasCaughtUp;
  }

  /** The latest time for which {@link #hasCaughtUp} holds. A sender's position never goes back. */
  long caughtUpAtMs(int number, long position) {
    Sender sender = senders.get(number);
    while (sender.pending != null && sender.pending.endOffset() <= position) {
      sender.caughtUpAtMs = Math.max(sender.caughtUpAtMs, sender.pending.caughtUpAtMs());
      sender.pending = sender.pending.equals(sender.latest) ? null : sender.latest;
    }
    isConsulted = true;
    return sender.caughtUpAtMs;
  }

  /** False for a sender that is stuck or away, so that the others' records stay in the topic. */
  boolean mayHaveWritten(int number, long fromOffset) {
    Backlog.Report latest = senders.get(number).latest;
    return latest != null && latest.endOffset() > fromOffset;
  }
}
