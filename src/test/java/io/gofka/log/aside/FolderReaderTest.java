package io.gofka.log.aside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.KafkaRecord;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.FileDisk;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.protocol.message.ListSetAsideResponse.ListedFolder;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.gofka.support.InCi;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.FolderRecords;
import io.gofka.tools.aside.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Batches that Kafka's library has written, through the broker's reader and the command's reader.
 */
class FolderReaderTest {
  private static final String NAME = SetAsideFolder.Kind.KEPT.nameFor("t-0", new UUID(1, 1));
  private static final String DAMAGE = "damage";

  @TempDir Path directory;
  private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
  private long offset;
  private long startOffset;
  private int largestPage;
  private long unreadableByte = -1;

  private void add(MemoryRecords batch) {
    segment.write(batch.buffer().array(), 0, batch.sizeInBytes());
    offset = batch.batches().iterator().next().nextOffset();
  }

  private static SimpleRecord record(String value) {
    return new SimpleRecord(1, value.getBytes(UTF_8));
  }

  private void plain(String... values) {
    add(
        MemoryRecords.withRecords(
            offset,
            Compression.NONE,
            Stream.of(values).map(FolderReaderTest::record).toArray(SimpleRecord[]::new)));
  }

  private void transactional(long producerId, String value) {
    add(
        MemoryRecords.withTransactionalRecords(
            offset, Compression.NONE, producerId, (short) 0, 0, 0, record(value)));
  }

  private void end(long producerId, ControlRecordType type) {
    add(
        MemoryRecords.withEndTransactionMarker(
            offset, 1, 0, producerId, (short) 0, new EndTransactionMarker(type, 0)));
  }

  private void write(String file, byte[] bytes) throws IOException {
    Files.write(Files.createDirectories(directory.resolve(NAME)).resolve(file), bytes);
  }

  private void store(long baseOffset, int... flipped) throws IOException {
    byte[] bytes = segment.toByteArray();
    for (int at : flipped) {
      bytes[at] ^= 0x40;
    }
    write(LogFiles.name(baseOffset, LogFiles.SEGMENT), bytes);
  }

  private Disk disk() {
    return new ForwardingDisk(new FileDisk(directory)) {
      @Override
      public DiskFile open(String file) throws IOException {
        return withBadSector(super.open(file));
      }
    };
  }

  private DiskFile withBadSector(DiskFile file) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("read")) {
            long distance = unreadableByte - (long) arguments[1];
            if (distance >= 0 && distance < ((ByteBuffer) arguments[0]).remaining()) {
              throw new IOException("Input/output error");
            }
          }
          return method.invoke(file, arguments);
        };
    return (DiskFile)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {DiskFile.class}, handler);
  }

  private ReadSetAsideResponse answer(SetAsideFolder folder, ReadSetAsideRequest request) {
    try {
      var from = new FolderPage.Cursor(request.file(), request.position(), request.offset());
      FolderPage page = FolderReader.read(disk(), folder, from);
      largestPage = Math.max(largestPage, page.batches().readableBytes());
      var answer =
          new ReadSetAsideResponse().batches(page.batches()).damage(page.damage().orElse(null));
      return page.next()
          .map(it -> answer.nextFile(it.file()).nextPosition(it.position()).nextOffset(it.offset()))
          .orElse(answer);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private List<String> read() throws IOException {
    return read(0, Long.MAX_VALUE);
  }

  private List<String> read(long from, long to) throws IOException {
    List<String> seen = new ArrayList<>();
    var visitor =
        new FolderRecords.Visitor() {
          @Override
          public void onRecord(KafkaRecord<byte[], byte[]> record, Outcome outcome) {
            seen.add(
                new String(record.value(), UTF_8)
                    + (outcome == Outcome.COMMITTED ? "" : " " + outcome));
          }

          @Override
          public void onDamage(String sentence) {
            seen.add(DAMAGE);
          }
        };
    SetAsideFolder folder = SetAsideFolder.read(new FileDisk(directory), NAME).orElseThrow();
    var listed = new BrokerFolder(1, new ListedFolder().topic("t").startOffset(startOffset));
    new FolderRecords(listed, request -> answer(folder, request), visitor).read(from, to);
    return seen;
  }

  @Test
  void deletedRecordsAndUnwantedOffsetsAreLeftOutWithinABatch() throws IOException {
    plain("a", "b", "c", "d");
    store(0);
    startOffset = 1;
    assertEquals(List.of("b", "c", "d"), read());
    assertEquals(List.of("c"), read(2, 3));
  }

  @Test
  void anyDamagedByteCostsAtMostItsBatchAndALossIsNamed() throws IOException {
    plain("a");
    int start = segment.size();
    plain("b");
    int end = segment.size();
    plain("c");
    for (int at = start; at < end; at++) {
      store(0, at);
      List<String> expected =
          switch ((at - start) / Integer.BYTES) {
            case 0, 1 -> List.of("a", "b", DAMAGE, "c"); // The base offset
            case 3 -> List.of("a", "b", "c"); // The leader epoch
            default -> List.of("a", DAMAGE, "c");
          };
      assertEquals(expected, read(), "byte " + (at - start));
    }
  }

  @Test
  void readErrorCostsOnlyTheBatchesNearIt() throws IOException {
    plain("a");
    plain("b".repeat(100_000));
    plain("c");
    store(0);
    unreadableByte = 50_000;
    assertEquals(List.of("a", DAMAGE, "c"), read().stream().distinct().toList());
  }

  @Test
  void tornEndIsNamed() throws IOException {
    plain("a");
    int start = segment.size();
    plain("b");
    for (int size = start + 1; size < segment.size(); size++) {
      write(LogFiles.name(0, LogFiles.SEGMENT), Arrays.copyOf(segment.toByteArray(), size));
      assertEquals(List.of("a", DAMAGE), read());
    }
  }

  @Test
  void batchesAfterMegabytesOfGarbageAreFound() throws IOException {
    byte[] garbage = new byte[5 << 20];
    new Random(1).nextBytes(garbage);
    String large = "0123456789".repeat(200_000);
    plain("a");
    segment.writeBytes(garbage);
    plain(large);
    store(0);
    assertEquals(List.of("a", DAMAGE, DAMAGE, large), read());
  }

  @Test
  void valueOfADamagedBatchIsNotTakenForABatch() throws IOException {
    ByteBuffer inner = MemoryRecords.withRecords(0L, Compression.NONE, record("inner")).buffer();
    add(MemoryRecords.withRecords(0L, Compression.NONE, new SimpleRecord(inner)));
    plain("b");
    store(0, 30);
    assertEquals(List.of(DAMAGE, "b"), read());
  }

  @Test
  void damagedAbortMarkerDoesNotLetTheNextCommitCount() throws IOException {
    transactional(7, "a");
    end(7, ControlRecordType.ABORT);
    int inMarker = segment.size() - 1;
    transactional(7, "b");
    end(7, ControlRecordType.COMMIT);
    store(0, inMarker);
    assertEquals(List.of("a OPEN", DAMAGE, "b"), read());
  }

  @Test
  void missingSegmentIsNamedUnlessTheLogIsCompacted() throws IOException {
    write(LogFiles.PARTITION_METADATA, new byte[0]);
    transactional(7, "a");
    store(0);
    segment.reset();
    offset = 9;
    end(7, ControlRecordType.COMMIT);
    store(9);
    assertEquals(List.of("a OPEN", DAMAGE), read());
    write(LogFiles.CLEANER_OFFSET, new byte[0]);
    assertEquals(List.of("a"), read());
    write(LogFiles.name(10, LogFiles.SEGMENT + LogFiles.DAMAGED), new byte[1]);
    assertEquals(List.of("a", DAMAGE), read());
    write(LogFiles.name(10, LogFiles.SEGMENT + ".1" + LogFiles.DAMAGED), new byte[1]);
    assertEquals(List.of("a", DAMAGE, DAMAGE), read());
  }

  @Test
  @InCi
  void transactionsOfMoreBatchesThanAreRememberedGetTheirOutcomes() throws IOException {
    List<String> expected = new ArrayList<>(List.of("never OPEN", "late ABORTED"));
    transactional(100, "never");
    transactional(101, "late");
    for (int i = 0; i < 65_000; i++) {
      transactional(1, "a" + i);
      transactional(2, "b" + i);
      end(1, i % 3 == 0 ? ControlRecordType.ABORT : ControlRecordType.COMMIT);
      end(2, ControlRecordType.COMMIT);
      expected.addAll(List.of("a" + i + (i % 3 == 0 ? " ABORTED" : ""), "b" + i));
    }
    end(101, ControlRecordType.ABORT);
    store(0);
    assertIterableEquals(expected, read());
    assertTrue(largestPage < FolderReader.PAGE_BYTES + 100);
  }
}
