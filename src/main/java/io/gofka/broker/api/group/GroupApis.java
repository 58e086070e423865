package io.gofka.broker.api.group;

import io.gofka.broker.api.BrokerContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.ShellCommand;
import io.gofka.metadata.decision.Features;
import io.gofka.platform.config.GroupConfig;
import io.gofka.protocol.ApiKey;
import java.util.Optional;

/** When the APIs of consumer, share and streams groups are offered. */
public final class GroupApis {
  private GroupApis() {}

  /** Whether an API is not listed now, because its kind of group is switched off. */
  public static boolean isWithheld(ApiKey key, BrokerContext broker) {
    return typeOf(key).flatMap(type -> whyNotOffered(type, broker)).isPresent();
  }

  /**
   * Does nothing if clients may use this kind of group.
   *
   * @throws ApiException UNSUPPORTED_VERSION, with the way to switch it on
   */
  public static void require(GroupType type, BrokerContext broker) {
    Optional<String> why = whyNotOffered(type, broker);
    if (why.isPresent()) {
      throw new ApiException(ErrorCode.UNSUPPORTED_VERSION, why.get());
    }
  }

  /** The error for a heartbeat. Members repeat it after this one, but give up after a timeout. */
  public static ErrorCode forMember(ErrorCode error) {
    return error == ErrorCode.REQUEST_TIMED_OUT ? ErrorCode.COORDINATOR_NOT_AVAILABLE : error;
  }

  private static Optional<String> whyNotOffered(GroupType type, BrokerContext broker) {
    if (!GroupConfig.isEnabled(type, broker.config().get())) {
      return Optional.of(
          type
              + " groups are switched off; add "
              + type
              + " to the broker's group.coordinator.rebalance.protocols");
    }
    String feature = Features.ofGroups(type);
    return broker.image().get().featureLevels().containsKey(feature)
        ? Optional.empty()
        : Optional.of(
            type
                + " groups are switched off; run: "
                + ShellCommand.of("kafka-features.sh upgrade --feature %s=1", feature));
  }

  private static Optional<GroupType> typeOf(ApiKey key) {
    return switch (key) {
      case CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE -> Optional.of(GroupType.CONSUMER);
      case STREAMS_GROUP_HEARTBEAT,
          STREAMS_GROUP_DESCRIBE,
          STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
          Optional.of(GroupType.STREAMS);
      case SHARE_GROUP_HEARTBEAT,
          SHARE_GROUP_DESCRIBE,
          SHARE_FETCH,
          SHARE_ACKNOWLEDGE,
          INITIALIZE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE,
          WRITE_SHARE_GROUP_STATE,
          DELETE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE_SUMMARY,
          DESCRIBE_SHARE_GROUP_OFFSETS,
          ALTER_SHARE_GROUP_OFFSETS,
          DELETE_SHARE_GROUP_OFFSETS ->
          Optional.of(GroupType.SHARE);
      default -> Optional.empty();
    };
  }
}
