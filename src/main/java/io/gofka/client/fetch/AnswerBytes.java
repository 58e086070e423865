package io.gofka.client.fetch;

import io.gofka.protocol.message.FetchResponse.PartitionData;
import java.util.Collection;

/**
 * How much a node may send in one answer. Small answers are easier for the garbage collector, and
 * what one partition has not used yet keeps less of the others in memory. But from a node that is
 * far away, more must come at once, or most of the time would be spent waiting; though no more than
 * the link carries long before the request times out.
 */
final class AnswerBytes {
  /** From a node nearby: with the rest of the answer, less than 1 MiB. */
  static final int NEAR_BYTES = 1_000 * 1024;

  /** A full answer that took longer came from far away. */
  static final long FAR_MS = 20;

  /** An answer that took longer was too large for the link. */
  static final long TOO_LONG_MS = 4_000;

  private final int maxBytes;
  private int limit;

  AnswerBytes(int maxBytes) {
    this.maxBytes = maxBytes;
    this.limit = Math.min(maxBytes, NEAR_BYTES);
  }

  int limit() {
    return limit;
  }

  /** Size of their records. */
  static long of(Collection<PartitionData> answers) {
    long bytes = 0;
    for (PartitionData answer : answers) {
      bytes += answer.records() == null ? 0 : answer.records().size();
    }
    return bytes;
  }

  void onAnswer(Collection<PartitionData> answers, long tookMs) {
    if (of(answers) < limit / 2) {
      return; // There was no more, or too few partitions had room.
    }
    if (tookMs <= FAR_MS || tookMs > TOO_LONG_MS) {
      limit = Math.max(limit / 2, Math.min(maxBytes, NEAR_BYTES));
    } else if (tookMs <= TOO_LONG_MS / 2) {
      limit = (int) Math.min(maxBytes, 2L * limit);
    }
  }

  /** The request may have timed out because the link has become slower. */
  void onNoAnswer(long tookMs) {
    if (tookMs > TOO_LONG_MS) {
      limit = Math.min(maxBytes, NEAR_BYTES);
    }
  }
}
