package io.gofka.node;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;

import io.gofka.common.ShellCommand;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicPolicyKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says when the rules for topics in a node's file have no effect, and when the hold of a recovery
 * or a cordon from before the start is still in force.
 */
final class RestrictionWarnings {
  private RestrictionWarnings() {}

  /**
   * @param own of the node's file and environment
   */
  static List<String> of(
      BrokerConfig own, String nodeId, boolean isController, ClusterImage image) {
    List<String> warnings = new ArrayList<>();
    String hold = BrokerLogKeys.GOFKA_RECOVERY_HOLD.name();
    if (Boolean.parseBoolean(image.overrides(ConfigResource.ALL_BROKERS).get(hold))) {
      warnings.add(
          "Retention, compaction and mirrors are on hold after a recovery. Check the users, the ACLs and the settings of the topics, then run: gofka metadata end-hold");
    }
    image.numericId(nodeId).ifPresent(id -> storedCordon(id, image).ifPresent(warnings::add));
    List<String> rules = List.copyOf(TopicPolicyKeys.setIn(own));
    if (!isController && !rules.isEmpty()) {
      warnings.add(
          "The settings %s have no effect on a node that is no controller. Set them in every controller's file, or with kafka-configs.sh for all brokers."
              .formatted(rules));
    }
    return warnings;
  }

  /** The cordon of a removed broker outlasts its registration. */
  private static Optional<String> storedCordon(int id, ClusterImage image) {
    String key = CORDONED_LOG_DIRS.name();
    return Optional.ofNullable(image.overrides(ConfigResource.broker(id)).get(key))
        .filter("*"::equals)
        .map(
            all ->
                "Broker %s is cordoned, so it gets no new replicas. To lift the cordon, run: %s"
                    .formatted(id, ShellCommand.of("gofka configs unset broker %s %s", id, key)));
  }
}
