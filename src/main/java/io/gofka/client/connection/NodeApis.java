package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsResponse;
import java.util.EnumMap;
import java.util.Map;

/** The APIs of one node, in the highest version that both sides know. */
final class NodeApis {
  /** Used until the node has sent its versions. */
  static final NodeApis NONE = new NodeApis();

  private static final int FIRST_KEY_OF_GOFKA = 20_000;

  private final Map<ApiKey, Short> versions = new EnumMap<>(ApiKey.class);

  private NodeApis() {}

  /** Contains only APIs for which there is a common version. */
  static NodeApis of(ApiVersionsResponse response) {
    NodeApis apis = new NodeApis();
    for (ApiVersionsResponse.ApiVersion offered : response.apiKeys()) {
      ApiKey.of(offered.apiKey())
          .ifPresent(
              key -> {
                int highest = Math.min(offered.maxVersion(), key.highestVersion());
                if (highest >= Math.max(offered.minVersion(), key.lowestVersion())) {
                  apis.versions.put(key, (short) highest);
                }
              });
    }
    return apis;
  }

  /**
   * The version for requests.
   *
   * @throws ClientException UNSUPPORTED when there is no common version
   */
  short version(ApiKey key) {
    Short version = versions.get(key);
    if (version == null) {
      throw new ClientException(
          Kind.UNSUPPORTED,
          isController()
              ? "this listener belongs to a controller, which doesn't support "
                  + key.apiName()
                  + "; connect to a broker"
              : "the node doesn't support " + key.apiName() + lackOf(key));
    }
    return version;
  }

  /** Names the servers that have an API which Apache Kafka 2.1 lacks. */
  private static String lackOf(ApiKey key) {
    String release =
        switch (key) {
          case ELECT_LEADERS -> "2.2";
          case INCREMENTAL_ALTER_CONFIGS -> "2.3";
          case ALTER_PARTITION_REASSIGNMENTS, LIST_PARTITION_REASSIGNMENTS, OFFSET_DELETE -> "2.4";
          case DESCRIBE_CLIENT_QUOTAS, ALTER_CLIENT_QUOTAS -> "2.6";
          case DESCRIBE_USER_SCRAM_CREDENTIALS, ALTER_USER_SCRAM_CREDENTIALS -> "2.7";
          case DESCRIBE_CLUSTER -> "2.8";
          case DESCRIBE_TRANSACTIONS -> "3.0";
          case DESCRIBE_QUORUM, UNREGISTER_BROKER -> "3.3 without ZooKeeper";
          case ADD_RAFT_VOTER, REMOVE_RAFT_VOTER -> "3.9 without ZooKeeper";
          case LIST_CONFIG_RESOURCES -> "4.1";
          case STREAMS_GROUP_DESCRIBE -> "4.2";
          default -> "";
        };
    if (!release.isEmpty()) {
      return ", which needs Kafka " + release;
    }
    return key.id() >= FIRST_KEY_OF_GOFKA
        ? ", which only recent releases of Gofka have"
        : " in a version known here";
  }

  /** All brokers support the first of these APIs; hardly any supports the second. */
  private boolean isController() {
    return versions.containsKey(ApiKey.DESCRIBE_QUORUM) && !versions.containsKey(ApiKey.METADATA);
  }

  /** The version for requests, or a default when there is no common one. */
  short versionOr(ApiKey key, short otherwise) {
    return versions.getOrDefault(key, otherwise);
  }
}
