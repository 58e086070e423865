package io.gofka.client.group;

import io.gofka.common.Uuids;
import java.util.UUID;

/**
 * Where a member goes on in a partition: what is committed, and what the next owner gets.
 *
 * @param leaderEpoch of the record before the offset, by which the leader notices that its log has
 *     been truncated since; {@link #NO_EPOCH} for none
 * @param topicId of the topic that the offset belongs to; zero when it isn't known
 */
public record StartingPoint(long offset, int leaderEpoch, UUID topicId) {
  public static final int NO_EPOCH = -1;

  /** One of which only the offset is known. */
  public static StartingPoint at(long offset) {
    return new StartingPoint(offset, NO_EPOCH, Uuids.ZERO);
  }
}
