package io.gofka.coordinator.group.consumer;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The names of the topics that were created lately, so that a regular expression isn't matched
 * against all topics each time. One for all groups of a coordinator.
 */
final class NewTopics {
  static final int MAX_NAMES = 256;

  private final Deque<String> names = new ArrayDeque<>(0);
  private ClusterImage seen;
  private long version;

  NewTopics(ClusterImage image) {
    this.seen = image;
  }

  void onMetadataChanged(ImageChange change) {
    if (!change.changedAcls().isEmpty()
        || !change.image().groupsByUser().equals(seen.groupsByUser())) {
      names.clear(); // Any topic may have become visible, or hidden.
      version++;
    }
    for (TopicImage topic : change.changedTopics()) {
      if (seen.topic(topic.id()).isEmpty()) {
        names.add(topic.name());
        version++;
      }
      if (names.size() > MAX_NAMES) {
        names.remove();
      }
    }
    seen = change.image();
  }

  /** Rises with each change that may give a regular expression further matches. */
  long version() {
    return version;
  }

  /** The topics created since then; an empty optional if all topics have to be matched. */
  Optional<List<String>> since(long earlierVersion) {
    long count = version - earlierVersion;
    return count > names.size()
        ? Optional.empty()
        : Optional.of(names.stream().skip(names.size() - count).toList());
  }
}
