package io.gofka.tools.lag;

import io.gofka.client.admin.HoldingTransaction;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a consumer finds from an offset on.
 *
 * @param offset of the record or the open transaction; otherwise where the search began
 * @param abortedOffset of an earlier record that only consumers with read_uncommitted get
 * @param transaction the open transaction, if the brokers tell it
 */
public record NextRecord(
    Kind kind, long offset, OptionalLong abortedOffset, Optional<HoldingTransaction> transaction) {
  public enum Kind {
    RECORD,
    OPEN_TRANSACTION,
    /** Only transaction markers, aborted records, or the gaps that compaction leaves. */
    NONE,
    /** The user may not read the topic, or the leader can't. */
    UNREADABLE
  }

  public NextRecord(Kind kind, long offset) {
    this(kind, offset, OptionalLong.empty());
  }

  public NextRecord(Kind kind, long offset, OptionalLong abortedOffset) {
    this(kind, offset, abortedOffset, Optional.empty());
  }

  NextRecord heldBy(HoldingTransaction open) {
    return new NextRecord(kind, offset, abortedOffset, Optional.of(open));
  }
}
