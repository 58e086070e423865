package io.gofka.log.shard.work;

import io.gofka.platform.bus.Pool;
import io.netty.util.NettyRuntime;

/**
 * The worker threads of a shard. The static pools are shared by all shards of a node.
 *
 * @param ordered for disk tasks that must run in order; most of them wait for syncs
 * @param reads for reads from disk and searches. They share the queue of the ordered tasks: if a
 *     truncation overtook a read, the read would report the segment as damaged.
 * @param writes for syncs, and for writes that must not block the event loop
 */
public record ShardPools(Pool ordered, Pool reads, Pool writes) {
  /** Checks large or compressed batches, without delaying reads. */
  static final Pool INFLATING = Pool.parallel("log-inflating", NettyRuntime.availableProcessors());

  /** Deletes files. A large file takes long, so no other work waits for this thread. */
  public static final Pool REMOVAL = Pool.background("log-removal", 1);

  /** Writes damaged segments anew. */
  public static final Pool REPAIR = Pool.parallel("log-repair", 2);

  /**
   * Syncs of several partitions at the same time share the commits of the file system's journal: on
   * ext4 with 16 files, one thread reached 2,500 syncs a second, 4 threads 10,000, and 8 threads no
   * more than that.
   */
  private static final int WRITE_THREADS = 6;

  public static ShardPools of(int shard) {
    String name = "log-shard-" + shard;
    return new ShardPools(
        Pool.ordered(name),
        Pool.ordered(name + "-unordered"),
        Pool.parallel(name + "-writes", WRITE_THREADS));
  }

  /** Syncs the segments of a log directory, which must delay neither writes nor other disks. */
  public static Pool syncs(int shard, String directory) {
    return Pool.parallel("log-shard-" + shard + "-syncs-" + directory, WRITE_THREADS);
  }

  /** Syncs logs for the checkpoints of a log directory's journal; shared by all shards. */
  public static Pool checkpoint(String directory, int threads) {
    return Pool.parallel("log-checkpoint-" + threads + "-syncs-" + directory, threads);
  }

  /** Waits for a log directory's journal, which the syncs of segments must not delay. */
  public static Pool journal(int shard, String directory) {
    return Pool.parallel("log-shard-" + shard + "-journal-" + directory, 1);
  }

  /** Compacts logs. */
  public static Pool cleaner(int threads) {
    return Pool.resizable("log-cleaner", threads);
  }
}
