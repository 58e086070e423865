package io.gofka.metadata.decision;

import static io.gofka.common.ErrorCode.INVALID_REPLICATION_FACTOR;
import static io.gofka.common.ErrorCode.INVALID_REPLICA_ASSIGNMENT;
import static io.gofka.common.ErrorCode.INVALID_REQUEST;
import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.support.Requests.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.CordonedDirs;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.support.Requests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rules for topics and cordoned brokers, on each way that creates or changes a topic. */
class TopicRestrictionsTest {
  private static final ConfigResource TOPIC = ConfigResource.topic("t");
  private final MirrorController controller = new MirrorController(1);

  /** A null value deletes the setting. */
  private static AlterConfigsResource change(ConfigResource resource, String key, String value) {
    var change =
        new IncrementalAlterConfigsRequest.AlterableConfig()
            .name(key)
            .value(value)
            .configOperation((byte) (value == null ? 1 : 0));
    return new AlterConfigsResource()
        .resourceType(resource.type().code())
        .resourceName(resource.name())
        .configs(List.of(change));
  }

  private List<ErrorCode> alter(AlterConfigsResource... changes) {
    var request = new IncrementalAlterConfigsRequest().resources(List.of(changes));
    return ((IncrementalAlterConfigsResponse) controller.ask(request))
        .responses().stream().map(it -> ErrorCode.of(it.errorCode())).toList();
  }

  private ErrorCode set(ConfigResource resource, String key, String value) {
    return alter(change(resource, key, value)).get(0);
  }

  private void rule(String name, String value) {
    assertEquals(NONE, set(ALL_BROKERS, "gofka.topic.policy." + name, value));
  }

  private ErrorCode create(CreatableTopic topic) {
    return ErrorCode.of(
        ((CreateTopicsResponse) controller.ask(Requests.create(topic)))
            .topics()
            .get(0)
            .errorCode());
  }

  private ErrorCode grow(int count) {
    return ErrorCode.of(
        ((CreatePartitionsResponse) controller.ask(Requests.grow(Requests.to("t", count))))
            .results()
            .get(0)
            .errorCode());
  }

  private ErrorCode move(String topic, Integer... replicas) {
    return Requests.error(
        (AlterPartitionReassignmentsResponse)
            controller.ask(Requests.move(new TopicPartition(topic, 0), List.of(replicas))));
  }

  private void registerSecond(Map<String, VersionRange> features) {
    controller.image =
        ImageUpdate.apply(
                controller.image,
                controller.image.metadataOffset() + 1,
                List.of(Images.broker(2, features)))
            .image();
  }

  private CreatableTopic offsetsTopic() {
    return InternalTopics.newTopic(
        TopicImage.CONSUMER_OFFSETS, BrokerConfig.DEFAULTS, controller.image);
  }

  @Test
  void namePartitionsAndReplicasAreCheckedAtCreationAndChange() {
    rule("name.pattern", "t");
    rule("max.partitions", "3");
    rule("min.replication.factor", "2");
    assertEquals(POLICY_VIOLATION, create(topic("tt", 1, 2)));
    assertEquals(POLICY_VIOLATION, create(topic("t", 4, 2)));
    assertEquals(POLICY_VIOLATION, create(topic("t", -1, 1)));
    assertEquals(POLICY_VIOLATION, create(Requests.assigned("t", Requests.on(0, 1))));
    assertEquals(NONE, create(topic("t", 2, 2)));
    assertEquals(POLICY_VIOLATION, grow(4));
    assertEquals(NONE, grow(3));
    assertEquals(POLICY_VIOLATION, move("t", 1));
    assertEquals(NONE, move("local", 2), "it is older than the rule");
  }

  @Test
  void internalAndExemptTopicsHaveNoRules() {
    rule("max.replication.factor", "1");
    rule("exempt.pattern", "free.*");
    assertEquals(POLICY_VIOLATION, create(topic("t", 1, 2)));
    assertEquals(NONE, create(topic("free1", 1, 2)));
    assertEquals(NONE, create(offsetsTopic()));
  }

  @Test
  void retentionIsBoundedHoweverItChanges() {
    rule("max.retention.ms", "1000");
    assertEquals(POLICY_VIOLATION, create(topic("t", 1, 1)));
    assertEquals(NONE, create(topic("t", 1, 1, Map.of("cleanup.policy", "compact"))));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "cleanup.policy", null));
    assertEquals(NONE, set(TOPIC, "retention.ms", "1000"));
    assertEquals(NONE, set(TOPIC, "cleanup.policy", null));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "retention.ms", "-1"));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "retention.ms", null));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "cleanup.policy", ""));
    assertEquals(NONE, set(ALL_BROKERS, "log.retention.ms", "2000"), "closer to the rule");
    assertEquals(POLICY_VIOLATION, set(ALL_BROKERS, "log.retention.ms", null));
    assertEquals(POLICY_VIOLATION, set(ConfigResource.broker(1), "log.retention.ms", "2001"));
  }

  @Test
  void olderTopicMayOnlyApproachARule() {
    create(topic("t", 1, 2));
    rule("min.insync.replicas", "3");
    rule("max.retention.bytes", "10");
    assertEquals(NONE, set(TOPIC, "min.insync.replicas", "2"));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "min.insync.replicas", "1"));
    assertEquals(NONE, set(TOPIC, "retention.bytes", "20"));
    assertEquals(POLICY_VIOLATION, set(TOPIC, "retention.bytes", "21"));
  }

  @Test
  void mirroredTopicNeedsAnAllowedNameAndKeepsItsRetention() {
    rule("name.pattern", "t");
    rule("max.retention.ms", "1");
    controller.ask(MirrorController.newMirror("m"));
    var creations = List.of(MirrorController.creation("t"), MirrorController.creation("u"));
    assertEquals(
        List.of(POLICY_VIOLATION), controller.errors(controller.update().creations(creations)));
    assertTrue(controller.image.topic("t").isPresent());
  }

  @Test
  void restrictionThatWouldBeIgnoredIsRefused() {
    assertEquals(INVALID_REQUEST, set(ALL_BROKERS, "gofka.topic.policy.max.partition", "1"));
    assertEquals(INVALID_REQUEST, set(ALL_BROKERS, "gofka.topic.policy.name.pattern", "("));
    assertEquals(
        INVALID_REQUEST, set(ConfigResource.broker(1), "gofka.topic.policy.max.partitions", "1"));
    assertEquals(INVALID_REQUEST, set(ALL_BROKERS, "cordoned.log.dirs", "*"));
  }

  @Test
  void brokerWithoutAnOpenDirectoryKeepsItsReplicasAndGetsNoOthers() {
    registerSecond(
        BrokerFacts.withDirectories(
            Features.supported(), List.of("/a", "/b"), new CordonedDirs(List.of("/a"))));
    assertEquals(NONE, create(topic("t", 1, 2)));
    assertEquals(INVALID_REQUEST, set(ConfigResource.broker(2), "cordoned.log.dirs", "/c"));
    assertEquals(NONE, set(ConfigResource.broker(2), "cordoned.log.dirs", "/a,/b/"));
    assertEquals(INVALID_REPLICATION_FACTOR, grow(2));
    assertEquals(INVALID_REPLICA_ASSIGNMENT, create(Requests.assigned("u", Requests.on(0, 2))));
    assertEquals(INVALID_REPLICA_ASSIGNMENT, move("local", 2));
    assertEquals(NONE, move("t", 2, 1));
    assertEquals(NONE, create(offsetsTopic()));
    controller
        .image
        .topic(TopicImage.CONSUMER_OFFSETS)
        .orElseThrow()
        .partitions()
        .forEach(partition -> assertEquals(List.of(1), partition.replicas()));
  }

  @Test
  void changesOfOneRequestCannotBreakARuleTogether() {
    set(ALL_BROKERS, "log.cleanup.policy", "compact");
    set(ALL_BROKERS, "log.retention.ms", "1000");
    rule("max.retention.ms", "1000");
    create(topic("t", 1, 1));

    assertEquals(
        List.of(NONE, POLICY_VIOLATION),
        alter(
            change(TOPIC, "retention.ms", "-1"),
            change(ALL_BROKERS, "log.cleanup.policy", "delete")));
  }

  @Test
  void ruleAppliesToTheLaterChangesOfItsRequest() {
    create(topic("t", 1, 1));

    assertEquals(
        List.of(NONE, POLICY_VIOLATION),
        alter(
            change(ALL_BROKERS, "gofka.topic.policy.max.retention.ms", "1000"),
            change(TOPIC, "retention.ms", "-1")));
  }

  @Test
  void ruleWithoutItsPrefixIsRefusedAndOtherUnknownNamesAreStored() {
    var request =
        new IncrementalAlterConfigsRequest()
            .resources(List.of(change(ALL_BROKERS, "topic.policy.max.partitions", "3")));
    var answer = ((IncrementalAlterConfigsResponse) controller.ask(request)).responses().get(0);

    assertEquals(INVALID_REQUEST, ErrorCode.of(answer.errorCode()));
    assertEquals(
        "Unknown broker config name: topic.policy.max.partitions (did you mean gofka.topic.policy.max.partitions?)",
        answer.errorMessage());
    assertEquals(INVALID_REQUEST, set(ConfigResource.broker(1), "durability", "fsync"));
    assertEquals(NONE, set(ALL_BROKERS, "topic.policy.of.a.plugin", "3"));
    assertEquals(NONE, set(ALL_BROKERS, "topic.policy.max.partitions", null));
  }

  private String violation(Map<String, String> settings) {
    var response =
        (CreateTopicsResponse) controller.ask(Requests.create(topic("t", 1, 1, settings)));
    return response.topics().get(0).errorMessage().replaceFirst(".*: ", "");
  }

  @Test
  void violationSaysWhenTheValueIsTheBrokersDefault() {
    rule("max.retention.ms", "1000");
    assertEquals("its retention.ms would be 604800000 (the broker's default)", violation(Map.of()));
    assertEquals(
        "its retention.ms would be 604800000", violation(Map.of("retention.ms", "604800000")));

    rule("min.insync.replicas", "2");
    assertEquals("its min.insync.replicas would be 1 (the broker's default)", violation(Map.of()));
    assertEquals(
        "its min.insync.replicas would be 1", violation(Map.of("min.insync.replicas", "1")));
  }
}
