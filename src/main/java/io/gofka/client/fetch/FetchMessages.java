package io.gofka.client.fetch;

import io.gofka.client.fetch.FetchSession.Delta;
import io.gofka.client.fetch.FetchSession.Wanted;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchRequest.FetchTopic;
import io.gofka.protocol.message.FetchRequest.ForgottenTopic;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.FetchableTopicResponse;
import io.gofka.protocol.message.FetchResponse.NodeEndpoint;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Turns what is asked for into Fetch requests, and their responses into answers by partition. */
final class FetchMessages {
  /** Up to this version, a leader names no preferred read replica in place of its records. */
  static final int LAST_VERSION_WITHOUT_READ_REPLICAS = 10;

  /** The node compares the epoch of the last record with its log (KIP-595). */
  static final int FIRST_VERSION_WITH_TRUNCATION_CHECK = 12;

  /** Requests name topics by their ids only (KIP-516). */
  static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;

  private static final int CONSUMER = -1;
  private static final int MAX_PORT = 65_535;

  private final FetchSettings settings;

  FetchMessages(FetchSettings settings) {
    this.settings = settings;
  }

  /**
   * Topics are named by name and id: each version takes what it needs. The partitions keep their
   * order, in which the node serves them, so a topic may be named several times.
   */
  FetchRequest request(Delta delta, int maxWaitMs, int maxBytes, int version) {
    List<FetchTopic> topics = new ArrayList<>();
    for (Wanted one : delta.changed()) {
      String name = one.partition().topic();
      if (topics.isEmpty() || !topics.get(topics.size() - 1).topic().equals(name)) {
        topics.add(
            new FetchTopic().topic(name).topicId(one.topicId()).partitions(new ArrayList<>()));
      }
      topics
          .get(topics.size() - 1)
          .partitions()
          .add(
              new FetchPartition()
                  .partition(one.partition().partition())
                  .currentLeaderEpoch(one.leaderEpoch())
                  .fetchOffset(one.offset())
                  .lastFetchedEpoch(
                      version >= FIRST_VERSION_WITH_TRUNCATION_CHECK
                          ? one.fetchedEpoch()
                          : RecordBatch.NO_LEADER_EPOCH)
                  .partitionMaxBytes(one.maxBytes()));
    }
    return new FetchRequest()
        .replicaId(CONSUMER)
        .maxWaitMs(maxWaitMs)
        .minBytes(settings.minBytes())
        .maxBytes(maxBytes)
        .isolationLevel((byte) (settings.readCommitted() ? 1 : 0))
        .sessionId(delta.sessionId())
        .sessionEpoch(delta.epoch())
        .topics(topics)
        .forgottenTopicsData(forgotten(delta.forgotten()))
        .rackId(settings.rack());
  }

  private static List<ForgottenTopic> forgotten(List<Wanted> gone) {
    Map<String, ForgottenTopic> topics = new TreeMap<>();
    for (Wanted one : gone) {
      topics
          .computeIfAbsent(
              one.partition().topic(),
              name ->
                  new ForgottenTopic()
                      .topic(name)
                      .topicId(one.topicId())
                      .partitions(new ArrayList<>()))
          .partitions()
          .add(one.partition().partition());
    }
    return new ArrayList<>(topics.values());
  }

  /** The nodes that an answer names because partitions have moved there (KIP-951). */
  static Map<Integer, HostPort> nodes(FetchResponse response) {
    Map<Integer, HostPort> nodes = new HashMap<>();
    for (NodeEndpoint node : response.nodeEndpoints()) {
      if (node.port() >= 0 && node.port() <= MAX_PORT) {
        nodes.put(node.nodeId(), new HostPort(node.host(), node.port()));
      }
    }
    return nodes;
  }

  /** What the node says of each partition that it names. */
  static Map<TopicPartition, PartitionData> answers(List<Wanted> wanted, FetchResponse response) {
    Map<UUID, String> names = new HashMap<>();
    for (Wanted one : wanted) {
      names.put(one.topicId(), one.partition().topic());
    }
    Map<TopicPartition, PartitionData> answers = new HashMap<>();
    for (FetchableTopicResponse topic : response.responses()) {
      String name = topic.topic().isEmpty() ? names.get(topic.topicId()) : topic.topic();
      if (name != null) {
        topic
            .partitions()
            .forEach(
                answer -> answers.put(new TopicPartition(name, answer.partitionIndex()), answer));
      }
    }
    return answers;
  }
}
