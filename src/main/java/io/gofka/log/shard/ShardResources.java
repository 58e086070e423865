package io.gofka.log.shard;

import io.gofka.log.disk.WriteBack;
import io.gofka.log.journal.Journal;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.Uploader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * What a {@link LogShard} gets from its node, besides its loop and its log directories.
 *
 * @param heapBytes the maximum size of the node's heap
 * @param hasDisk whether writes may have to wait for a disk; false if all files are in memory
 * @param manyLogs see {@link ShardClosing#MANY_LOGS}; also for {@link ShardNewFolders}
 * @param writeBack what the kernel has yet to write, for each log directory; only for workers
 * @param pauseMs blocks the calling thread; only for workers
 * @param throttles shared by all shards
 * @param uploads empty on a broker without a bucket
 * @param bootId see {@link io.gofka.platform.disk.Disks#bootId}
 * @param journals shared by all shards, by the name of their log directory
 */
public record ShardResources(
    long heapBytes,
    boolean hasDisk,
    int manyLogs,
    Supplier<List<WriteBack>> writeBack,
    LongConsumer pauseMs,
    Supplier<UUID> uniqueIds,
    TransferThrottles throttles,
    Optional<Uploader> uploads,
    Supplier<Optional<String>> bootId,
    Map<String, Journal> journals) {}
