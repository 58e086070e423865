package io.gofka.tools.clusterfile;

import io.gofka.common.StreamsTopics;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Topics and settings that brokers, applications or other tools create by themselves. */
public final class ManagedElsewhere {
  public static final String SCHEMAS_TOPIC = "_schemas";

  private static final Set<String> BROKER_TOPICS =
      Set.of(
          "__consumer_offsets",
          "__transaction_state",
          "__share_group_state",
          "__cluster_metadata",
          "__remote_log_metadata",
          SCHEMAS_TOPIC);

  private static final Pattern MIRROR_MAKER_TOPIC =
      Pattern.compile("heartbeats|.*\\.checkpoints\\.internal|.*mm2-.*[.-]internal");

  /** The last word of a name that can stand for one of the three topics of Kafka Connect. */
  private static final Pattern CONNECT_ROLE =
      Pattern.compile("(.*)(?:config|offset|status)(?:e?s)?(.*)");

  private ManagedElsewhere() {}

  /**
   * Whether a topic is internal to MirrorMaker 2, or a copy that has its source's name in front.
   */
  public static boolean isMirrorMakerTopic(String topic, Set<String> topics) {
    for (int dot = topic.indexOf('.'); dot >= 0; dot = topic.indexOf('.', dot + 1)) {
      if (topics.contains(topic.substring(0, dot) + ".checkpoints.internal")) {
        return true;
      }
    }
    return MIRROR_MAKER_TOPIC.matcher(topic).matches();
  }

  /**
   * Whether a compacted topic may hold the configs, offsets or statuses of Kafka Connect. Operators
   * choose these names, so a name counts if it has "connect" in it, or if all three topics exist.
   */
  public static boolean isConnectTopic(String compacted, Set<String> topics) {
    Matcher name = CONNECT_ROLE.matcher(compacted);
    return name.matches()
        && (compacted.contains("connect")
            || Stream.of("config", "offset", "status")
                .allMatch(
                    role ->
                        Stream.of("", "s", "es")
                            .map(plural -> name.group(1) + role + plural + name.group(2))
                            .anyMatch(topics::contains)));
  }

  /** A file can neither declare nor own such a topic. */
  public static boolean isBrokerTopic(String topic) {
    return BROKER_TOPICS.contains(topic);
  }

  /**
   * Whether a topic may be internal to a tool or to a Streams application. No prefix owns it.
   *
   * @param topics must have the topic's {@link StreamsTopics#markersByEnding} that exist
   */
  public static boolean isApplicationTopic(String topic, Collection<String> topics) {
    return topic.startsWith("__") || isStreamsTopic(topic, topics);
  }

  /** The same for Streams applications alone. */
  public static boolean isStreamsTopic(String topic, Collection<String> topics) {
    return StreamsTopics.hasTypicalEnding(topic)
        || StreamsTopics.markersByEnding(topic).stream().anyMatch(topics::contains);
  }

  /** A reassignment sets these settings for as long as it runs. */
  public static boolean isThrottle(String setting) {
    return setting.endsWith(".replication.throttled.replicas");
  }
}
