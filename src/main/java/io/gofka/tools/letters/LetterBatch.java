package io.gofka.tools.letters;

import io.gofka.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Dead letters of one partition that go back as one record batch.
 *
 * @param timestampMs of its first claim
 * @param newestLetterMs the latest timestamp of its letters. A partition that has lost records
 *     gives their offsets to newer letters
 * @param spans ascending
 */
record LetterBatch(
    TopicPartition destination,
    long producerId,
    long timestampMs,
    int letterPartition,
    long newestLetterMs,
    List<Span> spans) {
  /** Consecutive offsets; {@code end} is the first offset after them. */
  record Span(long first, long end) {}

  /**
   * @param letters of one partition, ascending
   */
  static LetterBatch of(
      TopicPartition destination, long producerId, long timestampMs, List<Letter> letters) {
    Deque<Span> spans = new ArrayDeque<>();
    for (Letter letter : letters) {
      boolean continues = !spans.isEmpty() && spans.getLast().end() == letter.offset();
      spans.add(
          new Span(continues ? spans.removeLast().first() : letter.offset(), letter.offset() + 1));
    }
    long newestMs = letters.stream().mapToLong(Letter::timestampMs).max().orElseThrow();
    return new LetterBatch(
        destination,
        producerId,
        timestampMs,
        letters.get(0).partition(),
        newestMs,
        List.copyOf(spans));
  }

  long firstOffset() {
    return spans.get(0).first();
  }

  long endOffset() {
    return spans.get(spans.size() - 1).end();
  }

  long size() {
    return spans.stream().mapToLong(span -> span.end() - span.first()).sum();
  }

  boolean has(Letter letter) {
    return letter.partition() == letterPartition
        && letter.timestampMs() <= newestLetterMs
        && letter.topic().equals(destination.topic())
        && !letter.isIncomplete()
        && spans.stream()
            .anyMatch(span -> span.first() <= letter.offset() && letter.offset() < span.end());
  }
}
