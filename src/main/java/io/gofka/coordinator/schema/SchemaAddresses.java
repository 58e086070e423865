package io.gofka.coordinator.schema;

import io.gofka.platform.bus.Address;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** What the registries of the brokers ask each other. */
public final class SchemaAddresses {
  /**
   * Appends records to {@code _schemas} if there are any, and reads what follows an offset.
   * Answered by SchemaWriterVerticle on the leader, with at least all that was committed before the
   * request. Errors: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, those of the log;
   * OFFSET_OUT_OF_RANGE when the log lacks records that the sender has read.
   */
  public static final Address<Exchange, Excerpt> SCHEMAS_EXCHANGE =
      new Address<>("schemas.exchange");

  /**
   * The fingerprints of an id and of the highest id, as far as a broker has ever read them, also in
   * a topic that is deleted. Answered by RegistryVerticle. No errors.
   */
  public static final Address<Integer, Map<Integer, Long>> SCHEMAS_KNOWN_IDS =
      new Address<>("schemas.known-ids");

  /**
   * The first half of an exchange; the answer is the leader epoch. Answered by
   * SchemaWriterVerticle.
   */
  static final Address<Exchange, Integer> SCHEMAS_WRITE = new Address<>("schemas.write");

  private SchemaAddresses() {}

  /**
   * A record of the topic as JSON.
   *
   * @param value empty for a tombstone
   */
  public record Entry(String key, Optional<String> value) {}

  /**
   * @param offset up to which the sender has read; 0 for the start of the log
   * @param lastEpoch the leader epoch of the last batch that it has read, or -1
   * @param leaderEpoch of its last excerpt
   * @param entries to append at {@code offset}; only the excerpt tells whether they are there
   * @param tries how often the sender has asked in vain for this change
   */
  public record Exchange(
      UUID topicId, long offset, int lastEpoch, int leaderEpoch, List<Entry> entries, int tries) {}

  /**
   * @param batches committed ones, on the heap; the last may be incomplete. Those of aborted
   *     transactions have the control flag, since a missing batch would mean compaction.
   * @param endOffset the last stable offset
   */
  public record Excerpt(ByteBuf batches, long startOffset, long endOffset, int leaderEpoch) {}
}
