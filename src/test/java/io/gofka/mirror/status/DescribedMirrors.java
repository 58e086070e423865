package io.gofka.mirror.status;

import io.gofka.metadata.image.MirrorImage;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorPartition;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import java.util.List;
import java.util.UUID;

/** What brokers say about a mirror. */
public final class DescribedMirrors {
  private DescribedMirrors() {}

  public static DescribedMirror mirror(DescribedMirrorTopic... topics) {
    return new DescribedMirror()
        .name("old")
        .source("kafka-1:9092")
        .topicPattern(MirrorImage.DEFAULT_TOPICS)
        .groupPattern(MirrorImage.DEFAULT_GROUPS)
        .topics(List.of(topics));
  }

  public static DescribedMirrorTopic topic(
      String name, int partitions, DescribedMirrorPartition... led) {
    return new DescribedMirrorTopic()
        .name(name)
        .topicId(new UUID(1, name.hashCode()))
        .partitionCount(partitions)
        .partitions(List.of(led));
  }

  /** With -1 for both, the source has never answered this leader. */
  public static DescribedMirrorPartition partition(int index, long offsetsBehind, long behindMs) {
    return new DescribedMirrorPartition()
        .index(index)
        .offsetsBehind(offsetsBehind)
        .answerAgeMs(offsetsBehind < 0 ? -1 : 0)
        .completeAgeMs(behindMs);
  }
}
