package io.gofka.metadata.decision;

import static io.gofka.metadata.record.Images.cluster;
import static io.gofka.metadata.record.Images.withTopic;
import static io.gofka.support.Requests.assigned;
import static io.gofka.support.Requests.on;
import static io.gofka.support.Requests.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.support.Requests;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TopicDecisionsTest {
  private static final ClusterImage CLUSTER =
      withTopic(withTopic(cluster(1, 2, 3), "old", 2, 1, 2), "a.b_c", 1, 1);

  private final AtomicLong lastId = new AtomicLong();
  private final TopicDecisions decisions = decisions(Map.of("num.partitions", "4"));

  private TopicDecisions decisions(Map<String, String> config) {
    ClusterConfig broker = new ClusterConfig(BrokerConfig.of(config));
    PartitionDecisions partitions =
        new PartitionDecisions(new ClusterConfig(BrokerConfig.DEFAULTS), new Random(1));
    return new TopicDecisions(broker, partitions, () -> new UUID(1, lastId.incrementAndGet()));
  }

  private Decision<CreateTopicsResponse> create(CreatableTopic... topics) {
    return decisions.create(CLUSTER, Requests.create(topics));
  }

  private static ErrorCode error(Decision<CreateTopicsResponse> decision, int topic) {
    return ErrorCode.of(decision.reply().topics().get(topic).errorCode());
  }

  private static CreatableTopic configured(String name, Map<String, String> configs) {
    return topic(name, 1, 1, configs);
  }

  @Test
  void automaticTopicsHaveTheBrokersDefaultsWhereItSetsThemOtherwiseTheControllers() {
    assertEquals(List.of(4, 3), sizeOfAutomaticTopics(Map.of()));
    assertEquals(List.of(1, 3), sizeOfAutomaticTopics(Map.of("num.partitions", "1")));
    assertEquals(List.of(4, 1), sizeOfAutomaticTopics(Map.of("default.replication.factor", "1")));
  }

  /** Partitions and replicas, which are the same for a dead-letter topic. */
  private List<Integer> sizeOfAutomaticTopics(Map<String, String> ofBroker) {
    BrokerConfig broker = BrokerConfig.of(ofBroker);
    List<List<Integer>> sizes =
        decisions(Map.of("num.partitions", "4", "default.replication.factor", "3"))
            .create(
                CLUSTER,
                Requests.create(
                    InternalTopics.newTopic("wanted", broker, CLUSTER),
                    InternalTopics.deadLetterTopic("dead", broker)))
            .reply()
            .topics()
            .stream()
            .map(topic -> List.of(topic.numPartitions(), (int) topic.replicationFactor()))
            .toList();
    assertEquals(sizes.get(0), sizes.get(1));
    return sizes.get(0);
  }

  static Stream<Arguments> refusedTopics() {
    return Stream.of(
        // Names.
        refused(topic("", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic(".", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("..", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("a b", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("ä", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("x".repeat(250), 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("a_b.c", 1, 1), ErrorCode.INVALID_TOPIC_EXCEPTION),
        refused(topic("__cluster_metadata", 1, 1), ErrorCode.INVALID_REQUEST),
        refused(topic("old", 1, 1), ErrorCode.TOPIC_ALREADY_EXISTS),
        // Numbers.
        refused(topic("t", 0, 1), ErrorCode.INVALID_PARTITIONS),
        refused(topic("t", -2, 1), ErrorCode.INVALID_PARTITIONS),
        refused(topic("t", 1, 0), ErrorCode.INVALID_REPLICATION_FACTOR),
        refused(topic("t", 1, -2), ErrorCode.INVALID_REPLICATION_FACTOR),
        refused(topic("t", 0, 0), ErrorCode.INVALID_REPLICATION_FACTOR),
        refused(topic("t", 1, 4), ErrorCode.INVALID_REPLICATION_FACTOR),
        // Assignments.
        refused(topic("t", 1, -1).assignments(List.of(on(0, 1))), ErrorCode.INVALID_REQUEST),
        refused(topic("t", -1, 1).assignments(List.of(on(0, 1))), ErrorCode.INVALID_REQUEST),
        refused(assigned("t", on(1, 1)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, 1), on(2, 1)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(-1, 1), on(0, 1)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, 1), on(0, 2)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, 1, 1)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, 9)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, -1)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        refused(assigned("t", on(0, 1, 2), on(1, 3)), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        // Configurations.
        refused(configured("t", Map.of("no.such", "1")), ErrorCode.INVALID_CONFIG),
        refused(configured("t", Map.of("segment.bytes", "x")), ErrorCode.INVALID_CONFIG),
        refused(
            configured("t", Collections.singletonMap("retention.ms", null)),
            ErrorCode.INVALID_CONFIG));
  }

  private static Arguments refused(CreatableTopic topic, ErrorCode error) {
    return Arguments.of(topic, error);
  }

  @ParameterizedTest
  @MethodSource("refusedTopics")
  void refusedTopicNamesItsErrorAndLeavesTheOthersAlone(CreatableTopic topic, ErrorCode error) {
    var decision = create(topic, topic("fine", 2, 2));
    CreatableTopicResult refused = decision.reply().topics().get(0);
    assertEquals(error.code(), refused.errorCode(), refused::errorMessage);
    assertNotNull(refused.errorMessage());
    assertEquals(Uuids.ZERO, refused.topicId());
    assertEquals(-1, refused.numPartitions());
    assertEquals(-1, refused.replicationFactor());
    assertEquals(ErrorCode.NONE, error(decision, 1));
    assertNull(decision.reply().topics().get(1).errorMessage());
    assertEquals(3, decision.records().size(), "a topic and two partitions");
  }

  @Test
  void longestNameIsAllowed() {
    assertEquals(ErrorCode.NONE, error(create(topic("x".repeat(249), 1, 1)), 0));
  }

  @Test
  void createdTopicIsInTheImageWithItsPartitionsAndOverrides() {
    Map<String, String> configs = Map.of("retention.ms", "7", "segment.bytes", "2000000");
    var decision = create(topic("t", 5, 2, configs));
    CreatableTopicResult result = decision.reply().topics().get(0);
    ClusterImage image = ImageUpdate.apply(CLUSTER, 10, decision.records()).image();
    TopicImage topic = image.topic("t").orElseThrow();
    assertEquals(topic, image.topic(result.topicId()).orElseThrow());
    assertEquals(5, topic.partitions().size());
    assertEquals(5, result.numPartitions());
    assertEquals(2, result.replicationFactor());
    topic
        .partitions()
        .forEach(
            partition -> {
              assertEquals(2, partition.replicas().size());
              assertEquals(partition.replicas(), partition.isr());
              assertEquals(partition.replicas().get(0), partition.leader());
              assertEquals(0, partition.leaderEpoch());
            });
    assertEquals(configs, image.overrides(ConfigResource.topic("t")));
  }

  @Test
  void defaultsComeFromTheConfigurationAndTheNumberOfBrokers() {
    CreatableTopicResult result = create(topic("t", -1, -1)).reply().topics().get(0);
    assertEquals(4, result.numPartitions());
    assertEquals(3, result.replicationFactor());
  }

  @Test
  void manualAssignmentIsTakenAsItStands() {
    var decision = create(assigned("t", on(1, 3, 1), on(0, 2, 3)));
    ClusterImage image = ImageUpdate.apply(CLUSTER, 10, decision.records()).image();
    var partitions = image.topic("t").orElseThrow().partitions();
    assertEquals(List.of(2, 3), partitions.get(0).replicas());
    assertEquals(List.of(3, 1), partitions.get(1).replicas());
    assertEquals(3, partitions.get(1).leader());
  }

  @Test
  void fencedBrokerMayHoldAReplicaButNeitherLeadsNorIsInSync() {
    ClusterImage image = Images.apply(cluster(1, 2), Images.broker(2, Optional.empty(), true));
    var command = Requests.create(assigned("t", on(0, 2, 1)), assigned("u", on(0, 2)));
    var decision = decisions.create(image, command);
    assertEquals(ErrorCode.NONE, error(decision, 0));
    assertEquals(ErrorCode.INVALID_REPLICA_ASSIGNMENT, error(decision, 1));
    var partition =
        ImageUpdate.apply(image, 10, decision.records()).image().topic("t").orElseThrow();
    assertEquals(1, partition.partitions().get(0).leader());
    assertEquals(List.of(1), partition.partitions().get(0).isr());
  }

  @Test
  void nameThatStandsTwiceIsRefusedOnce() {
    var decision = create(topic("t", 1, 1), topic("u", 1, 1), topic("t", 2, 1));
    assertEquals(
        List.of("t", "u"),
        decision.reply().topics().stream().map(CreatableTopicResult::name).toList());
    assertEquals(ErrorCode.INVALID_REQUEST, error(decision, 0));
    assertEquals(ErrorCode.NONE, error(decision, 1));
  }

  @Test
  void namesOfOneRequestMustNotCollideEither() {
    var decision = create(topic("x.y", 1, 1), topic("x_y", 1, 1));
    assertEquals(ErrorCode.NONE, error(decision, 0));
    assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION, error(decision, 1));
  }

  @Test
  void validateOnlyTellsTheSameAndChangesNothing() {
    var command = Requests.create(topic("t", 3, 2), topic("old", 1, 1)).validateOnly(true);
    var decision = decisions.create(CLUSTER, command);
    assertEquals(List.of(), decision.records());
    assertEquals(3, decision.reply().topics().get(0).numPartitions());
    assertNotEquals(Uuids.ZERO, decision.reply().topics().get(0).topicId());
    assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS, error(decision, 1));
  }

  @Test
  void tooManyPartitionsRefuseTheWholeRequest() {
    CreatableTopic[] within = {topic("t", 9_999, 1), topic("u", 1, 1)};
    assertEquals(10_002, create(within).records().size());
    CreatableTopic[] beyond = {topic("t", 9_999, 1), topic("u", 2, 1)};
    ApiException refused = assertThrows(ApiException.class, () -> create(beyond));
    assertEquals(ErrorCode.POLICY_VIOLATION, refused.errorCode());
    CreatableTopic[] huge = {topic("t", Integer.MAX_VALUE, 1), topic("u", Integer.MAX_VALUE, 1)};
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        assertThrows(ApiException.class, () -> create(huge)).errorCode());
  }

  @Test
  void refusedTopicsCountToo() {
    CreatableTopic[] refused = new CreatableTopic[10_001];
    for (int i = 0; i < refused.length; i++) {
      refused[i] = topic("t" + i, 0, 1);
    }
    assertEquals(
        ErrorCode.POLICY_VIOLATION,
        assertThrows(ApiException.class, () -> create(refused)).errorCode());
  }

  private static DeleteTopicState named(String name) {
    return new DeleteTopicState().name(name);
  }

  private static DeleteTopicState identified(UUID id) {
    return new DeleteTopicState().topicId(id);
  }

  private List<ErrorCode> errorsOfDeleting(DeleteTopicState... topics) {
    return decisions.delete(CLUSTER, Requests.delete(topics)).reply().responses().stream()
        .map(result -> ErrorCode.of(result.errorCode()))
        .toList();
  }

  @Test
  void topicsAreDeletedByNameAndById() {
    UUID byId = Images.id("a.b_c");
    var decision = decisions.delete(CLUSTER, Requests.delete(named("old"), identified(byId)));
    assertEquals(
        List.of(
            new TopicRemovalRecord().topicId(Images.id("old")),
            new TopicRemovalRecord().topicId(byId)),
        decision.records());
    decision
        .reply()
        .responses()
        .forEach(
            result -> {
              assertEquals(Images.id(result.name()), result.topicId());
              assertEquals(ErrorCode.NONE.code(), result.errorCode());
            });
    ClusterImage image = ImageUpdate.apply(CLUSTER, 10, decision.records()).image();
    assertTrue(image.topicsByName().isEmpty() && image.topicsById().isEmpty());
  }

  @Test
  void referencesThatNameNothingOrTooMuchAreRefused() {
    DeleteTopicState both = named("old").topicId(Images.id("old"));
    DeleteTopicState neither = new DeleteTopicState();
    assertEquals(
        List.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INVALID_REQUEST,
            ErrorCode.INVALID_REQUEST),
        errorsOfDeleting(named("new"), identified(new UUID(9, 9)), both, neither));
  }

  @Test
  void topicThatStandsTwiceIsDeletedAtMostOnce() {
    assertEquals(
        List.of(ErrorCode.INVALID_REQUEST, ErrorCode.INVALID_REQUEST),
        errorsOfDeleting(named("old"), named("old")));
    assertEquals(
        List.of(ErrorCode.NONE, ErrorCode.INVALID_REQUEST),
        errorsOfDeleting(named("old"), identified(Images.id("old"))));
  }

  @Test
  void deletionCanBeDisabled() {
    TopicDecisions strict = decisions(Map.of("delete.topic.enable", "false"));
    ApiException refused =
        assertThrows(ApiException.class, () -> strict.delete(CLUSTER, Requests.delete("old")));
    assertEquals(ErrorCode.TOPIC_DELETION_DISABLED, refused.errorCode());
  }
}
