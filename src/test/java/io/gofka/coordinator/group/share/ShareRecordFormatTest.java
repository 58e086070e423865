package io.gofka.coordinator.group.share;

import static io.gofka.coordinator.group.share.ShareRecordFormat.FORMAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecords;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordBytes;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.coordinator.group.share.StatePartitions.Topic;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.Deserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Against Kafka's own reader and writer of {@code __consumer_offsets}. */
class ShareRecordFormatTest {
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
                        Topic.named("t")
                            .withAllOf(3, -1)
                            .withInitialized(1)
                            .withInitializing(2, 99))
                    .with(new UUID(1, 3), Topic.named("u").withDeleting().withAllOf(1, -1))));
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
    CoordinatorRecord kafkas = RecordBytes.of(FORMAT, record).readByKafka();
    String said = kafkas.value() == null ? "null" : kafkas.value().message().toString();
    assertTrue(Pattern.compile(expected).matcher(said).find(), said);
    assertEquals(record, RecordBytes.ofKafka(kafkas).read(FORMAT));
  }

  @Test
  void recordsKeepTheirBytes() {
    assertEquals(
        """
        000b000167 000000000003fffffffffffffffb00
        000c000167 0000000000030100080000000000000063
        000a00016700016d 000002720263032f6802027400
        000d00016700016d 0000020000000000000001000000000000000202000000070000
        000e00016700016d 0000000000050000000400020000000000000001000000000000000202000000070000
        000f000167 00000300000000000000010000000000000002027403000000000000000201904e10ffffffffffffffff000000000000006300000000000000010000000000000003027502000000000002000000000000000100000000000000020274020000000100020000000000000001000000000000000302750000
        000f000167 null
        2710 00000000000c00
        000e00016700016d null
        000d00016700016d null
        000a00016700016d null
        000c000167 null
        000b000167 null
        """,
        Stream.of(
                records().map(arguments -> (EpochRecord) arguments.get()[0]),
                Stream.of(new StateEpochRecord(12)),
                MAKE.memberTombstones("m").stream(),
                MAKE.groupTombstones().stream())
            .flatMap(records -> records)
            .map(record -> RecordBytes.of(FORMAT, record).hex() + "\n")
            .collect(Collectors.joining()));
  }

  @Test
  void stateEpochHasATypeThatKafkaSkips() {
    var record = new StateEpochRecord(12);
    assertThrows(
        Deserializer.UnknownRecordTypeException.class,
        () -> RecordBytes.of(FORMAT, record).readByKafka());
    assertEquals(record, RecordBytes.of(FORMAT, record).read(FORMAT));
  }
}
