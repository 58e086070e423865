package io.gofka.coordinator.share.state;

import io.gofka.common.ApiException;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.runtime.RecordCodec;
import io.gofka.coordinator.share.state.ShareRecord.Snapshot;
import io.gofka.coordinator.share.state.ShareRecord.Tombstone;
import io.gofka.coordinator.share.state.ShareRecord.Update;
import io.gofka.protocol.CoordinatorRecords;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.ShareSnapshotKey;
import io.gofka.protocol.message.ShareSnapshotValue;
import io.gofka.protocol.message.ShareUpdateKey;
import io.gofka.protocol.message.ShareUpdateValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Records of {@code __share_group_state} in the bytes of Kafka 4.3.
 *
 * <p>One tagged field of a snapshot is our own, and Kafka's tools skip it: the {@link LogEpochs},
 * each as an int32 epoch and an int64 offset.
 */
final class ShareRecordCodec implements RecordCodec<ShareRecord> {
  private static final short SNAPSHOT_KEY = 0;
  private static final short UPDATE_KEY = 1;
  private static final short VALUE_VERSION = 0;
  private static final int EPOCHS_TAG = 10_000;
  private static final int EPOCH_BYTES = Integer.BYTES + Long.BYTES;

  @Override
  public ByteBuf key(ByteBufAllocator allocator, ShareRecord record) {
    String groupId = record.key().groupId();
    UUID topicId = record.key().partition().topicId();
    int partition = record.key().partition().partition();
    return CoordinatorRecords.writeKey(
        allocator,
        record instanceof Update
            ? new ShareUpdateKey().groupId(groupId).topicId(topicId).partition(partition)
            : new ShareSnapshotKey().groupId(groupId).topicId(topicId).partition(partition));
  }

  @Override
  public Optional<ByteBuf> value(ByteBufAllocator allocator, ShareRecord record) {
    return switch (record) {
      case Snapshot snapshot ->
          Optional.of(CoordinatorRecords.writeValue(allocator, stored(snapshot), VALUE_VERSION));
      case Update update ->
          Optional.of(CoordinatorRecords.writeValue(allocator, stored(update), VALUE_VERSION));
      case ShareRecord.Tombstone _ -> Optional.empty();
    };
  }

  private static ShareSnapshotValue stored(Snapshot snapshot) {
    ShareState state = snapshot.state();
    ShareSnapshotValue value =
        new ShareSnapshotValue()
            .snapshotEpoch(snapshot.snapshotEpoch())
            .stateEpoch(state.stateEpoch())
            .leaderEpoch(state.leaderEpoch())
            .startOffset(state.startOffset())
            .deliveryCompleteCount(state.deliveryCompleteCount())
            .createTimestamp(snapshot.createTimestampMs())
            .writeTimestamp(snapshot.writeTimestampMs());
    for (StateBatch batch : state.batches()) {
      value
          .stateBatches()
          .add(
              new ShareSnapshotValue.StateBatch()
                  .firstOffset(batch.firstOffset())
                  .lastOffset(batch.lastOffset())
                  .deliveryState(batch.deliveryState().id())
                  .deliveryCount((short) batch.deliveryCount()));
    }
    if (snapshot.epochs().isKnown()) {
      value.unknownTaggedFields(List.of(new RawTaggedField(EPOCHS_TAG, stored(snapshot.epochs()))));
    }
    return value;
  }

  private static ByteBuf stored(LogEpochs epochs) {
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[epochs.starts().size() * EPOCH_BYTES]).clear();
    epochs.starts().forEach(start -> bytes.writeInt(start.leaderEpoch()).writeLong(start.offset()));
    return bytes;
  }

  private static LogEpochs epochs(ShareSnapshotValue value) {
    List<OffsetAndEpoch> starts = new ArrayList<>();
    for (RawTaggedField field : value.unknownTaggedFields()) {
      ByteBuf bytes = field.data().slice();
      while (field.tag() == EPOCHS_TAG && bytes.isReadable(EPOCH_BYTES)) {
        int leaderEpoch = bytes.readInt();
        starts.add(new OffsetAndEpoch(bytes.readLong(), leaderEpoch));
      }
    }
    return new LogEpochs(starts);
  }

  private static ShareUpdateValue stored(Update update) {
    ShareUpdateValue value =
        new ShareUpdateValue()
            .snapshotEpoch(update.snapshotEpoch())
            .leaderEpoch(update.leaderEpoch())
            .startOffset(update.startOffset())
            .deliveryCompleteCount(update.deliveryCompleteCount());
    for (StateBatch batch : update.batches()) {
      value
          .stateBatches()
          .add(
              new ShareUpdateValue.StateBatch()
                  .firstOffset(batch.firstOffset())
                  .lastOffset(batch.lastOffset())
                  .deliveryState(batch.deliveryState().id())
                  .deliveryCount((short) batch.deliveryCount()));
    }
    return value;
  }

  @Override
  public Optional<ShareRecord> read(ByteBuf key, Optional<ByteBuf> value) {
    try {
      return switch (CoordinatorRecords.readKeyType(key)) {
        case SNAPSHOT_KEY -> Optional.of(readSnapshot(key, value));
        case UPDATE_KEY -> value.map(bytes -> readUpdate(key, bytes));
        default -> Optional.empty();
      };
    } catch (ApiException invalidBatch) {
      throw new WireException(invalidBatch.getMessage());
    }
  }

  private static ShareRecord readSnapshot(ByteBuf keyBytes, Optional<ByteBuf> valueBytes) {
    ShareSnapshotKey stored = CoordinatorRecords.readKey(keyBytes, ShareSnapshotKey::read);
    ShareKey key =
        new ShareKey(stored.groupId(), new PartitionId(stored.topicId(), stored.partition()));
    if (valueBytes.isEmpty()) {
      return new Tombstone(key);
    }
    ShareSnapshotValue value =
        CoordinatorRecords.readValue(valueBytes.get(), ShareSnapshotValue::read);
    List<StateBatch> batches =
        value.stateBatches().stream()
            .map(
                one ->
                    StateBatch.of(
                        one.firstOffset(),
                        one.lastOffset(),
                        one.deliveryState(),
                        one.deliveryCount()))
            .toList();
    ShareState state =
        new ShareState(
            value.stateEpoch(),
            value.leaderEpoch(),
            value.startOffset(),
            value.deliveryCompleteCount(),
            StateBatches.normalized(batches));
    return new Snapshot(
        key,
        value.snapshotEpoch(),
        state,
        value.createTimestamp(),
        value.writeTimestamp(),
        epochs(value));
  }

  private static ShareRecord readUpdate(ByteBuf keyBytes, ByteBuf valueBytes) {
    ShareUpdateKey key = CoordinatorRecords.readKey(keyBytes, ShareUpdateKey::read);
    ShareUpdateValue value = CoordinatorRecords.readValue(valueBytes, ShareUpdateValue::read);
    List<StateBatch> batches =
        value.stateBatches().stream()
            .map(
                one ->
                    StateBatch.of(
                        one.firstOffset(),
                        one.lastOffset(),
                        one.deliveryState(),
                        one.deliveryCount()))
            .toList();
    return new Update(
        new ShareKey(key.groupId(), new PartitionId(key.topicId(), key.partition())),
        value.snapshotEpoch(),
        value.leaderEpoch(),
        value.startOffset(),
        value.deliveryCompleteCount(),
        StateBatches.normalized(batches));
  }
}
