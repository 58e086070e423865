package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredWrites;
import io.gofka.metadata.image.MirrorsImage;
import java.util.Optional;

/**
 * Who may change a partition: its mirror while the topic is COPYING, nobody while it is STOPPED,
 * the promotion while it is ENDING, and clients and coordinators once it is PROMOTED.
 */
final class MirrorAccess {
  private MirrorAccess() {}

  /**
   * @throws ApiException POLICY_VIOLATION
   */
  static void check(MirrorsImage mirrors, TopicIdPartition partition, Origin origin) {
    Optional<MirroredTopicImage> topic = mirrors.topic(partition.topicId());
    if (origin == Origin.MIRROR || origin == Origin.PROMOTION) {
      State needed = origin == Origin.MIRROR ? State.COPYING : State.ENDING;
      if (topic.isEmpty() || topic.get().state() != needed) {
        String state = topic.map(each -> each.state().name()).orElse("not mirrored");
        throw new ApiException(
            ErrorCode.POLICY_VIOLATION, partition.topic() + " is " + state + ", not " + needed);
      }
    } else if (topic.isPresent() && topic.get().isReadOnly()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, MirroredWrites.readOnly(partition.topic()));
    }
  }
}
