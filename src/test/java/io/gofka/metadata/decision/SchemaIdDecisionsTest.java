package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.HighestSchemaId;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import io.gofka.protocol.message.TopicRemovalRecord;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SchemaIdDecisionsTest {
  private static final UUID FIRST = new UUID(1, 1);
  private static final UUID SECOND = new UUID(2, 2);

  private ClusterImage image = ClusterImage.EMPTY;

  private void create(UUID topicId) {
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    image =
        Images.with(
            image, new TopicImage(topicId, TopicImage.SCHEMAS, List.of(partition)), Map.of());
  }

  private void raise(UUID topicId, int id) {
    var command = new RaiseSchemaIdCommand().topicId(topicId).highestId(id);
    image =
        ImageUpdate.apply(
                image,
                image.metadataOffset() + 1,
                SchemaIdDecisions.raise(image, command).records())
            .image();
  }

  @Test
  void highestIdOfADeletedTopicStaysAndNeverChanges() {
    create(FIRST);
    raise(FIRST, 5);
    raise(FIRST, 4);
    assertEquals(0, HighestSchemaId.ofDeletedTopics(image));

    image =
        ImageUpdate.apply(
                image, image.metadataOffset() + 1, List.of(new TopicRemovalRecord().topicId(FIRST)))
            .image();
    image = MetadataSnapshot.decode(image.metadataOffset(), MetadataSnapshot.encode(image));
    create(SECOND);

    assertEquals(5, HighestSchemaId.ofDeletedTopics(image));
    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_ID,
        assertThrows(ApiException.class, () -> raise(FIRST, 6)).errorCode());
    raise(SECOND, 6);
    assertEquals(5, HighestSchemaId.ofDeletedTopics(image));
  }
}
