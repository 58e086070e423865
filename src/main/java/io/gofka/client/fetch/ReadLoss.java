package io.gofka.client.fetch;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import java.util.List;
import java.util.Optional;

/** The failures of a read whose records are gone before it gets them. */
public final class ReadLoss {
  private static final String CODE = ErrorCode.OFFSET_OUT_OF_RANGE.toString();
  private static final int MAX_NAMED = 20;

  private ReadLoss() {}

  /** Whether a read has failed for this reason. */
  public static boolean isCauseOf(Throwable failure) {
    return failure instanceof GofkaException.Refused refused
        && refused.code().equals(Optional.of(CODE));
  }

  /**
   * @param missing has no empty range
   */
  static GofkaException deleted(OffsetRanges missing) {
    List<String> ranges =
        missing.starts().keySet().stream()
            .sorted()
            .map(
                partition ->
                    "offsets %s to %s of %s"
                        .formatted(
                            missing.starts().get(partition),
                            missing.ends().get(partition) - 1,
                            partition))
            .toList();
    return new GofkaException.Refused(
        "Records were deleted before they were read: %s. Read again for the records that are left; a longer retention gives a reader more time."
            .formatted(Words.plainList(ranges, MAX_NAMED)),
        CODE);
  }

  static GofkaException truncated(TopicPartition partition, long endOffset) {
    return new GofkaException.Refused(
        "%s has lost its records from offset %s on while it was read, because the topic was created again, or a replica without them became the leader. Read again for the records that it has now."
            .formatted(partition, endOffset),
        CODE);
  }
}
