package io.gofka.streams.state;

import java.util.List;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** How RocksDB is set up. These objects are native, and are closed after the database. */
final class RocksOptions implements AutoCloseable {
  /**
   * With glibc, the process needs about 1.7 times the limit of the cache: what one thread has freed
   * stays in its arena, and batches and compactions aren't charged.
   */
  private static final double USABLE_SHARE = 0.6;

  /** The newest that RocksDB 10.1 reads, so that a program can go back to that version. */
  private static final int TABLE_FORMAT = 6;

  private static final int WRITE_BUFFERS = 3;
  private static final long MAX_WRITE_BUFFER_BYTES = 64L << 20;
  private static final int BLOOM_BITS_PER_KEY = 10;
  private static final int MAX_OPEN_FILES = 4096;
  private static final int MAX_FILES_IN_LEVEL_0 = 36;

  final Options database;

  /**
   * The changelog is the log. A write that has to wait is refused, so that its wait has a bound.
   */
  final WriteOptions write = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);

  private final List<AbstractNativeReference> all;

  RocksOptions(long memoryBytes, boolean isNew) {
    long limitBytes = (long) (memoryBytes * USABLE_SHARE);
    // Up to half of it is kept for indexes and filters; what they don't need is for data.
    Cache cache = new LRUCache(limitBytes, -1, false, 0.5);
    // It must not stall writes: after a failed flush it would do so for ever.
    var writeBuffers = new WriteBufferManager(limitBytes / 2, cache, false);
    var filter = new BloomFilter(BLOOM_BITS_PER_KEY);
    long writeBufferBytes = Math.min(limitBytes / 2 / WRITE_BUFFERS, MAX_WRITE_BUFFER_BYTES);
    database =
        new Options()
            .setCreateIfMissing(isNew)
            .setWriteBufferManager(writeBuffers)
            .setWriteBufferSize(writeBufferBytes)
            .setMaxWriteBufferNumber(WRITE_BUFFERS)
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(0.03)
            .setLevel0SlowdownWritesTrigger(MAX_FILES_IN_LEVEL_0)
            .setLevel0StopWritesTrigger(MAX_FILES_IN_LEVEL_0)
            // A write takes milliseconds, which is too long for another thread to spin.
            .setEnableWriteThreadAdaptiveYield(false)
            .setCompressionType(CompressionType.LZ4_COMPRESSION)
            .setMaxOpenFiles(MAX_OPEN_FILES)
            .setAllowFAllocate(false)
            .setAvoidFlushDuringShutdown(true)
            .setMaxManifestFileSize(16L << 20)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setMaxLogFileSize(1L << 20)
            .setKeepLogFileNum(2)
            .setStatsDumpPeriodSec(0)
            .setTableFormatConfig(
                new BlockBasedTableConfig()
                    .setFormatVersion(TABLE_FORMAT)
                    .setBlockCache(cache)
                    .setFilterPolicy(filter)
                    .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                    .setCacheIndexAndFilterBlocks(true)
                    .setCacheIndexAndFilterBlocksWithHighPriority(true)
                    // In pieces: when they outgrow the cache, a miss reads 4 KiB, not megabytes.
                    .setIndexType(IndexType.kTwoLevelIndexSearch)
                    .setPartitionFilters(true)
                    .setPinTopLevelIndexAndFilter(true)
                    .setPinL0FilterAndIndexBlocksInCache(true));
    all = List.of(write, database, filter, writeBuffers, cache);
  }

  @Override
  public void close() {
    all.forEach(AbstractNativeReference::close);
  }
}
