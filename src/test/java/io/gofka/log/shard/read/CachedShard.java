package io.gofka.log.shard.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.FileDisk;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.ForwardingFile;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A shard whose page cache is in the test's hands, with counts of what happens to segments. */
final class CachedShard {
  static final int MIB = 1 << 20;

  private static final int PAGE_BYTES = 4_096;

  /** Is also in its record's key, so a batch has 100 KB. */
  static final String VALUE = "x".repeat(50_000);

  /** Each batch has one record. */
  static final int BATCH_BYTES = batchBytes();

  /** Counts since the last {@link #resetCounts}. */
  static final class Counts {
    long bytesReadByWorkers;
    long bytesFromDisk;
    int readsOnLoop;
    int residenceChecks;
    int pagesAwaitedByLoop;
    int fetchesThatWaited;
  }

  final ShardFixture fixture;
  final ManualShardHost host;
  Counts counts = new Counts();

  private final Map<String, BitSet> evictedPages = new HashMap<>();
  private final Set<String> unreadableFiles = new HashSet<>();
  private final Map<String, Runnable> events = new HashMap<>();
  private boolean hidesResidence;

  CachedShard(Path directory) throws IOException {
    fixture =
        new ShardFixture(
            new ForwardingDisk(new FileDisk(directory)) {
              @Override
              public DiskFile open(String file) throws IOException {
                DiskFile opened = super.open(file);
                return file.endsWith(LogFiles.SEGMENT) ? new CachedFile(opened, file) : opened;
              }
            });
    host = fixture.host();
    fixture.start();
  }

  private static int batchBytes() {
    ByteBuf batch = Batches.plain(ManualShardHost.NOW, VALUE);
    int bytes = batch.readableBytes();
    batch.release();
    return bytes;
  }

  TopicIdPartition fill(String topic, int batches) {
    TopicIdPartition partition = fixture.create(topic, Map.of());
    fill(partition, batches);
    return partition;
  }

  void fill(TopicIdPartition partition, int batches) {
    for (int i = 0; i < batches; i++) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, VALUE));
    }
  }

  /** Empties the page cache a minute after the last append. */
  void evictLater() {
    host.elapse(60_000);
    evict();
  }

  void evict() {
    evictedPages.values().forEach(pages -> pages.set(0, 1 << 16));
  }

  /** The kernel has read a file again, for another program or as its own read-ahead. */
  void reload(TopicIdPartition partition, int fromPosition) {
    evictedPages
        .get(LogFiles.segment(partition.toString(), 0))
        .clear(fromPosition / PAGE_BYTES, 1 << 16);
  }

  void failReads(TopicIdPartition partition) {
    unreadableFiles.add(LogFiles.segment(partition.toString(), 0));
  }

  /** The event happens when the partition is next read. */
  void beforeRead(TopicIdPartition partition, Runnable event) {
    events.put(LogFiles.segment(partition.toString(), 0), event);
  }

  /** As on Windows. */
  void hideResidence() {
    hidesResidence = true;
  }

  void resetCounts() {
    counts = new Counts();
  }

  /** The list has the results once the read is answered. */
  List<ReadResult> beginFetch(List<PartitionRead> partitions, int maxBytes) {
    List<ReadResult> results = new ArrayList<>();
    var request =
        new ReadRecords(
            fixture.nextReadId(),
            partitions,
            1,
            maxBytes,
            0,
            IsolationLevel.READ_UNCOMMITTED,
            Form.SENDABLE);
    fixture
        .shard()
        .reads()
        .read(
            request,
            answer -> {
              answer.forEach(result -> result.records().release());
              results.addAll(answer);
            });
    return results;
  }

  /** Runs workers only until the answer is there. */
  List<ReadResult> fetch(List<PartitionRead> partitions, int maxBytes) {
    List<ReadResult> results = beginFetch(partitions, maxBytes);
    counts.fetchesThatWaited += results.isEmpty() ? 1 : 0;
    while (results.isEmpty()) {
      host.runBeside();
    }
    return results;
  }

  /** Fetches up to a mebibyte, and returns the next offset. */
  long fetch(TopicIdPartition partition, long offset) {
    ReadResult result = fetch(List.of(read(partition, offset)), MIB).get(0);
    assertEquals(ErrorCode.NONE, result.error());
    return offset + result.records().size() / BATCH_BYTES;
  }

  /** A consumer that is slower than the disk; returns the number of its fetches. */
  int consume(TopicIdPartition partition, long fromOffset, long toOffset) {
    int fetches = 0;
    for (long offset = fromOffset; offset < toOffset; fetches++) {
      offset = fetch(partition, offset);
      host.runAll();
    }
    return fetches;
  }

  static PartitionRead read(TopicIdPartition partition, long offset) {
    return new PartitionRead(partition, offset, MIB, -1, -1);
  }

  private final class CachedFile extends ForwardingFile {
    private final String name;
    private final BitSet evicted;

    CachedFile(DiskFile file, String name) {
      super(file);
      this.name = name;
      evicted = evictedPages.computeIfAbsent(name, first -> new BitSet());
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      if (events.containsKey(name)) {
        events.remove(name).run();
      }
      if (unreadableFiles.contains(name)) {
        throw new IOException("Input/output error");
      }
      if (host.isOnWorker()) {
        counts.bytesReadByWorkers += target.remaining();
      } else {
        counts.readsOnLoop++;
      }
      load(position, target.remaining());
      super.read(target, position);
    }

    @Override
    public Payload region(long position, int length) {
      load(position, length);
      return super.region(position, length);
    }

    @Override
    public boolean isResident(long position, int length) {
      counts.residenceChecks++;
      return !hidesResidence && missingPages(position, length) == 0;
    }

    private void load(long position, int length) {
      int missing = missingPages(position, length);
      counts.bytesFromDisk += (long) missing * PAGE_BYTES;
      counts.pagesAwaitedByLoop += host.isOnWorker() ? 0 : missing;
      evicted.clear(page(position), page(position + length - 1) + 1);
    }

    private int missingPages(long position, int length) {
      return evicted.get(page(position), page(position + length - 1) + 1).cardinality();
    }

    private int page(long position) {
      return (int) (position / PAGE_BYTES);
    }
  }
}
