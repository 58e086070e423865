package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.HighestSchemaId;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the {@link HighestSchemaId}. */
final class SchemaIdDecisions {
  private SchemaIdDecisions() {}

  /** See {@link io.gofka.metadata.command.Commands#RAISE_SCHEMA_ID}. */
  static Decision<Void> raise(ClusterImage image, RaiseSchemaIdCommand command) {
    if (image.topic(command.topicId()).isEmpty()) {
      throw new ApiException(ErrorCode.UNKNOWN_TOPIC_ID, "the topic was deleted");
    }
    if (command.highestId() <= HighestSchemaId.in(image).id()) {
      return Decision.unchanged(null);
    }
    var raised =
        new HighestSchemaId(
            command.topicId(), command.highestId(), HighestSchemaId.ofDeletedTopics(image));
    List<MetadataRecord> records = new ArrayList<>();
    for (var setting : raised.settings()) {
      records.add(
          ToRecord.config(
              HighestSchemaId.RESOURCE, setting.getKey(), Optional.of(setting.getValue())));
    }
    return new Decision<>(records, null);
  }
}
