package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.CommandLookup;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.gofka.protocol.message.UpdateMirrorReply;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/** A controller with two brokers that decides commands and applies their records. */
final class MirrorController {
  static final UUID SOURCE_ID = new UUID(5, 5);

  private final MetadataDecisions decisions;
  private long lastId;
  ClusterImage image = Images.withTopic(Images.cluster(1, 2), "local", 1, 1);
  ImageChange lastChange;

  MirrorController(long seed) {
    decisions =
        new MetadataDecisions(
            BrokerConfig.of(Map.of()), new Random(seed), () -> new UUID(1, ++lastId));
  }

  static AlterMirrorRequest request(MirrorAction action, String name) {
    return new AlterMirrorRequest().name(name).action(action.code());
  }

  static AlterMirrorRequest newMirror(String name) {
    return request(MirrorAction.CREATE, name).source("old:9092").sourceClusterId("other");
  }

  static MirroredCreation creation(String name) {
    return new MirroredCreation()
        .name(name)
        .sourceTopicId(SOURCE_ID)
        .partitions(2)
        .replicationFactor((short) 3)
        .timestampMs(100);
  }

  static MirroredEnd end(UUID topicId, int leaderEpoch, Integer... partitions) {
    return new MirroredEnd()
        .topicId(topicId)
        .partitions(
            Arrays.stream(partitions)
                .map(index -> new MirroredPartitionEnd().partition(index).leaderEpoch(leaderEpoch))
                .toList());
  }

  /** Decides in one entry; its change and a snapshot must agree with the new image. */
  Object ask(Object command) {
    Steps<?> steps =
        command instanceof RegisterBroker broker
            ? decisions.register(broker)
            : decisions.steps(CommandLookup.of(command), command);
    Steps.Step<?> step = steps.next(image, image.metadataOffset() + 1);
    assertTrue(step.last());
    lastChange = ImageUpdate.apply(image, image.metadataOffset() + 1, step.records());
    ImageChange compared = ImageDifference.between(image, lastChange.image());
    assertEquals(compared.changedMirrors(), lastChange.changedMirrors());
    assertEquals(compared.changedMirroredTopics(), lastChange.changedMirroredTopics());
    assertEquals(compared.changedPointers(), lastChange.changedPointers());
    image = lastChange.image();
    assertEquals(
        image, MetadataSnapshot.decode(image.metadataOffset(), MetadataSnapshot.encode(image)));
    return step.reply();
  }

  String refused(ErrorCode error, Object command) {
    ApiException refused = assertThrows(ApiException.class, () -> ask(command));
    assertEquals(error, refused.errorCode(), refused::getMessage);
    return refused.getMessage();
  }

  MirrorImage mirror() {
    return image.mirrors().mirror("m").orElseThrow();
  }

  UpdateMirrorCommand update() {
    return new UpdateMirrorCommand().mirror("m").mirrorVersion(mirror().version());
  }

  List<ErrorCode> errors(UpdateMirrorCommand command) {
    return ((UpdateMirrorReply) ask(command))
        .refusals().stream().map(refusal -> ErrorCode.of(refusal.errorCode())).toList();
  }

  void done(UpdateMirrorCommand command) {
    assertEquals(new UpdateMirrorReply(), ask(command));
  }

  UUID copying(String name) {
    done(update().creations(List.of(creation(name))));
    return image.topic(name).orElseThrow().id();
  }

  UUID promoted(String name) {
    UUID id = copying(name);
    done(update().endings(List.of(id)).ends(List.of(end(id, 1, 0, 1))));
    return id;
  }

  MirroredTopicImage topic(UUID id) {
    return image.mirrors().topic(id).orElseThrow();
  }
}
