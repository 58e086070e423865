package io.gofka.platform.config;

import static io.gofka.platform.config.ModernGroupKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX;

/** The topics for the dead letters of share groups that name no topic themselves. */
public final class DeadLetterNames {
  private static final String USUAL_PREFIX = "dlq.";

  private DeadLetterNames() {}

  /** The group's own topic, or the {@link #shared} one if no topic can have the group's name. */
  public static String ofGroup(String groupId, BrokerConfig broker) {
    String name = prefix(broker) + groupId;
    return name.matches("[\\w.-]{1,249}") ? name : shared(broker);
  }

  /** For all groups that can't have a topic of their own. No rule for topics applies to it. */
  public static String shared(BrokerConfig broker) {
    return prefix(broker) + "_other";
  }

  /** Never empty, because a group often has the name of the topic that it reads. */
  private static String prefix(BrokerConfig broker) {
    String required = broker.get(ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
    return USUAL_PREFIX.startsWith(required) ? USUAL_PREFIX : required;
  }
}
