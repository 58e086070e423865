package io.gofka.coordinator.group.share;

import io.gofka.common.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Deletes all that a share group without members has stored about these topics. */
public record DeleteShareOffsets(String groupId, Set<UUID> topicIds) {
  public DeleteShareOffsets {
    topicIds = Set.copyOf(topicIds);
  }

  /**
   * @param failed the other topics have succeeded, unless the whole request has an error.
   *     UNKNOWN_TOPIC_OR_PARTITION when the group has nothing about a topic.
   */
  public record Result(ErrorCode error, Map<UUID, ErrorCode> failed) {}
}
