package io.gofka.system.differential;

import io.gofka.support.Hang;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Creates, grows, describes and deletes topics. */
final class TopicRequests implements Requests {
  private static final String KAFKA_FAILS = "to some invalid requests, such as an empty topic name";

  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inState(
              "differ only in `.` and `_`",
              it ->
                  it.at(ApiKeys.CREATE_TOPICS, "topics.errorCode")
                      && it.gofkaMessage().contains("collides")
                      && it.request()
                          .findValuesAsText("name")
                          .containsAll(List.of("~d.e", "~d_e"))),
          Deviation.inAnswer(
              "ignores the names in a request",
              it ->
                  it.at(ApiKeys.METADATA, "topics")
                      && it.kafka().isMissingNode()
                      && it.request().findValuesAsText("topicId").stream()
                          .anyMatch(id -> !id.equals("ZERO"))),
          Deviation.inAnswer(
              KAFKA_FAILS,
              it ->
                  it.isOf(ApiKeys.METADATA, ApiKeys.DESCRIBE_TOPIC_PARTITIONS)
                      && it.kafkaHas(Errors.UNKNOWN_SERVER_ERROR)),
          Deviation.inState(
              KAFKA_FAILS,
              it -> it.kafka().asText().equals("UNKNOWN_SERVER_ERROR") && it.gofkaHasError()));

  private static final int MAX_NAME_LENGTH = 249;

  private final Session session;
  private final Draw draw;

  TopicRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public void prepare() {
    session.createTopic(session.name("a"), 2, Map.of());
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(5, this::create),
        new Action(3, this::addPartitions),
        new Action(2, this::delete),
        new Action(5, this::metadata),
        new Action(1, this::createAutomatically),
        new Action(3, this::describePartitions));
  }

  private String topic() {
    String longest = session.name("x".repeat(MAX_NAME_LENGTH - session.name("").length()));
    return draw.mostly(
        session.name(draw.oneOf("a", "a", "b", "b", "c", "d.e", "d_e")),
        "",
        ".",
        "..",
        session.name("a b"),
        session.name("ä"),
        longest,
        longest + "x",
        "__cluster_metadata");
  }

  private Uuid topicId() {
    return draw.mostly(session.topicId(topic()), Uuid.ZERO_UUID, Uuid.METADATA_TOPIC_ID);
  }

  /** Kafka places replicas at random. So with several nodes, only validations leave that to it. */
  private boolean drawsAssignments(boolean validateOnly) {
    return draw.oneIn(3) || (!validateOnly && session.cluster().nodes().size() > 1);
  }

  private List<Integer> replicas(int count) {
    List<Integer> nodes = session.cluster().replicasOf(draw.between(0, 2));
    return draw.mostly(
        nodes.subList(0, count), List.of(), List.of(1, 1), List.of(9), List.of(-1), nodes);
  }

  private void create() {
    var request =
        new CreateTopicsRequestData().setTimeoutMs(Hang.LIMIT_MS).setValidateOnly(draw.oneIn(3));
    request.topics().addAll(draw.some(() -> newTopic(drawsAssignments(request.validateOnly()))));
    if (request.validateOnly()) {
      session.mask("topicId");
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.CREATE_TOPICS));
  }

  private CreatableTopic newTopic(boolean hasAssignments) {
    var topic = new CreatableTopic().setName(topic());
    int partitions = draw.between(1, 3);
    int replicas = draw.between(1, session.cluster().nodes().size());
    if (!hasAssignments) {
      return topic
          .setNumPartitions(draw.mostly(partitions, -1, -1, 0, -2, Integer.MAX_VALUE))
          .setReplicationFactor(draw.mostly(replicas, -1, -1, 0, -2, 4).shortValue());
    }
    for (int index = 0; index < partitions; index++) {
      topic
          .assignments()
          .add(
              new CreatableReplicaAssignment()
                  .setPartitionIndex(draw.mostly(index, index, 0, -1, 5))
                  .setBrokerIds(replicas(replicas)));
    }
    return topic
        .setNumPartitions(draw.mostly(-1, -1, partitions))
        .setReplicationFactor(draw.mostly(-1, -1, replicas).shortValue());
  }

  private void addPartitions() {
    var request =
        new CreatePartitionsRequestData()
            .setTimeoutMs(Hang.LIMIT_MS)
            .setValidateOnly(draw.oneIn(3));
    request.topics().addAll(draw.some(() -> growth(drawsAssignments(request.validateOnly()))));
    session.compare(session.anyNode(), request, draw.version(ApiKeys.CREATE_PARTITIONS));
  }

  private CreatePartitionsTopic growth(boolean hasAssignments) {
    String name = topic();
    var existing = session.partitions(name);
    int added = draw.between(1, 2);
    int replicas = existing.isEmpty() ? 1 : existing.get(0).replicaNodes().size();
    return new CreatePartitionsTopic()
        .setName(name)
        .setCount(draw.mostly(existing.size() + added, existing.size(), 1, 0, -1))
        .setAssignments(
            hasAssignments
                ? draw.times(
                    draw.mostly(added, 0, 3),
                    () -> new CreatePartitionsAssignment().setBrokerIds(replicas(replicas)))
                : null);
  }

  private void delete() {
    int version = draw.version(ApiKeys.DELETE_TOPICS);
    var request = new DeleteTopicsRequestData().setTimeoutMs(Hang.LIMIT_MS);
    if (version < 6) {
      request.setTopicNames(draw.some(this::topic));
    } else {
      request.setTopics(
          draw.some(
              () ->
                  draw.oneIn(2)
                      ? new DeleteTopicState()
                          .setName(topic())
                          .setTopicId(draw.mostly(Uuid.ZERO_UUID, topicId()))
                      : new DeleteTopicState().setTopicId(topicId())));
    }
    session.compare(session.anyNode(), request, version);
  }

  private void metadata() {
    int version = draw.version(ApiKeys.METADATA);
    var request =
        new MetadataRequestData()
            .setAllowAutoTopicCreation(version < 4 || draw.oneIn(4))
            .setIncludeTopicAuthorizedOperations(version >= 8 && draw.oneIn(2))
            .setIncludeClusterAuthorizedOperations(version >= 8 && version <= 10 && draw.oneIn(2));
    boolean byId = version >= 10 && draw.oneIn(3);
    request.setTopics(
        draw.some(
            () ->
                byId && !draw.oneIn(8)
                    ? new MetadataRequestTopic()
                        .setTopicId(topicId())
                        .setName(draw.oneOf(null, "", session.name("a")))
                    : new MetadataRequestTopic()
                        .setName(draw.mostly(topic(), Topic.GROUP_METADATA_TOPIC_NAME))));
    if (request.allowAutoTopicCreation()) {
      request
          .topics()
          .removeIf(
              it ->
                  it.name() != null
                      && Topic.isValid(it.name())
                      && session.partitions(it.name()).isEmpty());
    }
    if (version >= 1 && draw.oneIn(8)) {
      request.setTopics(null);
    }
    session.compare(session.anyNode(), request, version);
  }

  /** The topic is deleted again, because its replica lies on a random node. */
  private void createAutomatically() {
    Deviation.requireRow("while a topic is created automatically");
    String name = session.name(draw.oneOf("a-automatic", "b-automatic"));
    var request =
        new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(name)));
    session.mask("leaderId", "replicaNodes", "isrNodes");
    session.compareWhen(
        session.anyNode(),
        request,
        draw.version(ApiKeys.METADATA),
        MetadataResponseData.class,
        answer ->
            answer.topics().find(name).errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    session.awaitMetadata();
    session.cluster().deleteTopics(List.of(name));
    session.awaitMetadata();
  }

  private void describePartitions() {
    var request =
        new DescribeTopicPartitionsRequestData()
            .setTopics(draw.some(() -> new TopicRequest().setName(topic())));
    if (!request.topics().isEmpty()) { // A page of all topics would count the topics of other runs.
      request.setResponsePartitionLimit(draw.oneOf(2_000, 2_000, 1, 2, 3, 0, -1));
      if (draw.oneIn(3)) {
        request.setCursor(
            new DescribeTopicPartitionsRequestData.Cursor()
                .setTopicName(draw.mostly(draw.from(request.topics()).name(), topic()))
                .setPartitionIndex(draw.oneOf(0, 1, 1, 2, 9, -1)));
      }
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.DESCRIBE_TOPIC_PARTITIONS));
  }
}
