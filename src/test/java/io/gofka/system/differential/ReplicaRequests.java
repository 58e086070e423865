package io.gofka.system.differential;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reassignments, elections and log directories. Each reassignment ends within its step. */
final class ReplicaRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "ignores an unknown election type",
              it ->
                  it.isError(ApiKeys.ELECT_LEADERS, Errors.NONE, Errors.INVALID_REQUEST)
                      && it.request().path("electionType").asInt() == 2
                      && it.request().path("topicPartitions").isEmpty()));

  private final Session session;
  private final Draw draw;
  private final Map<Integer, String> directories = new HashMap<>();

  ReplicaRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public void prepare() {
    session.createTopic(session.name("a"), 2, Map.of());
    session.createTopic(session.name("b"), 2, Map.of());
    for (int node : session.cluster().nodes()) {
      String directory =
          session
              .cluster()
              .ask(node, new DescribeLogDirsRequestData(), DescribeLogDirsResponseData.class)
              .results()
              .get(0)
              .logDir();
      directories.put(node, directory);
      session.alias("directory", directory);
    }
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(2, this::reassign),
        new Action(1, this::listReassignments),
        new Action(2, this::elect),
        new Action(3, this::describeDirectories),
        new Action(2, this::moveToDirectory),
        new Action(1, this::describeLeaders));
  }

  private String topic() {
    return draw.mostly(session.name(draw.oneOf("a", "b")), session.name("unknown"), "");
  }

  private List<String> topics() {
    return draw.some(this::topic).stream().distinct().toList();
  }

  private List<Integer> partitions() {
    return draw.some(() -> draw.mostly(draw.between(0, 1), -1, 2));
  }

  private void send(int node, ApiMessage request) {
    session.compare(node, request, draw.version(ApiKeys.forId(request.apiKey())));
  }

  private List<Integer> replicas() {
    List<Integer> nodes = session.cluster().replicasOf(draw.between(0, 2));
    return draw.oneIn(3)
        ? draw.oneOf(null, List.of(), List.of(1, 1), List.of(9), List.of(1, -1))
        : nodes.subList(0, draw.between(1, nodes.size()));
  }

  private void reassign() {
    int version = draw.version(ApiKeys.ALTER_PARTITION_REASSIGNMENTS);
    var request =
        new AlterPartitionReassignmentsRequestData()
            .setTimeoutMs(Hang.LIMIT_MS)
            .setAllowReplicationFactorChange(version == 0 || draw.oneIn(2));
    for (String topic : topics()) {
      request
          .topics()
          .add(
              new ReassignableTopic()
                  .setName(topic)
                  .setPartitions(
                      partitions().stream()
                          .distinct()
                          .map(
                              index ->
                                  new ReassignablePartition()
                                      .setPartitionIndex(index)
                                      .setReplicas(replicas()))
                          .toList()));
    }
    session.compare(session.anyNode(), request, version);
    Await.until(
        "all reassignments have ended",
        () ->
            session
                .cluster()
                .ask(
                    1,
                    new ListPartitionReassignmentsRequestData(),
                    ListPartitionReassignmentsResponseData.class)
                .topics()
                .isEmpty());
    session.awaitMetadata();
  }

  private void listReassignments() {
    send(
        session.anyNode(),
        new ListPartitionReassignmentsRequestData()
            .setTopics(
                draw.oneIn(3)
                    ? null
                    : draw.some(
                        () ->
                            new ListPartitionReassignmentsTopics()
                                .setName(topic())
                                .setPartitionIndexes(partitions()))));
  }

  private void elect() {
    int version = draw.version(ApiKeys.ELECT_LEADERS);
    var request =
        new ElectLeadersRequestData()
            .setTimeoutMs(Hang.LIMIT_MS)
            .setElectionType((byte) (version == 0 ? 0 : draw.mostly(draw.oneOf(0, 0, 1), 2)));
    topics()
        .forEach(
            topic ->
                request
                    .topicPartitions()
                    .add(
                        new ElectLeadersRequestData.TopicPartitions()
                            .setTopic(topic)
                            .setPartitions(partitions().stream().distinct().toList())));
    session.compare(
        session.anyNode(), draw.oneIn(6) ? request.setTopicPartitions(null) : request, version);
  }

  private void describeDirectories() {
    session.mask("totalBytes", "usableBytes", "partitionSize");
    var request = new DescribeLogDirsRequestData();
    request
        .topics()
        .addAll(
            draw.some(
                () -> new DescribableLogDirTopic().setTopic(topic()).setPartitions(partitions())));
    send(session.anyNode(), draw.oneIn(6) ? request.setTopics(null) : request);
  }

  private void moveToDirectory() {
    int node = session.anyNode();
    var request = new AlterReplicaLogDirsRequestData();
    String own = directories.get(node);
    var directory = new AlterReplicaLogDir().setPath(draw.oneOf(own, own, own + "-unknown", ""));
    directory
        .topics()
        .addAll(
            draw.some(
                () -> new AlterReplicaLogDirTopic().setName(topic()).setPartitions(partitions())));
    request.dirs().add(directory);
    send(node, request);
  }

  /** Version 6 has no leader epochs, which depend on the order in which new replicas catch up. */
  private void describeLeaders() {
    var topics =
        Stream.of("a", "b")
            .map(it -> new MetadataRequestTopic().setName(session.name(it)))
            .toList();
    session.compare(session.anyNode(), new MetadataRequestData().setTopics(topics), 6);
  }
}
