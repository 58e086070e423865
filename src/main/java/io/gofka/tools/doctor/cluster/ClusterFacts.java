package io.gofka.tools.doctor.cluster;

import io.gofka.client.OpenTransaction;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.election.Election;
import io.gofka.tools.scrub.BrokerDamage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a cluster has told about itself.
 *
 * @param cluster one item, or none
 * @param brokers the running brokers
 * @param addingReplicas of each partition that is being reassigned
 * @param elections of the partitions without a leader; none if the controller doesn't explain them
 * @param offlineLogs the partitions whose leader can't open its log
 * @param shared one item, or none
 * @param nodes also the nodes that haven't answered, with their errors
 * @param accessRules one item; none without an authorizer
 */
public record ClusterFacts(
    Instant time,
    Known<ClusterDescription> cluster,
    Known<MetadataResponseBroker> brokers,
    Known<TopicLayout> topics,
    Map<TopicPartition, List<Integer>> addingReplicas,
    Known<Election> elections,
    List<TopicPartition> offlineLogs,
    Known<TopicRules> rules,
    Known<BrokerDefaults> defaults,
    Known<LogDirectory> directories,
    Known<BrokerFolder> setAside,
    Known<BrokerDamage> damage,
    Known<SharedSettings> shared,
    Known<OpenTransaction> transactions,
    Known<DescribedNode> nodes,
    Known<AccessRules> accessRules) {
  /** Settings of all brokers. */
  public record SharedSettings(boolean recoveryHold, ProtectionRule protection) {}

  /** The settings of a topic that decide whether acknowledged records can be lost. */
  public record TopicRules(String topic, int minInsyncReplicas, boolean electsUncleanly) {}

  /** What a broker applies to the topics that have no retention of their own. */
  public record BrokerDefaults(int brokerId, Retention retention) {}

  /**
   * @param totalBytes negative if it is unknown
   */
  public record LogDirectory(
      int brokerId, String path, boolean isOffline, long totalBytes, long usableBytes) {}

  /** The nodes that have described themselves; each of the others is a gap. */
  Known<DescribedNode> describedNodes() {
    List<String> gaps = new ArrayList<>(nodes.gaps());
    List<DescribedNode> described = new ArrayList<>();
    for (DescribedNode node : nodes.items()) {
      if (node.errorCode() == ErrorCode.NONE.code()) {
        described.add(node);
      } else {
        gaps.add("Node %s can't be asked: %s.".formatted(nameOf(node), node.errorMessage()));
      }
    }
    return new Known<>(described, gaps);
  }

  /** The numeric id, by which other commands name a node; the name of a visualizer. */
  public static String nameOf(DescribedNode node) {
    return node.nodeId() < 0 ? node.name() : String.valueOf(node.nodeId());
  }
}
