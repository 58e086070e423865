package io.gofka.coordinator.share.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.deadletter.DeadLetterBatch.Built;
import io.gofka.coordinator.share.deadletter.WriteDeadLetters.Offsets;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Kafka's own classes write the records and read the dead letters. */
class DeadLetterBatchTest {
  private static final TopicIdPartition SOURCE = new TopicIdPartition(new UUID(1, 1), "jobs", 3);
  private static final int ANY_SIZE = 1 << 20;

  @Test
  void deadLetterHasItsRecordAndSaysWhereItIsFrom() {
    Header[] headers = {new RecordHeader("trace", bytes("t1")), new RecordHeader("none", null)};
    ByteBuf read = batch(10, record("a"), new SimpleRecord(5, bytes("k"), bytes("b"), headers));
    Built built = builder(ANY_SIZE, new Offsets(11, 12, 5, false)).from(read);

    var letter = lettersOf(built).get(0);
    assertEquals(
        List.of("k", "b", 77L),
        List.of(text(letter.key()), text(letter.value()), letter.timestamp()));
    assertEquals(
        List.of(
            "trace=t1",
            "none=-",
            "__dlq.errors.topic=jobs",
            "__dlq.errors.partition=3",
            "__dlq.errors.offset=11",
            "__dlq.errors.group=workers",
            "__dlq.errors.delivery.count=5",
            "__dlq.errors.message=" + DeadLetterBatch.LIMIT_REACHED),
        Stream.of(letter.headers())
            .map(header -> header.key() + "=" + text(Utils.wrapNullable(header.value())))
            .toList());
    assertEquals(12, built.endOffset());
  }

  @Test
  void offsetsBeyondTheReadAreLeftForLaterAndCompactedOnesHaveNoCopy() {
    ByteBuf read =
        Unpooled.wrappedBuffer(batch(0, record("a"), record("b")), batch(4, record("e")));
    Built built =
        builder(ANY_SIZE, new Offsets(0, 1, 1, true), new Offsets(3, 9, 1, true)).from(read);
    assertEquals(List.of("a", "-", "e"), valuesOf(built));
    assertEquals(List.of(5L, 1), List.of(built.endOffset(), built.notCopied()));
  }

  @Test
  void batchStaysWithinTheTopicsLimitAndARecordBeyondItHasNoCopy() {
    ByteBuf read = batch(0, record("a"), record("b".repeat(900)), record("c"));
    Built first = builder(1_000, new Offsets(0, 3, 1, true)).from(read);
    assertEquals(List.of("a"), valuesOf(first));
    Built second = builder(1_000, new Offsets(first.endOffset(), 3, 1, true)).from(read);
    assertEquals(List.of("-", "c"), valuesOf(second));
  }

  /** A header can have two bytes in a record, and takes forty in memory. */
  @Test
  void headersOfARecordBeyondTheLimitAreNotCopiedInMemory() {
    byte[][] headers = new byte[200_000][];
    Arrays.fill(headers, new byte[0]);
    var source = new RecordBatchBuilder(new UnpooledByteBufAllocator(false, true));
    source.add(5, null, bytes("a"), headers);
    ByteBuf read = source.build();
    DeadLetterBatch letters = builder(1_000, new Offsets(0, 1, 1, true));
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    Built built = letters.from(read);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertEquals(List.of("-"), valuesOf(built));
    assertTrue(allocated < 10L * read.readableBytes(), allocated + " bytes");
  }

  @Test
  void unreadableRecordsHaveNoCopy() {
    ByteBuf read = batch(0, record("a"), record("b"));
    read.setZero(RecordBatch.HEADER_BYTES, 4);
    assertEquals(
        List.of("-", "-"), valuesOf(builder(ANY_SIZE, new Offsets(0, 2, 1, true)).from(read)));
  }

  @Test
  void deletedRecordsHaveNoCopy() {
    Built built = builder(ANY_SIZE, new Offsets(0, 9, 1, true)).withoutRecords(2);
    assertEquals(List.of("-", "-"), valuesOf(built));
    assertEquals(2, built.endOffset());
  }

  private static DeadLetterBatch builder(int maxBytes, Offsets... offsets) {
    var request =
        new WriteDeadLetters("workers", SOURCE, 0, Optional.of("dlq.jobs"), true, List.of(offsets));
    return new DeadLetterBatch(request, maxBytes, 77);
  }

  private static SimpleRecord record(String value) {
    return new SimpleRecord(5, bytes(value));
  }

  private static ByteBuf batch(long offset, SimpleRecord... records) {
    return Unpooled.wrappedBuffer(
        MemoryRecords.withRecords(offset, Compression.gzip().build(), records).buffer());
  }

  private static List<SimpleRecord> lettersOf(Built built) {
    List<SimpleRecord> letters = new ArrayList<>();
    MemoryRecords.readableRecords(built.bytes().nioBuffer())
        .records()
        .forEach(letter -> letters.add(new SimpleRecord(letter)));
    return letters;
  }

  private static List<String> valuesOf(Built built) {
    return lettersOf(built).stream().map(letter -> text(letter.value())).toList();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String text(ByteBuffer bytes) {
    return bytes == null ? "-" : Utils.utf8(bytes);
  }
}
