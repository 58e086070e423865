package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;

import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeClusterRequest;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.tools.admin.Tools;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A broker answers from its own copy of the metadata, also when it is cut off from the controllers.
 * DescribeQuorum changes nothing and needs the active controller. A Gofka broker answers it only
 * when its copy has all that the controller has decided.
 */
final class Freshness {
  /** Among authorized operations, the bit of each operation is its code. */
  private static final int DESCRIBE = 1 << 8;

  private Freshness() {}

  /**
   * Whether the broker that answers this client is known to lack the active controller. Without
   * Describe on the cluster, or with ZooKeeper, that can't be known.
   */
  static boolean isCutOff(Tools tools) {
    await(tools.connect());
    AtomicBoolean cutOff = new AtomicBoolean();
    Answers.tolerateRefusal(
        () -> cutOff.set(mayDescribeCluster(tools) && isFailure(await(tools.askOnce(question())))),
        reason -> {});
    return cutOff.get();
  }

  /** Kafka's controller logs an error for each DescribeQuorum that it denies. */
  private static boolean mayDescribeCluster(Tools tools) {
    var request = new DescribeClusterRequest().includeClusterAuthorizedOperations(true);
    return (await(tools.askOnce(Call.of(request))).clusterAuthorizedOperations() & DESCRIBE) != 0;
  }

  private static boolean isFailure(DescribeQuorumResponse answer) {
    ErrorCode error = ErrorCode.of(answer.errorCode());
    return error != ErrorCode.NONE && error != ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
  }

  /** Gives each running broker the time to learn of the last change. */
  static void awaitBrokers(Tools tools) {
    Answers.tolerateRefusal(() -> await(tools.askBrokers(question())), reason -> {});
  }

  private static Call<DescribeQuorumResponse> question() {
    var topic = new DescribeQuorumRequest.TopicData().topicName("__cluster_metadata");
    topic.partitions().add(new DescribeQuorumRequest.PartitionData());
    DescribeQuorumRequest request = new DescribeQuorumRequest();
    request.topics().add(topic);
    return Call.of(request);
  }
}
