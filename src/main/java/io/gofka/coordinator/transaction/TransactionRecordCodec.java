package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.runtime.RecordCodec;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.protocol.CoordinatorRecords;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.TransactionLogKey;
import io.gofka.protocol.message.TransactionLogValue;
import io.gofka.protocol.message.TransactionLogValue.PartitionsSchema;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Records of {@code __transaction_state} in the bytes of Kafka 4.3.
 *
 * <p>Two tagged fields are our own, and Kafka's tools skip them. The first is the previous epoch of
 * the producer. Kafka has it in memory only, and fences a producer that repeats its request at a
 * new coordinator. The second is empty, and present if {@link
 * TransactionMetadata#awaitsNewProducerId}.
 */
final class TransactionRecordCodec implements RecordCodec<TransactionRecord> {
  private static final short KEY_TYPE = new TransactionLogKey().apiKey();
  private static final short VALUE_VERSION = 1;
  private static final int PREVIOUS_EPOCH_TAG = 10_000;
  private static final int AWAITS_NEW_PRODUCER_ID_TAG = 10_001;
  private static final short VERSION_WITH_NEXT_EPOCH = 2;
  private static final long NO_PRODUCER_ID = -1;

  @Override
  public ByteBuf key(ByteBufAllocator allocator, TransactionRecord record) {
    return CoordinatorRecords.writeKey(
        allocator, new TransactionLogKey().transactionalId(record.transactionalId()));
  }

  @Override
  public Optional<ByteBuf> value(ByteBufAllocator allocator, TransactionRecord record) {
    return record
        .value()
        .map(value -> CoordinatorRecords.writeValue(allocator, stored(value), VALUE_VERSION));
  }

  private static TransactionLogValue stored(TransactionMetadata metadata) {
    TransactionLogValue value =
        new TransactionLogValue()
            .producerId(metadata.producer().producerId())
            .producerEpoch(metadata.producer().epoch())
            .nextProducerId(metadata.nextProducerId().orElse(NO_PRODUCER_ID))
            .transactionTimeoutMs(metadata.timeoutMs())
            .transactionStatus(metadata.state().id())
            .transactionPartitions(
                metadata.state() == TransactionState.EMPTY ? null : byTopic(metadata.partitions()))
            .transactionStartTimestampMs(metadata.startTimestampMs())
            .transactionLastUpdateTimestampMs(metadata.updateTimestampMs());
    if (metadata.markerEpoch() == MarkerEpoch.NEXT) {
      value.clientTransactionVersion(VERSION_WITH_NEXT_EPOCH);
    }
    List<RawTaggedField> ownFields = new ArrayList<>();
    metadata.previous().ifPresent(previous -> storePrevious(value, ownFields, previous));
    if (metadata.awaitsNewProducerId()) {
      ownFields.add(new RawTaggedField(AWAITS_NEW_PRODUCER_ID_TAG, Unpooled.EMPTY_BUFFER));
    }
    value.unknownTaggedFields(ownFields);
    return value;
  }

  private static void storePrevious(
      TransactionLogValue value, List<RawTaggedField> ownFields, ProducerIdAndEpoch previous) {
    if (previous.producerId() != value.producerId()) {
      value.previousProducerId(previous.producerId());
    }
    ByteBuf epoch = Unpooled.wrappedBuffer(new byte[Short.BYTES]).setShort(0, previous.epoch());
    ownFields.add(new RawTaggedField(PREVIOUS_EPOCH_TAG, epoch));
  }

  private static List<PartitionsSchema> byTopic(SortedSet<TopicPartition> partitions) {
    Map<String, PartitionsSchema> topics = new LinkedHashMap<>();
    for (TopicPartition partition : partitions) {
      topics
          .computeIfAbsent(partition.topic(), name -> new PartitionsSchema().topic(name))
          .partitionIds()
          .add(partition.partition());
    }
    return List.copyOf(topics.values());
  }

  @Override
  public Optional<TransactionRecord> read(ByteBuf key, Optional<ByteBuf> value) {
    if (CoordinatorRecords.readKeyType(key) != KEY_TYPE) {
      return Optional.empty();
    }
    String id = CoordinatorRecords.readKey(key, TransactionLogKey::read).transactionalId();
    return Optional.of(new TransactionRecord(id, value.map(TransactionRecordCodec::read)));
  }

  private static TransactionMetadata read(ByteBuf in) {
    TransactionLogValue value = CoordinatorRecords.readValue(in, TransactionLogValue::read);
    TransactionState state =
        TransactionState.ofId(value.transactionStatus())
            .orElseThrow(
                () -> new WireException("no transaction has state " + value.transactionStatus()));
    return new TransactionMetadata(
        new ProducerIdAndEpoch(value.producerId(), value.producerEpoch()),
        previous(value),
        value.nextProducerId() == NO_PRODUCER_ID
            ? OptionalLong.empty()
            : OptionalLong.of(value.nextProducerId()),
        value.unknownTaggedFields().stream()
            .anyMatch(field -> field.tag() == AWAITS_NEW_PRODUCER_ID_TAG),
        value.transactionTimeoutMs(),
        state,
        state.isOpen() ? partitions(value) : Collections.emptySortedSet(),
        value.clientTransactionVersion() >= VERSION_WITH_NEXT_EPOCH
            ? MarkerEpoch.NEXT
            : MarkerEpoch.SAME,
        value.transactionStartTimestampMs(),
        value.transactionLastUpdateTimestampMs());
  }

  private static Optional<ProducerIdAndEpoch> previous(TransactionLogValue value) {
    long producerId =
        value.previousProducerId() == NO_PRODUCER_ID
            ? value.producerId()
            : value.previousProducerId();
    return value.unknownTaggedFields().stream()
        .filter(field -> field.tag() == PREVIOUS_EPOCH_TAG)
        .map(RawTaggedField::data)
        .filter(data -> data.readableBytes() == Short.BYTES)
        .map(data -> new ProducerIdAndEpoch(producerId, data.getShort(data.readerIndex())))
        .findAny();
  }

  private static SortedSet<TopicPartition> partitions(TransactionLogValue value) {
    SortedSet<TopicPartition> partitions = new TreeSet<>();
    if (value.transactionPartitions() != null) {
      for (PartitionsSchema topic : value.transactionPartitions()) {
        topic.partitionIds().forEach(id -> partitions.add(new TopicPartition(topic.topic(), id)));
      }
    }
    return Collections.unmodifiableSortedSet(partitions);
  }
}
