package io.gofka.tools.lag;

import io.gofka.common.TopicPartition;
import java.util.Map;

/**
 * A group's offsets at one moment.
 *
 * @param partitions the committed and the assigned partitions whose leaders answer
 * @param unmeasured the number of its other partitions
 */
public record GroupSample(
    boolean hasMembers, Map<TopicPartition, Offsets> partitions, int unmeasured) {
  public static final long NOT_COMMITTED = -1;

  /**
   * @param committed or {@link #NOT_COMMITTED}
   * @param owner the member's name; empty if there is no owner, or the protocol doesn't tell
   */
  public record Offsets(long committed, long logStartOffset, long highWatermark, String owner) {}
}
