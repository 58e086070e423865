package io.gofka.system.differential;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The topics that records are written to and read from, and draws among their partitions. */
final class RecordTopics {
  private static final int PARTITIONS = 2;

  /** The last version of Fetch with topic names. */
  private static final int FETCH_BY_NAME = 12;

  /** The partitions of a topic that a request names. */
  record Part(String topic, Uuid topicId, List<Integer> partitions) {}

  private final Session session;
  private final Draw draw;
  private boolean hasLogAppendTime;

  RecordTopics(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  void create() {
    session.cluster().createTopic(session.name("a"), PARTITIONS, Map.of());
    createWithSettings();
  }

  /** The new topic has another id. */
  void recreate() {
    session.cluster().deleteTopics(List.of(session.name("b")));
    createWithSettings();
  }

  private void createWithSettings() {
    List<Map<String, String>> settings =
        List.of(
            Map.of("cleanup.policy", draw.oneOf("compact", "compact,delete", "")),
            Map.of("compression.type", draw.oneOf("uncompressed", "gzip", "snappy", "lz4", "zstd")),
            Map.of("message.timestamp.type", "LogAppendTime"),
            Map.of("message.timestamp.before.max.ms", "1000"),
            Map.of("max.message.bytes", "100"),
            Map.of("index.interval.bytes", "1"),
            Map.of("min.insync.replicas", draw.oneOf("2", "4")));
    Map<String, String> drawn = draw.from(settings);
    hasLogAppendTime = drawn.containsValue("LogAppendTime");
    session.createTopic(session.name("b"), PARTITIONS, drawn);
    Deviation.requireRow("before the follower has compared its log");
    for (int partition = 0; partition < PARTITIONS; partition++) {
      awaitReplicas(session.name("a"), partition);
      awaitReplicas(session.name("b"), partition);
    }
  }

  /** Not with append times, because two batches may or may not arrive in the same millisecond. */
  boolean hasComparableMaxTimestamp(String topic, int partition) {
    Deviation.requireRow("may return a deleted record");
    return !(hasLogAppendTime && topic.equals(session.name("b")))
        && fetchEnd(
                    session.leader(topic, partition),
                    topic,
                    partition,
                    logEndOffset(topic, partition))
                .logStartOffset()
            <= 0;
  }

  TopicPartition existing() {
    return new TopicPartition(session.name(draw.oneOf("a", "b")), draw.oneOf(0, 0, 1));
  }

  /** Rarely names a topic or a partition twice. */
  List<Part> parts() {
    boolean repeats = draw.oneIn(25);
    List<Part> parts = new ArrayList<>();
    for (String topic :
        some(repeats, () -> draw.mostly(existing().topic(), session.name("c"), ""))) {
      Uuid id = topic.isEmpty() ? Uuid.ZERO_UUID : session.topicId(topic);
      parts.add(
          new Part(
              topic, id, some(repeats, () -> draw.mostly(existing().partition(), PARTITIONS, -1))));
    }
    return parts;
  }

  private <T> List<T> some(boolean repeats, Supplier<T> element) {
    List<T> drawn = draw.some(element);
    return repeats ? drawn : drawn.stream().distinct().toList();
  }

  /** Mostly the leader of the first partition. */
  int nodeFor(List<Part> parts) {
    int leader =
        parts.stream()
            .flatMap(part -> part.partitions().stream().map(it -> session.leader(part.topic(), it)))
            .findFirst()
            .orElse(1);
    return draw.mostly(leader, session.anyNode());
  }

  int drawLeaderEpoch(String topic, int partition) {
    int epoch = leaderEpoch(topic, partition);
    return draw.mostly(draw.oneOf(epoch, -1), epoch + 1, epoch - 1, -2);
  }

  private int leaderEpoch(String topic, int partition) {
    return session.partitions(topic).stream()
        .filter(it -> it.partitionIndex() == partition)
        .mapToInt(it -> it.leaderEpoch())
        .findFirst()
        .orElse(0);
  }

  /** Changes nothing on a single node. */
  void moveLeader() {
    TopicPartition moved = existing();
    var order =
        new ReassignablePartition()
            .setPartitionIndex(moved.partition())
            .setReplicas(session.cluster().replicasOf(draw.between(0, 2)));
    session
        .cluster()
        .ask(
            1,
            new AlterPartitionReassignmentsRequestData()
                .setTimeoutMs(Hang.LIMIT_MS)
                .setTopics(
                    List.of(
                        new ReassignableTopic()
                            .setName(moved.topic())
                            .setPartitions(List.of(order)))),
            ApiMessage.class);
    var election = new ElectLeadersRequestData().setTimeoutMs(Hang.LIMIT_MS);
    election
        .topicPartitions()
        .add(
            new TopicPartitions()
                .setTopic(moved.topic())
                .setPartitions(List.of(moved.partition())));
    session.cluster().ask(1, election, ApiMessage.class);
    session.awaitMetadata();
    awaitReplicas(moved.topic(), moved.partition());
  }

  void awaitReplicas(List<Part> parts) {
    parts.forEach(part -> part.partitions().forEach(it -> awaitReplicas(part.topic(), it)));
  }

  /** Waits until every replica knows that the whole log is committed. */
  private void awaitReplicas(String topic, int partition) {
    if (partition < 0 || partition >= session.partitions(topic).size()) {
      return;
    }
    long end = logEndOffset(topic, partition);
    for (int node : session.cluster().nodes()) {
      Supplier<FetchResponseData.PartitionData> fetch = () -> fetchEnd(node, topic, partition, end);
      Await.until(
          () -> "node " + node + " has the high watermark " + end + ": " + fetch.get(),
          () -> fetch.get().highWatermark() == end);
    }
  }

  private FetchResponseData.PartitionData fetchEnd(
      int node, String topic, int partition, long end) {
    var wanted = new FetchPartition().setPartition(partition).setFetchOffset(end);
    var request =
        new FetchRequestData()
            .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(List.of(wanted))));
    return session
        .cluster()
        .ask(node, request, FETCH_BY_NAME, FetchResponseData.class)
        .responses()
        .get(0)
        .partitions()
        .get(0);
  }

  /** Returns 0 for an unknown partition. */
  long logEndOffset(String topic, int partition) {
    var request = new OffsetForLeaderEpochRequestData();
    request
        .topics()
        .add(
            new OffsetForLeaderTopic()
                .setTopic(topic)
                .setPartitions(
                    List.of(
                        new OffsetForLeaderPartition()
                            .setPartition(partition)
                            .setLeaderEpoch(leaderEpoch(topic, partition)))));
    var answer =
        session
            .cluster()
            .ask(session.leader(topic, partition), request, OffsetForLeaderEpochResponseData.class);
    return Math.max(0, answer.topics().find(topic).partitions().get(0).endOffset());
  }

  long drawOffset(String topic, int partition) {
    long end = logEndOffset(topic, partition);
    return draw.mostly(end * draw.between(0, 4) / 4, end + 1, -1L, -2L, Long.MAX_VALUE);
  }
}
