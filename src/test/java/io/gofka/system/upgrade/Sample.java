package io.gofka.system.upgrade;

import io.gofka.system.process.EarlierRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The files of one release: a cluster of three nodes, a single node, a bucket, a backup and
 * exports. {@link SampleWriter} writes them with that release, and {@link ReleasedDataIT} opens
 * them. Never write a sample again: a new kind of data goes into the next release's sample.
 *
 * @param newest the last kind of data that the release stores
 */
record Sample(String version, EarlierRelease release, Kind newest) {
  /** In the order in which releases began to store them. */
  enum Kind {
    TRANSACTIONS,
    GROUPS,
    USERS,
    SCHEMAS,
    MIRROR,
    BUCKET,
    EXPORTS,
    CLUSTER_FILE,
    BACKUP,
    DAMAGE_AND_SET_ASIDE_RECORDS,
    KEY_ORDER,
    QUEUES_IN_BACKUP
  }

  /** How all nodes have ended. */
  enum End {
    STOPPED,
    KILLED
  }

  static final List<Sample> ALL =
      List.of(
          new Sample("0.1.0", EarlierRelease.V0_1_0, Kind.USERS),
          new Sample("0.2.0", EarlierRelease.V0_2_0, Kind.BUCKET),
          new Sample("0.3.0", EarlierRelease.V0_3_0, Kind.CLUSTER_FILE),
          new Sample("0.4.0", EarlierRelease.V0_4_0, Kind.DAMAGE_AND_SET_ASIDE_RECORDS),
          new Sample("0.5.0", EarlierRelease.V0_5_0, Kind.QUEUES_IN_BACKUP));

  static final List<Integer> CLUSTER_IDS = List.of(1, 2, 3);

  /** The single node has the schemas and the cluster file, and is the mirror's source. */
  static final int SINGLE_ID = 4;

  /**
   * The metadata names the ports of nodes and bucket, so all ports are fixed, below the range of
   * {@code Ports}.
   */
  private static final int NODE_PORTS = 14_100;

  private static final int KAFKA_PORTS = 14_110;
  private static final int LOGIN_PORTS = 14_120;
  private static final int HTTP_PORT = 14_134;
  static final int BUCKET_PORT = 14_140;

  static final String CLUSTER = address(1) + "," + address(2) + "," + address(3);
  static final String CLUSTER_WITH_LOGIN = "127.0.0.1:" + (LOGIN_PORTS + 1);
  static final String SINGLE = address(SINGLE_ID);
  static final String REGISTRY = "http://127.0.0.1:" + HTTP_PORT + "/registry";
  static final Map<String, String> REGISTRY_HEADERS =
      Map.of("Authorization", "Basic YWRtaW46c2VjcmV0", "Content-Type", "application/json");

  /** The file with the time at which the nodes had ended, in ms since 1970. */
  static final String END_TIME = "end-time";

  static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  static final TopicPartition JOBS = new TopicPartition("jobs", 0);
  static final TopicPartition COPIES = new TopicPartition("copies", 0);
  static final TopicPartition RATES = new TopicPartition("rates", 0);
  static final TopicPartition TIERED = new TopicPartition("tiered", 0);
  static final ClientQuotaEntity SHOP = new ClientQuotaEntity(Map.of("user", "shop"));
  static final List<AclBinding> ACLS =
      List.of(
          reading("User:shop", AclPermissionType.ALLOW),
          reading("Group:guests", AclPermissionType.DENY));

  private static AclBinding reading(String principal, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, ORDERS.topic(), PatternType.LITERAL),
        new AccessControlEntry(principal, "*", AclOperation.READ, permission));
  }

  static String address(int id) {
    return "127.0.0.1:" + (KAFKA_PORTS + id);
  }

  boolean has(Kind kind) {
    return kind.compareTo(newest) <= 0;
  }

  Path archive(End end) {
    String suffix = end == End.KILLED ? "-killed.zip" : "-stopped.zip";
    return Path.of("src/test/resources/data", "release-" + version + suffix);
  }

  /** A node's file, for the sample's release and for this release. */
  String yaml(int id, Path folder, Map<String, String> bucketSettings) {
    var yaml =
        new StringBuilder(
            """
            server.id: %s
            server.node_id: gofka-%1$s
            server.data_dir: %s
            kafka.listeners: PLAINTEXT://%s,SASL_PLAINTEXT://127.0.0.1:%s
            kafka.authorizer.class.name: StandardAuthorizer
            kafka.super.users: User:ANONYMOUS;User:admin
            kafka.log.retention.ms: -1
            kafka.log.retention.check.interval.ms: 200
            kafka.offsets.topic.num.partitions: 1
            kafka.transaction.state.log.num.partitions: 1
            kafka.share.coordinator.state.topic.num.partitions: 1
            kafka.group.initial.rebalance.delay.ms: 0
            kafka.group.share.min.heartbeat.interval.ms: 100
            kafka.group.share.heartbeat.interval.ms: 100
            kafka.group.share.assignment.interval.ms: 0
            kafka.group.share.max.record.lock.duration.ms: 3600000
            kafka.group.share.record.lock.duration.ms: 3600000
            """
                .formatted(id, folder.resolve("node-" + id), address(id), LOGIN_PORTS + id));
    if (id == SINGLE_ID) {
      yaml.append("http.port: %s\nlogin.users: {admin: secret}\n".formatted(HTTP_PORT));
      if (has(Kind.CLUSTER_FILE)) {
        yaml.append("server.cluster_file: %s\n".formatted(folder.resolve("start.yaml")));
      }
      return yaml.toString();
    }
    yaml.append(
        """
        http.port: -1
        server.address: 127.0.0.1
        server.port: %s
        server.cluster.peers:
        """
            .formatted(NODE_PORTS + id));
    for (int peer : CLUSTER_IDS) {
      yaml.append("  gofka-%s: 127.0.0.1:%s\n".formatted(peer, NODE_PORTS + peer));
    }
    bucketSettings.forEach((name, value) -> yaml.append("kafka.%s: %s\n".formatted(name, value)));
    return yaml.toString();
  }

  @Override
  public String toString() {
    return version;
  }
}
