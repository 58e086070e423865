package io.gofka.broker.api.cluster;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Locale;

/**
 * Whom a broker tells what settings, and of which resources: those of a broker only the broker
 * itself knows, with its file and its loggers. Others are refused with INVALID_REQUEST.
 */
final class OwnConfigResource {
  private OwnConfigResource() {}

  /**
   * Does nothing if a client may do this with the settings of a resource. Those of topics and
   * groups are a matter of the topic or group, all others of the cluster.
   *
   * @throws ApiException TOPIC_, GROUP_ or CLUSTER_AUTHORIZATION_FAILED
   */
  static void require(
      BrokerContext broker, RequestContext client, Operation operation, ConfigResource resource) {
    switch (resource.type()) {
      case TOPIC -> broker.require(client, operation, ResourceType.TOPIC, resource.name());
      case GROUP -> broker.require(client, operation, ResourceType.GROUP, resource.name());
      case UNKNOWN -> {} // What doesn't exist is refused for that.
      default -> broker.requireOnCluster(client, operation);
    }
  }

  /** An empty name stands for all brokers. */
  static void requireOwnOrAll(int brokerId, String name) {
    if (!name.isEmpty()) {
      requireOwn(brokerId, name);
    }
  }

  static void requireOwn(int brokerId, String name) {
    int asked;
    try {
      asked = Integer.parseInt(name);
    } catch (NumberFormatException notANumber) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "Broker id must be an integer, not '" + name + "'");
    }
    if (asked != brokerId) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          String.format(
              Locale.ROOT,
              "Unexpected broker id: this is broker %d; what concerns broker %d must be asked there",
              brokerId,
              asked));
    }
  }

  static void requireName(ConfigResource resource) {
    if (resource.name().isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a resource of type " + resource.type() + " needs a name");
    }
  }
}
