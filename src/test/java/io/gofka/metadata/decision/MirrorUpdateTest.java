package io.gofka.metadata.decision;

import static io.gofka.common.ErrorCode.INVALID_REQUEST;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static io.gofka.metadata.decision.MirrorController.creation;
import static io.gofka.metadata.decision.MirrorController.end;
import static io.gofka.metadata.decision.MirrorController.newMirror;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCompletion;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredConfig;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredGrowth;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSettings;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredSkip;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorUpdateTest {
  private static final ConfigResource ORDERS = ConfigResource.topic("orders");

  private final MirrorController controller = new MirrorController(1);
  private UUID id;

  @BeforeEach
  void createMirror() {
    controller.ask(newMirror("m"));
    controller.done(
        update().creations(List.of(creation("orders").configs(setting("retention.ms", "-1")))));
    id = controller.image.topic("orders").orElseThrow().id();
  }

  private UpdateMirrorCommand update() {
    return controller.update();
  }

  private static List<MirroredConfig> setting(String key, String value) {
    return List.of(new MirroredConfig().key(key).value(value));
  }

  private UpdateMirrorCommand grow(int count) {
    return update().growths(List.of(new MirroredGrowth().topicId(id).partitions(count)));
  }

  private UpdateMirrorCommand stop(StopReason reason, int leaderEpoch) {
    return update()
        .stops(
            List.of(
                new MirroredStop()
                    .topicId(id)
                    .reason(reason.code())
                    .detail("at 7")
                    .partition(0)
                    .leaderEpoch(leaderEpoch)));
  }

  private UpdateMirrorCommand complete(long timestampMs, boolean verified) {
    return update()
        .completions(
            List.of(
                new MirroredCompletion().topicId(id).timestampMs(timestampMs).verified(verified)));
  }

  private List<PartitionImage> partitions() {
    return controller.image.topic(id).orElseThrow().partitions();
  }

  private ErrorCode clientSets(Map<String, String> overrides) {
    var decision =
        new ConfigDecisions(new ClusterConfig(BrokerConfig.of(Map.of())), UUID::randomUUID)
            .alter(controller.image, List.of(new Alteration.Replacement(ORDERS, overrides)), false);
    controller.image =
        ImageUpdate.apply(
                controller.image, controller.image.metadataOffset() + 1, decision.records())
            .image();
    return decision.reply().get(0).error();
  }

  private ErrorCode clientAddsPartition() {
    var growth = new CreatePartitionsTopic().name("orders").count(3).assignments(null);
    var reply =
        (CreatePartitionsResponse)
            controller.ask(new CreatePartitionsRequest().topics(List.of(growth)));
    return ErrorCode.of(reply.results().get(0).errorCode());
  }

  @Test
  void topicBeginsReadOnlyWithItsSettingsAndAtMostOneReplicaForEachBroker() {
    assertEquals(
        MirroredTopicImage.copying(id, "m", MirrorController.SOURCE_ID, 100), controller.topic(id));
    assertEquals(Map.of("retention.ms", "-1"), controller.image.overrides(ORDERS));
    assertEquals(List.of(2, 2), partitions().stream().map(one -> one.replicas().size()).toList());
    assertEquals(id, controller.copying("orders"), "a repetition does no harm");
  }

  @Test
  void refusedTopicsLeaveNothingAndDoNotHoldUpOthers() {
    assertEquals(
        List.of(
            ErrorCode.TOPIC_ALREADY_EXISTS,
            ErrorCode.TOPIC_ALREADY_EXISTS,
            POLICY_VIOLATION,
            INVALID_REQUEST,
            ErrorCode.INVALID_CONFIG),
        controller.errors(
            update()
                .creations(
                    List.of(
                        creation("local"),
                        creation("orders").sourceTopicId(new UUID(6, 6)),
                        creation("__consumer_offsets"),
                        creation("a").partitions(-1),
                        creation("b").configs(setting("retention.ms", "x")),
                        creation("good")))));
    assertEquals(Set.of("local", "orders", "good"), controller.image.topicsByName().keySet());
    controller.refused(POLICY_VIOLATION, grow(Integer.MAX_VALUE));
  }

  @Test
  void partitionsAreAddedOnlyWhileCopying() {
    controller.done(grow(4));
    controller.done(grow(3));
    controller.done(update().endings(List.of(id)));
    assertEquals(List.of(POLICY_VIOLATION), controller.errors(grow(5)));
    assertEquals(4, partitions().size());
  }

  @Test
  void mirrorAndClientsEachChangeTheirOwnSettings() {
    assertEquals(POLICY_VIOLATION, clientSets(Map.of()));
    assertEquals(POLICY_VIOLATION, clientSets(Map.of("retention.ms", "5")));
    assertEquals(
        ErrorCode.NONE, clientSets(Map.of("retention.ms", "-1", "min.insync.replicas", "2")));
    var differences =
        List.of(
            setting("retention.bytes", "9").get(0),
            setting("retention.ms", null).get(0),
            setting("min.insync.replicas", "3").get(0),
            setting("gofka.durability", "fsync").get(0));
    var settings = List.of(new MirroredSettings().topicId(id).configs(differences));
    controller.done(update().settings(settings));
    assertEquals(
        Map.of("retention.bytes", "9", "min.insync.replicas", "2", "gofka.durability", "fsync"),
        controller.image.overrides(ORDERS));
    controller.done(stop(StopReason.DELETED, 0));
    assertEquals(ErrorCode.NONE, clientSets(Map.of("retention.ms", "-1")));
    assertEquals(List.of(POLICY_VIOLATION), controller.errors(update().settings(settings)));
  }

  @Test
  void clientsAddPartitionsOnlyAfterThePromotion() {
    assertEquals(POLICY_VIOLATION, clientAddsPartition());
    controller.done(update().endings(List.of(id)));
    assertEquals(POLICY_VIOLATION, clientAddsPartition());
    controller.done(update().ends(List.of(end(id, 1, 0, 1))));
    assertEquals(ErrorCode.NONE, clientAddsPartition());
  }

  @Test
  void onlyTheCurrentLeaderStopsATopicAndTheFirstReasonStays() {
    assertEquals(
        List.of(ErrorCode.FENCED_LEADER_EPOCH), controller.errors(stop(StopReason.DELETED, 1)));
    assertEquals(List.of(INVALID_REQUEST), controller.errors(stop(StopReason.NONE, 0)));
    MirroredTopicImage before = controller.topic(id);
    controller.done(stop(StopReason.DIVERGED, 0));
    controller.done(stop(StopReason.DELETED, 0));
    assertEquals(before.stopped(StopReason.DIVERGED, "at 7"), controller.topic(id));
  }

  private UpdateMirrorCommand skip(int leaderEpoch, long start, long end) {
    var skip = new MirroredSkip().topicId(id).leaderEpoch(leaderEpoch);
    return update().skips(List.of(skip.startOffset(start).endOffset(end)));
  }

  @Test
  void skippedOffsetsAreCountedOnceAndOutlastThePromotion() {
    assertEquals(List.of(ErrorCode.FENCED_LEADER_EPOCH), controller.errors(skip(1, 0, 500)));
    controller.done(skip(0, 10, 50));
    controller.done(skip(0, 10, 60));
    controller.done(skip(0, 10, 50));
    controller.done(skip(0, 100, 107));
    controller.done(update().endings(List.of(id)).ends(List.of(end(id, 1, 0, 1))));
    assertEquals(State.PROMOTED, controller.topic(id).state());
    assertEquals(Map.of(0, new MirroredTopicImage.Skip(57, 107)), controller.topic(id).skips());
  }

  @Test
  void comparisonThatBeganBeforeTheLastReportOfALeaderIsRefused() {
    controller.done(update().unsure(List.of(id)).unsureAtMs(500));
    controller.done(update().unsure(List.of(id)).unsureAtMs(300));
    assertEquals(List.of(POLICY_VIOLATION), controller.errors(complete(400, true)));
    assertTrue(controller.topic(id).unsure());
    controller.done(complete(501, true));
    assertFalse(controller.topic(id).unsure());
  }

  @Test
  void onlyALaterComparisonEndsUnsure() {
    controller.done(complete(200, false));
    controller.done(complete(150, false));
    controller.done(update().unsure(List.of(id)));
    controller.done(complete(400, false));
    controller.done(complete(190, true));
    assertTrue(controller.topic(id).unsure());
    assertEquals(200, controller.topic(id).completeAtMs());
    controller.done(complete(300, true));
    assertFalse(controller.topic(id).unsure());
    assertEquals(300, controller.topic(id).completeAtMs());
  }

  @Test
  void withoutForceNoTopicEndsIfOneIsStoppedOrUnsure() {
    UUID unsure = controller.copying("unsure");
    List<UUID> all = List.of(controller.copying("good"), id, unsure);
    controller.done(stop(StopReason.DIVERGED, 0).unsure(List.of(unsure)));
    assertEquals(
        List.of(POLICY_VIOLATION, POLICY_VIOLATION), controller.errors(update().endings(all)));
    assertEquals(Set.of(), controller.lastChange.changedMirroredTopics());
    controller.done(update().endings(all).force(true));
    all.forEach(topic -> assertEquals(State.ENDING, controller.topic(topic).state()));
  }

  @Test
  void lastReportOfACurrentLeaderPromotes() {
    assertEquals(
        List.of(POLICY_VIOLATION), controller.errors(update().ends(List.of(end(id, 0, 0)))));
    controller.done(update().endings(List.of(id)));
    controller.image =
        Images.apply(
            controller.image,
            ToRecord.partitionChange(
                id, 1, new PartitionImage(List.of(1, 2), List.of(2), 2, 2, 2)));
    assertEquals(
        List.of(ErrorCode.FENCED_LEADER_EPOCH, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        controller.errors(update().ends(List.of(end(id, 1, 0, 0, 1, 2)))));
    controller.done(update().endings(List.of(id)));
    assertEquals(Set.of(0), controller.topic(id).endedPartitions());
    assertTrue(controller.image.mirrors().isReadOnly(id));

    UpdateMirrorCommand last = update().ends(List.of(end(id, 2, 1)));
    controller.done(last);
    controller.done(last.endings(List.of(id)));
    assertEquals(State.PROMOTED, controller.topic(id).state());
    assertEquals(List.of(POLICY_VIOLATION), controller.errors(stop(StopReason.DIVERGED, 0)));
  }

  @Test
  void deletedTopicIsCopiedAgainUnlessItWasPromoted() {
    UUID promoted = controller.promoted("promoted");
    controller.image =
        Images.apply(
            controller.image,
            new TopicRemovalRecord().topicId(id),
            new TopicRemovalRecord().topicId(promoted));
    assertEquals(Map.of(), controller.image.mirrors().topics());
    assertEquals(
        List.of(POLICY_VIOLATION),
        controller.errors(update().creations(List.of(creation("promoted"), creation("orders")))));
    assertEquals(
        List.of(ErrorCode.UNKNOWN_TOPIC_ID),
        controller.errors(stop(StopReason.DELETED, 0)),
        "the new topic has another id");
  }

  @Test
  void mirrorChangesNoTopicOfAnother() {
    controller.ask(newMirror("other"));
    UpdateMirrorCommand ofOther =
        grow(3).mirror("other").mirrorVersion(controller.image.metadataOffset());
    assertEquals(List.of(ErrorCode.UNKNOWN_TOPIC_ID), controller.errors(ofOther));
  }
}
