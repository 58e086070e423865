package io.gofka.mirror.copy;

import java.util.OptionalLong;

/** What the source has told of a partition's range, and when the copy last had all of it. */
final class SourceProgress {
  private record Mark(long highWatermark, long askedMs, long atMs) {}

  private long logStartOffset;
  private long highWatermark;
  private long askedAtMs;
  private long completeAskedAtMs = Long.MIN_VALUE;
  private OptionalLong answeredAtMs = OptionalLong.empty();
  private OptionalLong completeAtMs = OptionalLong.empty();

  /** The oldest end that the copy hasn't reached; null for none. */
  private Mark pending;

  void onAnswer(long start, long end, long askedMs, long nowMs) {
    askedAtMs = askedMs;
    logStartOffset = start;
    highWatermark = end;
    answeredAtMs = OptionalLong.of(nowMs);
  }

  /** Under steady writes the copy never reaches the latest end, but it reaches earlier ones. */
  void onCopied(long logEndOffset) {
    if (answeredAtMs.isEmpty()) {
      return;
    }
    if (logEndOffset >= highWatermark) {
      completeAtMs = answeredAtMs;
      completeAskedAtMs = askedAtMs;
      pending = null;
    } else if (pending == null || logEndOffset >= pending.highWatermark) {
      if (pending != null) {
        completeAtMs = OptionalLong.of(pending.atMs);
        completeAskedAtMs = pending.askedMs;
      }
      pending = new Mark(highWatermark, askedAtMs, answeredAtMs.getAsLong());
    }
  }

  /** When the last end that the copy has reached was asked for. An answer can be old on arrival. */
  long completeAskedAtMs() {
    return completeAskedAtMs;
  }

  long logStartOffset() {
    return logStartOffset;
  }

  long highWatermark() {
    return highWatermark;
  }

  CopyLag lag(long logEndOffset, boolean isConfirmed, String problem) {
    OptionalLong offsets =
        answeredAtMs.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(Math.max(0, highWatermark - Math.max(logEndOffset, logStartOffset)));
    boolean isCaughtUp = isConfirmed && offsets.isPresent() && logEndOffset == highWatermark;
    return new CopyLag(offsets, answeredAtMs, completeAtMs, isCaughtUp, problem);
  }
}
