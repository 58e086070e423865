package io.gofka.coordinator.group;

import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.protocol.WireException;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/**
 * What a record of {@code __consumer_offsets} says, for people.
 *
 * @param about a group, and the partition whose offset it is, such as {@code billing orders-3}
 * @param said such as {@code offset 4711}
 */
public record GroupRecordText(String about, String said) {
  private static final GroupRecordCodec CODEC = new GroupRecordCodec();

  /** Empty for records that this release doesn't know. */
  public static Optional<GroupRecordText> of(byte[] key, byte[] value) {
    try {
      return CODEC
          .read(
              Unpooled.wrappedBuffer(key), Optional.ofNullable(value).map(Unpooled::wrappedBuffer))
          .flatMap(GroupRecordText::of);
    } catch (WireException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<GroupRecordText> of(GroupRecord record) {
    if (record instanceof OffsetRecord offset) {
      return Optional.of(
          new GroupRecordText(
              offset.groupId() + " " + offset.partition(),
              offset.value().map(value -> "offset " + value.offset()).orElse("offset forgotten")));
    }
    if (record instanceof EpochRecord own) {
      return Optional.of(
          new GroupRecordText((own.groupId() + " " + own.subject()).strip(), own.text()));
    }
    if (record instanceof GroupMetadataRecord group) {
      return Optional.of(
          new GroupRecordText(
              group.groupId(),
              group
                  .value()
                  .map(
                      value ->
                          "generation "
                              + value.generationId()
                              + ", members: "
                              + value.members().size())
                  .orElse("group deleted")));
    }
    return Optional.empty();
  }
}
