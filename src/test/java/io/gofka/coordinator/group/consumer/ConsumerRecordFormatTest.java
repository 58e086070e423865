package io.gofka.coordinator.group.consumer;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.consumer.ConsumerRecordFormat.FORMAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecords;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordBytes;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Effect;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Against Kafka's own reader and writer of {@code __consumer_offsets}. */
class ConsumerRecordFormatTest {
  private static final EpochRecords<ConsumerProfile, PartitionId> MAKE =
      new EpochRecords<>(GroupType.CONSUMER, GROUP);
  private static final PartitionId FIRST = new PartitionId(new UUID(1, 2), 0);
  private static final PartitionId SECOND = new PartitionId(new UUID(1, 2), 7);

  static Stream<Arguments> records() {
    var classic =
        new ConsumerProfile.Classic(
            6_000,
            List.of(
                new JoinGroup.Protocol(
                    "range", Bytes.copyOf(Unpooled.wrappedBuffer(new byte[] {1, 2})))));
    var profile =
        new ConsumerProfile(
            new Profile.Client(Optional.of("i"), Optional.of("r"), "c", "/h"),
            9,
            new TreeSet<>(Set.of("t")),
            Optional.of("x.*"),
            Optional.of("range"),
            Optional.of(classic));
    return Stream.of(
        Arguments.of(
            MAKE.groupEpoch(3, -5), "ConsumerGroupMetadataValue(epoch=3, metadataHash=-5)"),
        Arguments.of(MAKE.targetEpoch(3, 99), "assignmentEpoch=3, assignmentTimestamp=99"),
        Arguments.of(
            MAKE.profile("m", profile),
            "instanceId='i', rackId='r', clientId='c', clientHost='/h', subscribedTopicNames=[t], subscribedTopicRegex='x.*', rebalanceTimeoutMs=9, serverAssignor='range'"),
        Arguments.of(MAKE.target("m", Set.of(FIRST, SECOND)), "partitions=[0, 7]"),
        Arguments.of(
            MAKE.current(
                "m",
                new Current<>(5, 4, Current.State.UNREVOKED, Map.of(FIRST, 2), Map.of(SECOND, 3))),
            "memberEpoch=5, previousMemberEpoch=4, state=1"),
        Arguments.of(
            new RegexRecord(
                GROUP,
                "x.*",
                Optional.of(new RegexRecord.Matches(new TreeSet<>(Set.of("x1")), 8, 9))),
            "topics=[x1], version=8, timestamp=9"),
        Arguments.of(MAKE.memberTombstones("m").get(0), "null"));
  }

  @ParameterizedTest
  @MethodSource("records")
  void kafkaReadsWhatIsWrittenAndItsCopyIsReadAgain(EpochRecord record, String expected) {
    CoordinatorRecord kafkas = RecordBytes.of(FORMAT, record).readByKafka();
    String said = kafkas.value() == null ? "null" : kafkas.value().message().toString();
    assertTrue(said.contains(expected), said);
    assertEquals(record, RecordBytes.ofKafka(kafkas).read(FORMAT));
  }

  @Test
  void recordsKeepTheirBytes() {
    assertEquals(
        """
        0003000567726f7570 000000000003010008fffffffffffffffb
        0006000567726f7570 0000000000030100080000000000000063
        0005000567726f757000016d 0000026902720263032f6802027404782e2a000000090672616e67650100110100001770020672616e67650301020000
        0007000567726f757000016d 000002000000000000000100000000000000020300000000000000070000
        0008000567726f757000016d 000000000005000000040102000000000000000100000000000000020200000000010005020000000202000000000000000100000000000000020200000007010005020000000300
        0010000567726f75700003782e2a 0000020378310000000000000008000000000000000900
        0008000567726f757000016d null
        0008000567726f757000016d null
        0007000567726f757000016d null
        0005000567726f757000016d null
        0006000567726f7570 null
        0003000567726f7570 null
        """,
        Stream.of(
                records().map(arguments -> (EpochRecord) arguments.get()[0]),
                MAKE.memberTombstones("m").stream(),
                MAKE.groupTombstones().stream())
            .flatMap(records -> records)
            .map(record -> RecordBytes.of(FORMAT, record).hex() + "\n")
            .collect(Collectors.joining()));
  }

  @Test
  void noWriteOfALargeGroupExceedsOneBatch() {
    var world = new CoordinatorDriver(Map.of("group.consumer.assignment.interval.ms", "0"));
    world.topic("t", RecordSizes.MAX_UNITS + 1_000);
    var first = new DrivenConsumer(world, "a", "t");
    first.instanceId = Optional.of("i");
    first.topics =
        Stream.concat(Stream.of("t"), IntStream.range(0, 1_180).mapToObj(i -> "x".repeat(245) + i))
            .toList();
    assertTrue(first.follow().owned.size() <= RecordSizes.MAX_UNITS);
    assertTrue(world.reports().stream().anyMatch(line -> line.contains("start more members")));
    first.leave(Current.AWAY);
    var second = new DrivenConsumer(world, "b");
    second.instanceId = first.instanceId;
    second.topics = first.topics;
    second.follow();

    for (var write : world.writes()) {
      int size =
          ((Effect.Append<GroupRecord>) write)
              .records().stream()
                  .map(EpochRecord.class::cast)
                  .filter(record -> record.value().isPresent())
                  .mapToInt(record -> FORMAT.value(record).size((short) 0))
                  .sum();
      assertTrue(size < 1_000_000, size + " bytes");
    }
  }
}
