package io.gofka.coordinator.group.epoch;

import static io.gofka.protocol.CoordinatorRecords.readKey;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord.CurrentRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.MemberRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.ProfileRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetRecord;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.CoordinatorRecords;
import io.gofka.protocol.message.ConsumerGroupMemberMetadataKey;
import io.gofka.protocol.message.ConsumerGroupMetadataKey;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The records of one kind of group as Kafka's keys and values, all of which have version 0: a table
 * with one row for each type of key. Five rows exist for each kind, which may add others.
 *
 * <p>Kafka has a schema for each key, but all keys of a group have the same fields, as have all
 * keys of a member. So two schemas of consumer groups serve for all, and a row gives only the type
 * of its key and the conversions of its value.
 *
 * <p>Thread-safe once its rows are added.
 */
public final class EpochRecordFormat {
  private record Row(
      short keyType,
      Function<EpochRecord, ApiMessage> key,
      Function<EpochRecord, ApiMessage> value,
      BiFunction<ByteBuf, Optional<ByteBuf>, ? extends EpochRecord> read) {}

  private interface MemberRecordConstructor<V, R> {
    R create(GroupType type, String groupId, String memberId, Optional<V> value);
  }

  private final GroupType type;
  private final Map<Short, Row> byKeyType = new HashMap<>();
  private final Map<Class<?>, Row> byClass = new HashMap<>();

  public EpochRecordFormat(GroupType type) {
    this.type = type;
  }

  /** The caller owns the buffer. */
  public ByteBuf key(ByteBufAllocator allocator, EpochRecord record) {
    Row row = byClass.get(record.getClass());
    return CoordinatorRecords.writeKey(allocator, row.keyType, row.key.apply(record));
  }

  /** Not called for a tombstone. */
  public ApiMessage value(EpochRecord record) {
    return byClass.get(record.getClass()).value.apply(record);
  }

  /**
   * Empty if the type of the key isn't one of this kind; nothing has been read then.
   *
   * @param key after its type
   * @param value empty for a tombstone
   */
  public Optional<EpochRecord> read(short keyType, ByteBuf key, Optional<ByteBuf> value) {
    return Optional.ofNullable(byKeyType.get(keyType)).map(row -> row.read.apply(key, value));
  }

  // ---- the five rows of each kind

  public EpochRecordFormat groupEpoch(
      int keyType, Function<GroupEpoch, ApiMessage> write, Function<ByteBuf, GroupEpoch> read) {
    return groupRow(
        keyType,
        GroupEpochRecord.class,
        (groupId, value) -> new GroupEpochRecord(type, groupId, value),
        write,
        read);
  }

  public EpochRecordFormat targetEpoch(
      int keyType, Function<TargetEpoch, ApiMessage> write, Function<ByteBuf, TargetEpoch> read) {
    return groupRow(
        keyType,
        TargetEpochRecord.class,
        (groupId, value) -> new TargetEpochRecord(type, groupId, value),
        write,
        read);
  }

  public <P extends Profile> EpochRecordFormat profile(
      int keyType, Function<P, ApiMessage> write, Function<ByteBuf, P> read) {
    return memberRow(keyType, ProfileRecord.class, ProfileRecord<P>::new, write, read);
  }

  public <U> EpochRecordFormat target(
      int keyType, Function<Set<U>, ApiMessage> write, Function<ByteBuf, Set<U>> read) {
    return memberRow(keyType, TargetRecord.class, TargetRecord<U>::new, write, read);
  }

  public <U> EpochRecordFormat current(
      int keyType, Function<Current<U>, ApiMessage> write, Function<ByteBuf, Current<U>> read) {
    return memberRow(keyType, CurrentRecord.class, CurrentRecord<U>::new, write, read);
  }

  // ---- rows by their keys

  /** Adds a record whose key is the group id. */
  public <R extends EpochRecord, V> EpochRecordFormat groupRow(
      int keyType,
      Class<R> recordClass,
      BiFunction<String, Optional<V>, R> constructor,
      Function<V, ApiMessage> write,
      Function<ByteBuf, V> read) {
    return row(
        keyType,
        recordClass,
        record -> new ConsumerGroupMetadataKey().groupId(record.groupId()),
        write,
        (key, value) ->
            constructor.apply(
                readKey(key, ConsumerGroupMetadataKey::read).groupId(), value.map(read)));
  }

  private <R extends MemberRecord, V> EpochRecordFormat memberRow(
      int keyType,
      Class<R> recordClass,
      MemberRecordConstructor<V, R> constructor,
      Function<V, ApiMessage> write,
      Function<ByteBuf, V> read) {
    return row(
        keyType,
        recordClass,
        record ->
            new ConsumerGroupMemberMetadataKey()
                .groupId(record.groupId())
                .memberId(record.memberId()),
        write,
        (key, value) -> {
          var of = readKey(key, ConsumerGroupMemberMetadataKey::read);
          return constructor.create(type, of.groupId(), of.memberId(), value.map(read));
        });
  }

  /**
   * Adds a record with any key.
   *
   * @param write converts the {@link EpochRecord#value} of such a record
   * @param read gets the key after its type, and the value unless it is a tombstone
   */
  @SuppressWarnings("unchecked") // Records of one class and kind have one type of value.
  public <R extends EpochRecord, V> EpochRecordFormat row(
      int keyType,
      Class<R> recordClass,
      Function<R, ApiMessage> key,
      Function<V, ApiMessage> write,
      BiFunction<ByteBuf, Optional<ByteBuf>, R> read) {
    Row row =
        new Row(
            (short) keyType,
            record -> key.apply(recordClass.cast(record)),
            record -> write.apply((V) record.value().orElseThrow()),
            read);
    byKeyType.put(row.keyType, row);
    byClass.put(recordClass, row);
    return this;
  }
}
