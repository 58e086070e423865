package io.gofka.streams.driver;

import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Topology;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** The topics of the versions that a driver has run, so that a misspelt name fails a test. */
final class KnownTopics {
  private final Set<String> userTopics = new TreeSet<>();
  private final Set<String> internalTopics = new HashSet<>();
  private String application;
  private boolean writesAnyTopic;

  void add(Topology version) {
    application = version.name();
    userTopics.addAll(version.userTopics());
    internalTopics.addAll(version.graph().internalTopics());
    writesAnyTopic |= version.hasNode(Node::writesAnyTopic);
  }

  void require(String topic) {
    if (!userTopics.contains(topic) && !internalTopics.contains(topic)) {
      throw new IllegalArgumentException(
          "%s neither reads nor writes the topic %s. Its topics are: %s"
              .formatted(application, topic, String.join(", ", userTopics)));
    }
  }

  void requireForTake(String topic) {
    if (!writesAnyTopic) {
      require(topic);
    }
  }
}
