package io.gofka.log.tier.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * GETs and downloaded bytes while one consumer reads many partitions from the bucket. Chunks, cache
 * and fetch sizes are a sixteenth of their defaults.
 */
class ReadAheadBudgetTest {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int CACHE_BYTES = 256 * CHUNK_BYTES;
  private static final int FETCH_BYTES = 50 * CHUNK_BYTES;
  private static final int GET_MS = 50;

  private final ManualShardHost host = new ManualShardHost();
  private int gets;
  private long downloadedBytes;
  private long servedBytes;
  private final MemoryBucket bucket =
      new MemoryBucket() {
        @Override
        public synchronized long get(String key, long position, ByteBuffer target) {
          if (key.endsWith(".log")) {
            gets++;
            downloadedBytes += target.remaining();
          }
          return super.get(key, position, target);
        }
      };

  @AfterEach
  void close() {
    host.closeRemote();
  }

  /** Each chunk has one record. */
  private TierPointer upload(int chunks) throws IOException {
    var pieces = new Pieces(bucket, "f/0", 1);
    for (int offset = 0; offset < chunks; offset++) {
      ByteBuf batch = Batches.plain(1, "v".repeat(CHUNK_BYTES / 2 - 500)); // Also its key.
      new RecordBatch(batch, 0).assign(offset, 7);
      pieces.add(batch);
      batch.release();
    }
    return pieces.put(TierPointer.EMPTY, 7, List.of());
  }

  private void consume(int partitions, int chunks, int fetchEveryMs) throws IOException {
    host.readFrom(bucket, CACHE_BYTES);
    host.downloadsHang = true;
    TierPointer pointer = upload(chunks);
    List<Part> parts =
        IntStream.range(0, partitions)
            .mapToObj(i -> new TopicIdPartition(new UUID(1, i), "topic", 0))
            .map(partition -> new Part(partition, pointer, 0, CHUNK_BYTES))
            .toList();
    int stepMs = Math.min(GET_MS, fetchEveryMs);
    for (int ms = 0; !parts.isEmpty(); ms += stepMs) {
      assertTrue(ms < 10_000 * fetchEveryMs, "the consumer doesn't advance");
      for (int left = ms % GET_MS == 0 ? host.downloads.size() : 0; left > 0; left--) {
        host.downloads.remove().run();
      }
      if (ms % fetchEveryMs == 0) {
        parts = fetch(parts);
      }
      assertTrue(host.remote().usedBytes() <= CACHE_BYTES);
      host.advance(stepMs);
      host.runAll();
    }
  }

  /**
   * Returns the next request. As in Kafka's consumer, the partitions with records go to its end.
   */
  private List<Part> fetch(List<Part> parts) {
    List<Result> results = host.remote().read(new ReadRemote(parts, FETCH_BYTES));
    List<Part> next = new ArrayList<>();
    List<Part> served = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      ByteBuf records = results.get(i).records();
      if (!records.isReadable()) {
        next.add(part);
        continue;
      }
      assertEquals(part.offset(), new RecordBatch(records, records.readerIndex()).baseOffset());
      servedBytes += records.readableBytes();
      records.release();
      if (part.offset() + 1 < part.pointer().endOffset()) {
        served.add(new Part(part.partition(), part.pointer(), part.offset() + 1, CHUNK_BYTES));
      }
    }
    next.addAll(served);
    return next;
  }

  @ParameterizedTest
  @CsvSource({"100, 4, 250", "30, 32, 300"})
  void fastConsumerGetsSeveralChunksWithEachGet(int partitions, int chunks, int budget)
      throws IOException {
    consume(partitions, chunks, 10);

    assertTrue(gets <= budget, gets + " GETs");
    assertEquals(servedBytes, downloadedBytes);
  }

  @Test
  void slowConsumerCausesFewRepeatedDownloads() throws IOException {
    consume(30, 32, 2_000);

    assertTrue(
        downloadedBytes <= 1.15 * servedBytes, downloadedBytes + " bytes for " + servedBytes);
  }
}
