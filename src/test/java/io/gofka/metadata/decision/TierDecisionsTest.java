package io.gofka.metadata.decision;

import static io.gofka.common.ErrorCode.FENCED_LEADER_EPOCH;
import static io.gofka.common.ErrorCode.INVALID_CONFIG;
import static io.gofka.common.ErrorCode.INVALID_REQUEST;
import static io.gofka.common.ErrorCode.INVALID_UPDATE_VERSION;
import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static io.gofka.common.ErrorCode.UNKNOWN_TOPIC_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.TierRecords;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredConfig;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.protocol.message.UpdateTiersReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierDecisionsTest {
  private static final String ON = "remote.storage.enable=true";
  private static final String OFF = "remote.storage.enable=false";
  private static final String MAY_DELETE = "remote.log.delete.on.disable=true";
  private static final String OLD = "lost/clicks-0000000a";

  private final MirrorController controller = new MirrorController(1);
  private String message;

  @BeforeEach
  void brokersHaveABucket() {
    register(1, BrokerFacts.withBucket(Features.supported(), "archive"));
    register(2, BrokerFacts.withBucket(Features.supported(), "archive"));
  }

  @Test
  void enablingMakesANewFolderEachTime() {
    assertEquals(NONE, create("t", ON));
    String first = folder("t");
    assertTrue(first.matches("a-cluster/t-[0-9a-f]{8}"), first);
    assertEquals(NONE, set("t", ON, "local.retention.ms=5"));
    assertEquals(first, folder("t"));

    assertEquals(INVALID_CONFIG, set("t", OFF));
    assertEquals(INVALID_CONFIG, set("t"));
    assertEquals(NONE, set("t", OFF, MAY_DELETE));
    assertEquals(Optional.empty(), tiers().pointer(partition("t", 0)));
    assertEquals(NONE, set("t", ON));
    String second = folder("t");
    assertNotEquals(first, second);

    controller.ask(
        new DeleteTopicsRequest()
            .topics(List.of(new DeleteTopicsRequest.DeleteTopicState().name("t"))));
    assertEquals(Set.of(first, second), tiers().deletedFolders().keySet());
    controller.ask(new UpdateTiersCommand().emptiedFolders(List.of(first, first, "unknown")));
    assertEquals(Set.of(second), tiers().deletedFolders().keySet());
  }

  @ParameterizedTest
  @CsvSource({
    "cleanup.policy=compact, false",
    "'cleanup.policy=delete,compact', false",
    "cleanup.policy=, true",
    "retention.ms=10 local.retention.ms=10, true",
    "retention.ms=10 local.retention.ms=11, false",
    "retention.ms=10 local.retention.ms=-1, false",
    "retention.ms=-1 local.retention.ms=11, true",
    "retention.bytes=10 local.retention.bytes=0, true",
    "retention.bytes=10 local.retention.bytes=11, false",
    "local.retention.bytes=-3, false",
    "remote.log.copy.disable=true, true",
    "remote.log.copy.disable=true local.retention.bytes=1, false",
    "remote.log.copy.disable=true retention.ms=9 local.retention.ms=9, true",
    "remote.log.copy.disable=true retention.ms=9 local.retention.ms=8, false"
  })
  void settingsAreRefusedAsInKafka(String settings, boolean accepted) {
    String[] all = (ON + " " + settings).split(" ", -1);
    assertEquals(accepted ? NONE : INVALID_CONFIG, create("t", all));
    assertEquals(accepted ? NONE : INVALID_CONFIG, set("local", all));
    assertEquals(accepted ? 2 : 0, tiers().topics().size());
  }

  @Test
  void noDefaultMakesATieredTopicCompactedAndInternalTopicsAreRefused() {
    assertEquals(INVALID_CONFIG, create(TopicImage.CONSUMER_OFFSETS, ON));
    create("t", ON);
    assertEquals(INVALID_REQUEST, set(ConfigResource.ALL_BROKERS, "log.cleanup.policy=compact"));
    assertEquals(INVALID_REQUEST, set(ConfigResource.broker(1), "log.cleanup.policy=compact"));
    set("t", ON, "cleanup.policy=delete");
    assertEquals(NONE, set(ConfigResource.ALL_BROKERS, "log.cleanup.policy=compact"));
    assertEquals(INVALID_CONFIG, set("t", ON));
    BrokerConfig restarted = BrokerConfig.of(Map.of("log.cleanup.policy", "compact"));
    assertFalse(TopicConfig.of(restarted, Map.of("remote.storage.enable", "true")).compacts());
  }

  @Test
  void brokersThatHaveNoOrAnotherBucketAreNamed() {
    register(2, Features.supported());
    assertEquals(INVALID_CONFIG, create("t", ON));
    assertTrue(message.endsWith(": n2"), message);
    register(2, BrokerFacts.withBucket(Features.supported(), "other"));
    assertEquals(INVALID_CONFIG, set("local", ON));
    assertTrue(message.endsWith("not archive (n1) and other (n2)"), message);
  }

  @Test
  void brokerWithoutABucketCannotJoinWhileThereAreTieredTopics() {
    create("t", ON);
    var broker = new RegisterBroker("n3", OptionalInt.empty(), List.of(), Optional.empty());
    var steps =
        new BrokerRegistration(broker, new TopicRules(new ClusterConfig(BrokerConfig.DEFAULTS)));
    assertEquals(
        ErrorCode.INVALID_REGISTRATION,
        assertThrows(ApiException.class, () -> steps.next(controller.image, 99)).errorCode());
  }

  @Test
  void onlyTheNextGenerationOfTheCurrentLeaderAndFolderIsCommitted() {
    create("t", ON);
    assertEquals(List.of(), errors(commit(1, 10), commit(2, 20), commit(2, 20)));
    assertEquals(Set.of(partition("t", 1)), controller.lastChange.changedPointers());
    assertEquals(List.of(), controller.lastChange.changedTopics());
    var committed = new TierPointer(2, commit(2, 20).manifest(), 0, 20, 0);
    assertEquals(committed, pointer("t", 1));
    assertEquals(
        List.of(
            INVALID_UPDATE_VERSION,
            INVALID_UPDATE_VERSION,
            INVALID_UPDATE_VERSION,
            INVALID_REQUEST,
            INVALID_REQUEST,
            FENCED_LEADER_EPOCH,
            FENCED_LEADER_EPOCH,
            UNKNOWN_TOPIC_ID,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        errors(
            commit(1, 10),
            commit(2, 25),
            commit(4, 40),
            commit(3, 19),
            commit(3, 30).manifest(folder("t") + "/0/3"),
            commit(3, 30).leaderEpoch(1),
            raise(5).leaderEpoch(-1),
            commit(3, 30).folder(OLD),
            commit(1, 30).partition(2)));
    assertEquals(committed, pointer("t", 1));

    TierUpdate late = commit(1, 10);
    set("t", OFF, MAY_DELETE);
    assertEquals(List.of(UNKNOWN_TOPIC_ID), errors(late));
    set("t", ON);
    assertEquals(List.of(UNKNOWN_TOPIC_ID), errors(late));
    assertEquals(TierPointer.EMPTY, pointer("t", 1));
  }

  @Test
  void locationOfABrokerIncludesAnEndpointFromItsEnvironment() {
    var features = BrokerFacts.withBucket(Features.supported(), "archive", "s3/archive");
    assertEquals("s3/archive", BrokerFacts.of(features).bucket().orElseThrow());
  }

  @Test
  void resolvedLocationsAreComparedOnceAllBrokersHaveRegisteredThem() {
    create("t", ON);
    register(1, BrokerFacts.withBucket(Features.supported(), "archive", "s3/archive"));
    assertEquals(List.of(), errors(commit(1, 10)));
    register(2, BrokerFacts.withBucket(Features.supported(), "archive", "other/archive"));
    assertEquals(List.of(INVALID_CONFIG), errors(commit(2, 20)));
    register(2, BrokerFacts.withBucket(Features.supported(), "s3:443/archive", "s3/archive"));
    assertEquals(List.of(), errors(commit(2, 20)));
  }

  @Test
  void noUploadIsCommittedWhileBrokersHaveDifferentBuckets() {
    create("t", ON);
    register(2, BrokerFacts.withBucket(Features.supported(), "other"));
    assertEquals(List.of(INVALID_CONFIG), errors(commit(1, 10), raise(3)));
    assertEquals(TierPointer.EMPTY.withStartAtLeast(3), pointer("t", 1));
    register(1, BrokerFacts.withBucket(Features.supported(), "other"));
    assertEquals(List.of(), errors(commit(1, 10)));
  }

  @Test
  void oneRequestCannotEnableTieredStorageAndMakeCompactionTheDefault() {
    var enable = resource(ConfigResource.topic("local"), ON);
    var compact = resource(ConfigResource.ALL_BROKERS, "log.cleanup.policy=compact");
    for (var resources : List.of(List.of(enable, compact), List.of(compact, enable))) {
      var request = new AlterConfigsRequest().resources(resources).validateOnly(true);
      var results = ((AlterConfigsResponse) controller.ask(request)).responses();
      assertEquals(List.of(true, false), results.stream().map(it -> it.errorCode() == 0).toList());
    }
  }

  @Test
  void startMayPassTheEndAndNeverFalls() {
    create("t", ON);
    assertEquals(List.of(), errors(raise(50), raise(40), commit(1, 10).startOffset(3)));
    assertEquals(new TierPointer(1, commit(1, 10).manifest(), 50, 10, 0), pointer("t", 1));
    assertEquals(50, pointer("t", 1).nextOffset());
  }

  @Test
  void addedPartitionBeginsWithAnEmptyPointer() {
    create("t", ON);
    controller.ask(
        new CreatePartitionsRequest()
            .topics(
                List.of(
                    new CreatePartitionsRequest.CreatePartitionsTopic()
                        .name("t")
                        .count(3)
                        .assignments(null))));
    assertEquals(TierPointer.EMPTY, pointer("t", 2));
    assertEquals(List.of(), errors(raise(1).partition(2)));
  }

  @Test
  void restoredTopicContinuesTheOldManifestsInAFolderOfItsOwn() {
    controller.ask(restore(OLD));
    assertEquals(TierPointer.EMPTY, pointer("t", 0));
    assertEquals(new TierPointer(7, OLD + "/1/7", 10, 90, 3), pointer("t", 1));
    assertEquals(6, controller.image.topic("t").orElseThrow().partitions().get(1).leaderEpoch());
    assertEquals(
        Map.of("retention.ms", "-1", "remote.storage.enable", "true"),
        controller.image.overrides(ConfigResource.topic("t")));
    assertEquals(List.of(), errors(commit(8, 95).leaderEpoch(6)));
    controller.refused(ErrorCode.TOPIC_ALREADY_EXISTS, restore(OLD));

    String own = folder("t");
    controller.refused(POLICY_VIOLATION, restore(own).name("second"));
    set("t", OFF, MAY_DELETE);
    assertEquals(Set.of(own), tiers().deletedFolders().keySet());
    controller.refused(POLICY_VIOLATION, restore(own).name("second"));
    controller.refused(INVALID_REQUEST, restore(own).folder(OLD).name("second"));
    controller.refused(
        ErrorCode.INVALID_PARTITIONS, restore(OLD).name("second").partitions(List.of()));
  }

  @Test
  void restoredTopicRefusesLowAndForeignProducerIdsAlsoWhenDisabled() {
    controller.ask(restore(OLD));
    set("t", OFF, MAY_DELETE);
    long next = controller.image.nextProducerId();
    List<Long> ids = List.of(-1L, 7L, next - 1, next + 1_000, next + (1L << 45), next - (1L << 45));
    assertEquals(
        List.of(-1L, next - 1, next + 1_000),
        ids.stream()
            .filter(id -> TopicWriters.refusalOf(controller.image, partition("t", 1), id).isEmpty())
            .toList());
  }

  private static RestoreTopicCommand restore(String folder) {
    var old =
        new RestoredPartition()
            .manifest(folder + "/1/7")
            .generation(7)
            .leaderEpoch(5)
            .startOffset(10)
            .endOffset(90)
            .lastEpoch(3);
    return new RestoreTopicCommand()
        .name("t")
        .folder(folder)
        .configs(
            List.of(
                new RestoredConfig().key("retention.ms").value("-1"),
                new RestoredConfig().key("leader.replication.throttled.replicas").value("0:9")))
        .partitions(List.of(new RestoredPartition(), old));
  }

  @Test
  void folderIsTakenBackWithTheControllersPointersUntilItIsEmptied() {
    create("t", ON);
    errors(commit(1, 10), raise(4), raise(3).partition(0));
    String folder = folder("t");
    List<TierPointer> kept = List.of(pointer("t", 0), pointer("t", 1));
    set("t", OFF, MAY_DELETE);
    var uploaded = new RestoredPartition().manifest(kept.get(1).manifest()).generation(1);
    var command =
        new RestoreTopicCommand()
            .name("back")
            .folder(folder)
            .takesBack(true)
            .partitions(List.of(new RestoredPartition(), uploaded));
    controller.refused(
        POLICY_VIOLATION, command); // Before the first mark, any broker may empty it.
    controller.ask(new BeginRoundCommand().location("archive"));
    controller.ask(new FinishRoundCommand().location("archive").round(1));

    ClusterImage restorable = controller.image;
    controller.image =
        Images.apply(restorable, TierRecords.deletedFolder(folder, DeletedFolder.EMPTYING));
    controller.refused(POLICY_VIOLATION, command);
    controller.ask(new UpdateTiersCommand().emptiedFolders(List.of(folder)));
    controller.refused(POLICY_VIOLATION, command);

    controller.image = restorable;
    controller.ask(command);
    assertEquals(folder, folder("back"));
    assertEquals(kept, List.of(pointer("back", 0), pointer("back", 1)));
    assertEquals(1, controller.image.topic("back").orElseThrow().partitions().get(1).leaderEpoch());
    assertEquals(Map.of(), tiers().deletedFolders());
    assertEquals(Set.of(), tiers().borrowedFolders());
    controller.refused(POLICY_VIOLATION, command.name("twice"));
  }

  private TierUpdate raise(long start) {
    return new TierUpdate()
        .topicId(partition("t", 1).topicId())
        .folder(folder("t"))
        .partition(1)
        .startOffset(start);
  }

  private TierUpdate commit(long generation, long end) {
    return raise(0)
        .generation(generation)
        .manifest(folder("t") + "/1/" + generation + "-" + end)
        .endOffset(end)
        .lastEpoch(0);
  }

  private List<ErrorCode> errors(TierUpdate... updates) {
    var reply =
        (UpdateTiersReply) controller.ask(new UpdateTiersCommand().partitions(List.of(updates)));
    return reply.refusals().stream().map(refusal -> ErrorCode.of(refusal.errorCode())).toList();
  }

  private ErrorCode create(String name, String... settings) {
    var topic =
        new CreateTopicsRequest.CreatableTopic()
            .name(name)
            .numPartitions(2)
            .replicationFactor((short) 2);
    for (String setting : settings) {
      String[] pair = setting.split("=", -1);
      topic
          .configs()
          .add(new CreateTopicsRequest.CreatableTopicConfig().name(pair[0]).value(pair[1]));
    }
    var result =
        ((CreateTopicsResponse) controller.ask(new CreateTopicsRequest().topics(List.of(topic))))
            .topics()
            .get(0);
    message = result.errorMessage();
    return ErrorCode.of(result.errorCode());
  }

  private ErrorCode set(String topic, String... settings) {
    return set(ConfigResource.topic(topic), settings);
  }

  private static AlterConfigsRequest.AlterConfigsResource resource(
      ConfigResource resource, String... settings) {
    var wanted =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().code())
            .resourceName(resource.name());
    for (String setting : settings) {
      String[] pair = setting.split("=", -1);
      wanted.configs().add(new AlterConfigsRequest.AlterableConfig().name(pair[0]).value(pair[1]));
    }
    return wanted;
  }

  /** Replaces all overrides. */
  private ErrorCode set(ConfigResource resource, String... settings) {
    var wanted = resource(resource, settings);
    var result =
        ((AlterConfigsResponse)
                controller.ask(new AlterConfigsRequest().resources(List.of(wanted))))
            .responses()
            .get(0);
    message = result.errorMessage();
    return ErrorCode.of(result.errorCode());
  }

  private void register(int id, Map<String, VersionRange> features) {
    controller.image = Images.apply(controller.image, Images.broker(id, features));
  }

  private TiersImage tiers() {
    return controller.image.tiers();
  }

  private TopicIdPartition partition(String topic, int index) {
    return controller.image.topic(topic).orElseThrow().partition(index);
  }

  private String folder(String topic) {
    return tiers().topic(partition(topic, 0).topicId()).orElseThrow().folder();
  }

  private TierPointer pointer(String topic, int index) {
    return tiers().pointer(partition(topic, index)).orElseThrow();
  }
}
