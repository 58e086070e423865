package io.gofka.tools.input;

import io.gofka.common.HeapShare;
import java.io.IOException;
import java.util.Optional;

/** Cuts the input into the pieces that become records. No more than one piece is in memory. */
public interface InputReader {
  /** More can't be sent: it doesn't fit into the client's buffer. */
  int MAX_SENT_BYTES = 32 << 20;

  /** A piece is in the heap several times: as bytes, as text, and in a batch. */
  int MAX_BYTES = (int) Math.min(MAX_SENT_BYTES, HeapShare.HEAP_BYTES / 4);

  /**
   * The next piece; empty at the end of the input.
   *
   * @throws BadLineException when it can't become a record; the next call reads what follows it
   */
  Optional<byte[]> next() throws IOException, BadLineException;

  /** Where the piece that was read last is, such as {@code line 7}. */
  String place();

  /** For a piece within the limit whose record has exhausted the heap. */
  static BadLineException tooLargeForHeap() {
    return new BadLineException(
        "too large for a heap of %s MB, so the input was not read further; split it into several records, or give Java a larger heap with -Xmx in GOFKA_OPTS"
            .formatted(HeapShare.HEAP_BYTES >> 20));
  }

  static BadLineException tooLong(int maxBytes) {
    return new BadLineException(
        maxBytes < MAX_SENT_BYTES
            ? "longer than %s bytes, which is the limit for a heap of %s MB; split it into several records, or give Java a larger heap with -Xmx in GOFKA_OPTS"
                .formatted(maxBytes, HeapShare.HEAP_BYTES >> 20)
            : "longer than %s bytes, which is more than can be sent; split it into several records"
                .formatted(maxBytes));
  }
}
