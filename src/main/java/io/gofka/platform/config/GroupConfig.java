package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerGroupKeys.GROUP_COORDINATOR_REBALANCE_PROTOCOLS;

import io.gofka.common.GroupType;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that apply to one consumer, share or streams group: its own, or else the broker's.
 * An own value is brought within the broker's limits, which may have changed since it was set; one
 * that can't be read is ignored. The keys are in {@link GroupConfigs}.
 */
public final class GroupConfig implements ConfigValues {
  /** In which directions a group with members may change between the two protocols of consumers. */
  public enum MigrationPolicy {
    DISABLED,
    UPGRADE,
    DOWNGRADE,
    BIDIRECTIONAL;

    /** From the classic protocol to the consumer protocol. */
    public boolean allowsUpgrade() {
      return this == UPGRADE || this == BIDIRECTIONAL;
    }

    public boolean allowsDowngrade() {
      return this == DOWNGRADE || this == BIDIRECTIONAL;
    }
  }

  private final Map<String, String> overrides;
  private final BrokerConfig broker;

  public GroupConfig(Map<String, String> overrides, BrokerConfig broker) {
    this.overrides = overrides;
    this.broker = broker;
  }

  /** Whether {@code group.coordinator.rebalance.protocols} allows this kind of group. */
  public static boolean isEnabled(GroupType type, BrokerConfig broker) {
    // As in Kafka, only share.version decides about share groups.
    return type == GroupType.SHARE
        || broker.get(GROUP_COORDINATOR_REBALANCE_PROTOCOLS).contains(type.toString());
  }

  /** For the settings that a group can't override. */
  public BrokerConfig broker() {
    return broker;
  }

  /** Whether the group has a value of its own, which may equal the default. */
  public boolean isOwn(ConfigKey<?> key) {
    return key.overrideIn(overrides).isPresent();
  }

  /**
   * Whether a dead letter has the content of its record. In a topic that the group hasn't named, it
   * has that only without ACLs: nobody has decided that the topic's readers may see it.
   */
  public boolean copiesDeadLetters() {
    ConfigKey<Boolean> copy = GroupConfigs.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE;
    return isOwn(GroupConfigs.ERRORS_DEADLETTERQUEUE_TOPIC_NAME)
        ? get(copy)
        : !broker.hasAuthorizer() && copy.overrideIn(overrides).orElse(true);
  }

  @Override
  @SuppressWarnings("unchecked") // A group setting has the type of its default and of its limits.
  public <T> Optional<T> find(ConfigKey<T> key) {
    GroupConfigs.KEYS.require(key);
    Optional<T> own = key.overrideIn(overrides);
    if (own.isPresent()) {
      return own.get() instanceof Integer number
          ? Optional.of((T) Integer.valueOf(GroupConfigs.withinBounds(key, number, broker)))
          : own;
    }
    return key.inherited().isEmpty()
        ? key.defaultText().map(key.parser())
        : (Optional<T>) broker.find(key.inherited().get(0).key());
  }
}
