package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * Deletes committed offsets of one group. Answered with a {@link Result} once the deletion is
 * committed to the log.
 */
public record DeleteOffsets(String groupId, List<TopicPartition> partitions) {
  /**
   * @param error of the request as a whole
   * @param partitions one code for each partition, in the same order; empty when there is an error
   */
  public record Result(ErrorCode error, List<ErrorCode> partitions) {
    public Result {
      partitions = List.copyOf(partitions);
    }

    public static Result refused(ErrorCode error) {
      return new Result(error, List.of());
    }
  }

  public DeleteOffsets {
    partitions = List.copyOf(partitions);
  }
}
