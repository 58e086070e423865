package io.gofka.broker.api.cluster;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.metadata.image.ClusterImage;

/**
 * The topic of a set-aside folder.
 *
 * @param exists false if the topic is deleted, also if a new topic has its name, or if the folder
 *     has lost its topic id
 */
record FolderTopic(String name, boolean exists) {
  static FolderTopic of(SetAsideFolder folder, ClusterImage image) {
    TopicIdPartition partition = folder.note().partition();
    return image
        .topic(partition.topicId())
        .map(topic -> new FolderTopic(topic.name(), true))
        .orElse(new FolderTopic(partition.topic(), false));
  }
}
