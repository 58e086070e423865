package io.gofka.broker.api.group;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Collection;
import java.util.Optional;

/**
 * Checks of the fields that the heartbeats of consumer, share and streams groups have in common.
 */
public final class HeartbeatFields {
  private HeartbeatFields() {}

  /**
   * @throws ApiException INVALID_REQUEST with this text unless the condition holds
   */
  public static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, otherwise);
    }
  }

  /** A field that may be null, but not blank. */
  public static Optional<String> optional(String field, String value) {
    require(value == null || !value.isBlank(), field + " can't be empty.");
    return Optional.ofNullable(value);
  }

  /**
   * @param instanceId may be null, like {@code rackId}
   */
  public static Profile.Client client(String instanceId, String rackId, RequestContext context) {
    return new Profile.Client(
        optional("InstanceId", instanceId),
        optional("RackId", rackId),
        context.clientId(),
        JoinGroupHandler.clientHost(context.connection().remote()));
  }

  /**
   * Does nothing if the client may describe all these topics.
   *
   * @throws ApiException TOPIC_AUTHORIZATION_FAILED
   */
  public static void requireDescribe(
      BrokerContext broker, RequestContext context, Collection<String> topics) {
    topics.forEach(topic -> broker.require(context, Operation.DESCRIBE, ResourceType.TOPIC, topic));
  }
}
