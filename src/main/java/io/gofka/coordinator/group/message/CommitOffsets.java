package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Commits offsets of one group. Answered with one {@link ErrorCode} for each offset, in the same
 * order, once the offsets are committed to the log.
 *
 * @param generationId -1 for a consumer that is not a member of the group
 * @param retentionMs how long to keep the offsets, if the client sets it
 * @param knowsMemberEpochs false if the request is older than the consumer protocol
 */
public record CommitOffsets(
    String groupId,
    int generationId,
    String memberId,
    Optional<String> groupInstanceId,
    OptionalLong retentionMs,
    List<Offset> offsets,
    boolean knowsMemberEpochs) {

  public CommitOffsets(
      String groupId,
      int generationId,
      String memberId,
      Optional<String> groupInstanceId,
      OptionalLong retentionMs,
      List<Offset> offsets) {
    this(groupId, generationId, memberId, groupInstanceId, retentionMs, offsets, true);
  }

  /**
   * @param topicId zero when neither the client nor the broker knows it
   * @param offset of the next record to read
   * @param leaderEpoch of the last record read, -1 when unknown
   * @param metadata text that the client stores with the offset
   * @param replaces present if a mirror commits: the {@link #fingerprint} of what it has read
   */
  public record Offset(
      TopicPartition partition,
      UUID topicId,
      long offset,
      int leaderEpoch,
      String metadata,
      Optional<String> replaces) {
    public Offset(
        TopicPartition partition, UUID topicId, long offset, int leaderEpoch, String metadata) {
      this(partition, topicId, offset, leaderEpoch, metadata, Optional.empty());
    }
  }

  /**
   * @param offset negative for none
   */
  public static String fingerprint(long offset, String metadata) {
    return offset < 0 ? "" : offset + ":" + metadata;
  }

  public CommitOffsets {
    offsets = List.copyOf(offsets);
  }

  public boolean namesMember() {
    return generationId >= 0 || !memberId.isEmpty() || groupInstanceId.isPresent();
  }
}
