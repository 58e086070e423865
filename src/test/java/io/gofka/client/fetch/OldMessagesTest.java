package io.gofka.client.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.record.internal.CompressionType.GZIP;
import static org.apache.kafka.common.record.internal.CompressionType.LZ4;
import static org.apache.kafka.common.record.internal.CompressionType.NONE;
import static org.apache.kafka.common.record.internal.CompressionType.SNAPPY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ShareFetchResponse;
import io.gofka.protocol.record.OldMessages;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.TestLoop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's library writes the old formats, and says what they hold. */
class OldMessagesTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 3);

  private record Seen(long offset, long timestampMs, ByteBuffer key, ByteBuffer value) {}

  static Stream<Arguments> formats() {
    return Stream.of(0, 1)
        .flatMap(magic -> Stream.of(NONE, GZIP, SNAPPY, LZ4).map(it -> Arguments.of(magic, it)));
  }

  private static MemoryRecords ofKafka(ByteBuf bytes) {
    return MemoryRecords.readableRecords(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
  }

  private static List<Seen> readByKafka(ByteBuf bytes) {
    List<Seen> seen = new ArrayList<>();
    for (var batch : ofKafka(bytes).batches()) {
      batch.ensureValid();
      batch.forEach(it -> seen.add(new Seen(it.offset(), it.timestamp(), it.key(), it.value())));
    }
    return seen;
  }

  /** What a broker needs of each batch for retention and searches. */
  private static List<String> headers(ByteBuf bytes) {
    List<String> headers = new ArrayList<>();
    for (var it : ofKafka(bytes).batches()) {
      headers.add(
          "%s..%s %s %s %s"
              .formatted(
                  it.baseOffset(),
                  it.lastOffset(),
                  it.compressionType(),
                  it.maxTimestamp(),
                  it.timestampType() == TimestampType.LOG_APPEND_TIME));
    }
    return headers;
  }

  private static void read(ByteBuf converted, long from, List<Seen> seen) {
    try (var fetched = new FetchedBatches(PARTITION, from, converted, List.of())) {
      for (StoredRecord it = fetched.take(); it != null; it = fetched.take()) {
        seen.add(new Seen(it.offset(), it.timestampMs(), wrap(it.key()), wrap(it.value())));
      }
    }
  }

  private static List<Seen> read(ByteBuf fetched, long from) {
    List<Seen> seen = new ArrayList<>();
    read(OldMessages.areIn(fetched) ? OldMessages.convertFirst(fetched) : fetched, from, seen);
    return seen;
  }

  private static ByteBuffer wrap(byte[] bytes) {
    return bytes == null ? null : ByteBuffer.wrap(bytes);
  }

  private static void assertReadAsByKafka(OldLog log, int records) {
    List<Seen> expected = readByKafka(log.bytes());
    assertEquals(records, expected.size());
    assertEquals(expected, read(log.bytes(), 0));
    ByteBuf converted = OldMessages.convertAll(log.bytes());
    assertFalse(OldMessages.areIn(converted));
    assertEquals(expected, readByKafka(converted));
    assertEquals(headers(log.bytes()), headers(converted));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void recordsAreThoseThatKafkaReads(int magic, CompressionType codec) {
    OldLog log = new OldLog(magic, codec).add(0).add(1, 2, 3, 4, 5).add(6).add(7, 8);
    assertReadAsByKafka(log, 9);
    assertEquals(readByKafka(log.bytes()).subList(3, 9), read(log.bytes(), 3));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void compactedWrappersKeepTheirGaps(int magic, CompressionType codec) {
    long far = 5_000_000_000L;
    OldLog log = new OldLog(magic, codec).addRelativeTo(10, 12, 13, 19).addRelativeTo(20, 29);
    assertReadAsByKafka(log.addRelativeTo(far, far + 1, far + 300), 6);
  }

  @Test
  void magicOneMayHaveAbsoluteInnerOffsets() {
    assertReadAsByKafka(new OldLog(1, GZIP).addRelativeTo(0, 40, 41, 42), 3);
  }

  @Test
  void logAppendTimeOfAWrapperAppliesToItsRecords() {
    assertReadAsByKafka(new OldLog(1, NONE).stamped().add(0, 1).format(1, LZ4).add(2, 3, 6), 5);
  }

  @ParameterizedTest
  @MethodSource("formats")
  void valuesMaySpanTheBlocksOfACodec(int magic, CompressionType codec) {
    OldLog log = new OldLog(magic, codec).values(at -> ("v" + at).repeat(70_000).getBytes(UTF_8));
    assertEquals(
        readByKafka(log.add(1, 2, 3).bytes()), readByKafka(OldMessages.convertAll(log.bytes())));
  }

  private static OldLog mixed() {
    OldLog log = new OldLog(2, GZIP).add(0, 1).format(0, NONE).add(2, 3, 4);
    return log.format(1, SNAPPY).add(5, 6).format(2, NONE).add(7, 8).format(1, NONE).add(9, 10);
  }

  @Test
  void formatsMayFollowEachOtherInAnyOrder() {
    assertReadAsByKafka(mixed(), 11);
  }

  @Test
  void fetchMayEndAtAnyByte() {
    ByteBuf all = mixed().bytes();
    for (int size = 1; size <= all.readableBytes(); size++) {
      ByteBuf cut = all.copy(0, size);
      assertEquals(readByKafka(cut), read(cut, 0), size + " bytes");
    }
  }

  /** An empty answer would be taken for a gap, and no larger fetch would follow. */
  @Test
  void messageThatIsLargerThanTheFetchLeavesAnIncompleteBatch() {
    ByteBuf converted = OldMessages.convertFirst(new OldLog(1, NONE).add(3).bytes().slice(0, 100));
    assertTrue(converted.isReadable());
    assertTrue(new FetchedBatches(PARTITION, 3, converted, List.of()).isAtEnd());
  }

  @ParameterizedTest
  @MethodSource("formats")
  void flippedBitIsNamedBehindTheRecordsBeforeIt(int magic, CompressionType codec) {
    OldLog log = new OldLog(magic, codec).add(0, 1);
    List<Seen> before = readByKafka(log.bytes());
    int start = log.bytes().readableBytes();
    int end = log.add(2).bytes().readableBytes();
    log.add(3);
    for (int at = start + RecordBatch.LOG_OVERHEAD_BYTES; at < end; at++) {
      ByteBuf bytes = log.bytes();
      bytes.setByte(at, bytes.getByte(at) ^ 1);
      List<Seen> seen = new ArrayList<>();
      String message =
          assertThrows(
                  GofkaException.BadData.class, () -> read(OldMessages.convertAll(bytes), 0, seen))
              .getMessage();
      assertEquals(before, seen);
      assertTrue(
          message.startsWith("t-3 can't be read at offset 2: in the format before Kafka 0.11, "),
          message);
    }
  }

  @Test
  void invalidWrapperWithARightChecksumIsNamed() {
    ByteBuf bytes = new OldLog(0, LZ4).add(5, 6).bytes();
    assertFails("beyond the offset of its wrapper", bytes.copy().setLong(0, 5));
    assertFails("impossible size", bytes.copy().setInt(RecordBatch.LENGTH_AT, -20));
    assertFails("there is no codec 4", sealed(bytes.copy().setByte(17, 4)));
    assertFails("no value of its size", sealed(bytes.copy().setInt(18, Integer.MAX_VALUE)));
  }

  private static ByteBuf sealed(ByteBuf message) {
    CRC32 crc = new CRC32();
    crc.update(message.nioBuffer().position(RecordBatch.MAGIC_AT));
    return message.setInt(RecordBatch.LOG_OVERHEAD_BYTES, (int) crc.getValue());
  }

  private static void assertFails(String reason, ByteBuf bytes) {
    String message = assertThrows(GofkaException.BadData.class, () -> read(bytes, 0)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  /** A mirror compares its last batch with the same message from another fetch. */
  @ParameterizedTest
  @MethodSource("formats")
  void batchIsTheSameInEveryFetch(int magic, CompressionType codec) {
    ByteBuf alone = OldMessages.convertAll(new OldLog(magic, codec).add(2, 3).bytes());
    ByteBuf later = OldMessages.convertAll(new OldLog(magic, codec).add(0, 1).add(2, 3).bytes());
    assertEquals(alone, later.skipBytes(later.readableBytes() - alone.readableBytes()));
  }

  private static ByteBuf tinyRecords() {
    return new OldLog(0, NONE).values(at -> null).add(LongStream.range(0, 9_000).toArray()).bytes();
  }

  @Test
  void convertedAnswerIsHardlyLargerThanTheFetchedAnswer() {
    ByteBuf fetched = tinyRecords();
    ByteBuf converted = OldMessages.convertFirst(fetched);
    assertTrue(converted.readableBytes() < fetched.readableBytes() + 100, converted::toString);
    List<Seen> first = readByKafka(converted);
    assertEquals(readByKafka(fetched).subList(0, Math.max(3_000, first.size())), first);
  }

  @Test
  void queueGetsAllAcquiredRecords() throws Exception {
    var answer = new ShareFetchResponse.PartitionData().records(Payload.of(tinyRecords()));
    var topic = new ShareFetchResponse.ShareFetchableTopicResponse().partitions(List.of(answer));
    var response = new ShareFetchResponse().responses(List.of(topic));
    Vertx vertx = Vertx.vertx();
    try {
      ClientLoop loop = new ClientLoop(vertx, vertx.getOrCreateContext());
      TestLoop.await(loop.call(() -> OldFormats.converted(loop, response)));
    } finally {
      TestLoop.await(vertx.close());
    }
    try (var ranges = new RecordRanges(PARTITION, 0, (ByteBuf) answer.records().part())) {
      assertEquals(9_000, ranges.take(0, 8_999).size());
    }
  }

  @Test
  void wrapperNeedsNoMemoryForItsInflatedSize() {
    byte[] zeros = new byte[40 << 20];
    ByteBuf wrapper = new OldLog(1, GZIP).values(at -> zeros).add(1).bytes();
    ByteBuf two = Unpooled.copiedBuffer(wrapper, wrapper.copy().setLong(0, 2));
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    ByteBuf converted = OldMessages.convertFirst(two);

    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < zeros.length / 8, allocated + " bytes");
    assertEquals(headers(wrapper), headers(converted), "the second wrapper is fetched again");
  }
}
