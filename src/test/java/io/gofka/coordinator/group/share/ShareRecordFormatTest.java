package io.gofka.coordinator.group.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecords;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.coordinator.group.share.StatePartitions.Topic;
import io.gofka.protocol.CoordinatorRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.Deserializer;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Against Kafka's own reader and writer of {@code __consumer_offsets}. */
class ShareRecordFormatTest {
  private static final ShareRecordFormat FORMAT = new ShareRecordFormat();
  private static final GroupCoordinatorRecordSerde KAFKA = new GroupCoordinatorRecordSerde();
  private static final EpochRecords<ShareProfile, PartitionId> MAKE =
      new EpochRecords<>(GroupType.SHARE, "g");
  private static final PartitionId PARTITION = new PartitionId(new UUID(1, 2), 7);

  static Stream<Arguments> records() {
    var profile =
        new ShareProfile(
            new Profile.Client(Optional.empty(), Optional.of("r"), "c", "/h"),
            new TreeSet<>(Set.of("t")));
    var state =
        new StatePartitionsRecord(
            "g",
            Optional.of(
                StatePartitions.NONE
                    .with(
                        new UUID(1, 2),
                        Topic.named("t").withAllOf(3).withInitialized(1).withInitializing(2, 99))
                    .with(new UUID(1, 3), Topic.named("u").withDeleting().withAllOf(1))));
    return Stream.of(
        Arguments.of(MAKE.groupEpoch(3, -5), "ShareGroupMetadataValue.epoch=3, metadataHash=-5"),
        Arguments.of(
            MAKE.targetEpoch(3, 99), "ShareGroup.*assignmentEpoch=3, assignmentTimestamp=99"),
        Arguments.of(
            MAKE.profile("m", profile),
            "rackId='r', clientId='c', clientHost='/h', subscribedTopicNames=.t."),
        Arguments.of(MAKE.target("m", Set.of(PARTITION)), "ShareGroupTarget.*partitions=.7."),
        Arguments.of(
            MAKE.current(
                "m", new Current<>(5, 4, Current.State.STABLE, Map.of(PARTITION, 5), Map.of())),
            "memberEpoch=5, previousMemberEpoch=4, state=0.*partitions=.7."),
        Arguments.of(
            state,
            "initializingTopics.*'t', partitions=.0, 2.*'u'.*initializedTopics.*'t', partitions=.1.*deletingTopics.*'u'"),
        Arguments.of(new StatePartitionsRecord("g", Optional.empty()), "null"));
  }

  @ParameterizedTest
  @MethodSource("records")
  void kafkaReadsWhatIsWrittenAndItsCopyIsReadAgain(EpochRecord record, String expected) {
    CoordinatorRecord kafkas = KAFKA.deserialize(key(record), value(record));
    String said = kafkas.value() == null ? "null" : kafkas.value().message().toString();
    assertTrue(Pattern.compile(expected).matcher(said).find(), said);
    assertEquals(record, read(KAFKA.serializeKey(kafkas), KAFKA.serializeValue(kafkas)));
  }

  @Test
  void stateEpochHasATypeThatKafkaSkips() {
    var record = new StateEpochRecord(12);
    assertThrows(
        Deserializer.UnknownRecordTypeException.class,
        () -> KAFKA.deserialize(key(record), value(record)));
    assertEquals(record, read(key(record).array(), value(record).array()));
  }

  private static EpochRecord read(byte[] keyBytes, byte[] valueBytes) {
    ByteBuf key = Unpooled.wrappedBuffer(keyBytes);
    return FORMAT
        .read(
            CoordinatorRecords.readKeyType(key),
            key,
            Optional.ofNullable(valueBytes).map(Unpooled::wrappedBuffer))
        .orElseThrow();
  }

  private static ByteBuffer key(EpochRecord record) {
    return bytes(CoordinatorRecords.writeKey(UnpooledByteBufAllocator.DEFAULT, FORMAT.key(record)));
  }

  private static ByteBuffer value(EpochRecord record) {
    return record.value().isEmpty()
        ? null
        : bytes(
            CoordinatorRecords.writeValue(
                UnpooledByteBufAllocator.DEFAULT, FORMAT.value(record), (short) 0));
  }

  private static ByteBuffer bytes(ByteBuf buffer) {
    ByteBuffer copy = ByteBuffer.wrap(ByteBufUtil.getBytes(buffer));
    buffer.release();
    return copy;
  }
}
