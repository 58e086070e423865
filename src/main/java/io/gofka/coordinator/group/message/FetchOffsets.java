package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks for committed offsets of groups. Answered with one {@link Result} for each query, in the
 * same order. Offsets that aren't committed to the log yet are not returned.
 */
public record FetchOffsets(List<Query> queries) {
  /**
   * @param partitions the partitions asked for; an empty optional for all that have an offset
   * @param requireStable whether a partition for which an open transaction has an offset gets
   *     UNSTABLE_OFFSET_COMMIT instead of the committed offset (KIP-447)
   * @param asker present if a member of a consumer or streams group asks
   */
  public record Query(
      String groupId,
      Optional<List<Partition>> partitions,
      boolean requireStable,
      Optional<Asker> asker) {
    public Query {
      partitions = partitions.map(List::copyOf);
    }

    public Query(String groupId, Optional<List<Partition>> partitions, boolean requireStable) {
      this(groupId, partitions, requireStable, Optional.empty());
    }

    /** Asks for the committed offsets, whatever transactions are open. */
    public Query(String groupId, Optional<List<Partition>> partitions) {
      this(groupId, partitions, false);
    }
  }

  public record Asker(String memberId, int memberEpoch) {}

  /**
   * @param topicId zero when it isn't known; an offset that was committed for another topic of that
   *     name is not returned
   */
  public record Partition(TopicPartition partition, UUID topicId) {}

  /**
   * @param error of the group as a whole: then there are no offsets
   * @param offsets in the order asked for, or of the partitions
   */
  public record Result(String groupId, ErrorCode error, List<Fetched> offsets) {
    public Result {
      offsets = List.copyOf(offsets);
    }
  }

  /**
   * @param offset -1 when there is none
   * @param leaderEpoch -1 when unknown
   * @param error NONE or UNSTABLE_OFFSET_COMMIT
   */
  public record Fetched(
      TopicPartition partition,
      UUID topicId,
      long offset,
      int leaderEpoch,
      String metadata,
      ErrorCode error) {
    public static Fetched none(Partition asked) {
      return new Fetched(asked.partition(), asked.topicId(), -1, -1, "", ErrorCode.NONE);
    }

    public static Fetched unstable(TopicPartition partition, UUID topicId) {
      return new Fetched(partition, topicId, -1, -1, "", ErrorCode.UNSTABLE_OFFSET_COMMIT);
    }
  }

  public FetchOffsets {
    queries = List.copyOf(queries);
  }
}
