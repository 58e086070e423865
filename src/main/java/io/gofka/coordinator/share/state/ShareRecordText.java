package io.gofka.coordinator.share.state;

import io.gofka.protocol.WireException;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a record of {@code __share_group_state} says, for people.
 *
 * @param about the group, the id of the topic and the partition
 * @param said such as {@code snapshot: start offset 40, 42-45 acknowledged}
 */
public record ShareRecordText(String about, String said) {
  private static final int MAX_BATCHES = 4;

  /** Empty for records that this release doesn't know. */
  public static Optional<ShareRecordText> of(byte[] key, byte[] value) {
    try {
      return new ShareRecordCodec()
          .read(
              Unpooled.wrappedBuffer(key), Optional.ofNullable(value).map(Unpooled::wrappedBuffer))
          .map(record -> new ShareRecordText(record.key().coordinatorKey(), said(record)));
    } catch (WireException unreadable) {
      return Optional.empty();
    }
  }

  private static String said(ShareRecord record) {
    return switch (record) {
      case ShareRecord.Snapshot snapshot ->
          said("snapshot", snapshot.state().startOffset(), snapshot.state().batches());
      case ShareRecord.Update update -> said("update", update.startOffset(), update.batches());
      case ShareRecord.Tombstone _ -> "state deleted";
    };
  }

  private static String said(String kind, long startOffset, List<StateBatch> batches) {
    List<String> parts = new ArrayList<>();
    if (startOffset >= 0) {
      parts.add("start offset " + startOffset);
    }
    batches.stream().limit(MAX_BATCHES).map(ShareRecordText::said).forEach(parts::add);
    if (batches.size() > MAX_BATCHES) {
      parts.add("and " + (batches.size() - MAX_BATCHES) + " more ranges");
    }
    return kind + ": " + (parts.isEmpty() ? "no start offset" : String.join(", ", parts));
  }

  private static String said(StateBatch batch) {
    return batch.firstOffset()
        + (batch.lastOffset() > batch.firstOffset() ? "-" + batch.lastOffset() : "")
        + " "
        + batch.deliveryState().name().toLowerCase(Locale.ROOT)
        + " (deliveries: "
        + batch.deliveryCount()
        + ")";
  }
}
