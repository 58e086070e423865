package io.gofka.metadata.decision;

import io.gofka.protocol.message.MetadataRecord;
import java.util.List;

/**
 * The controller's decision about a command: the records to propose, and the reply to send once
 * they are committed.
 *
 * @param records empty when nothing changes
 */
public record Decision<R>(List<MetadataRecord> records, R reply) {
  public Decision {
    records = List.copyOf(records);
  }

  /** A reply without records. */
  public static <R> Decision<R> unchanged(R reply) {
    return new Decision<>(List.of(), reply);
  }
}
