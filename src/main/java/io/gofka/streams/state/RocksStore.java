package io.gofka.streams.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;

/**
 * All state of an instance in one column family of one RocksDB. That has no log: after a crash it
 * is as it was at its last flush, which is between two writes.
 *
 * <p>Each partition of a state has a number, and its keys begin with that (4 bytes). Under the
 * number 0 is the list of them: partition (4) and topic of the changelog as the key; number (4),
 * offset (8) and timestamp (8) as the value. That entry is part of each write.
 */
final class RocksStore implements Store {
  static final long FIRST_FLUSH_MS = 1_000;
  private static final long FLUSH_INTERVAL_MS = 60_000;

  /** In the words of RocksDB, Unix, Windows and Wine; the status code is that of any I/O error. */
  private static final List<String> MISSING_FILE =
      List.of("does not exist", "No such file", "cannot find the file", "File not found");

  private static final Logger LOG = Loggers.of(RocksStore.class);
  private static final int LIST = 0;
  private static final long STALL_PAUSE_MS = 2;
  private static final long MAX_STALL_MS = 300_000;

  private final Path path;
  private final RocksOptions options;
  private final RocksDB db;
  private final ReadCache cache;
  private final RocksBatches batches = new RocksBatches();
  private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();
  private final AtomicInteger lastNumber = new AtomicInteger(LIST);
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /** Shared by all calls, and exclusive for closing: a call after that would crash the JVM. */
  private final StampedLock use = new StampedLock();

  /** Flushes, and frees the space of dropped states. */
  private final ScheduledThreadPoolExecutor background =
      new ScheduledThreadPoolExecutor(
          1,
          work -> {
            var thread = new Thread(work, "gofka-streams-store");
            thread.setDaemon(true);
            return thread;
          },
          new ThreadPoolExecutor.DiscardPolicy());

  private interface Call<T> {
    T call() throws RocksDBException;
  }

  private RocksStore(Path path, RocksOptions options, RocksDB db, long memoryBytes) {
    this.path = path;
    this.options = options;
    this.db = db;
    long cacheBytes = Math.min(memoryBytes / 8, Runtime.getRuntime().maxMemory() / 32);
    this.cache = new ReadCache(cacheBytes, key -> guarded(() -> db.get(key.array())));
  }

  static Store open(Path path, long memoryBytes, long firstFlushMs) {
    loadLibrary();
    var options = new RocksOptions(memoryBytes, !Files.exists(path));
    RocksStore store;
    try {
      store =
          new RocksStore(
              path, options, RocksDB.open(options.database, path.toString()), memoryBytes);
    } catch (RocksDBException failure) {
      options.close();
      String text = String.valueOf(failure.getMessage());
      boolean lacksAFile = MISSING_FILE.stream().anyMatch(text::contains);
      throw lacksAFile ? FolderFailures.damaged(path, failure) : explained(path, failure);
    }
    try {
      store.readList();
    } catch (RuntimeException failure) {
      store.close();
      throw failure;
    }
    store.flushAfter(firstFlushMs);
    return store;
  }

  /** Sooner at first, so that a process that keeps dying doesn't lose all that it has restored. */
  @SuppressWarnings("FutureReturnValueIgnored") // After a failed flush, the next write fails.
  private void flushAfter(long delayMs) {
    background.schedule(
        () -> {
          guarded(this::flush);
          flushAfter(Math.min(FLUSH_INTERVAL_MS, delayMs + delayMs / 2));
        },
        delayMs,
        MILLISECONDS);
  }

  private static void loadLibrary() {
    try {
      RocksDB.loadLibrary();
    } catch (RuntimeException | LinkageError failure) {
      throw new StoreException(
          "The native library of RocksDB can't be loaded: %s. It is unpacked into java.io.tmpdir, or into the folder that ROCKSDB_SHAREDLIB_DIR names, which must be writable, have free space and allow execution."
              .formatted(failure.getCause() == null ? failure : failure.getCause()),
          failure);
    }
  }

  private void readList() {
    for (StateEntry entry : scan(LIST, KeyRange.ALL, Integer.MAX_VALUE)) {
      ByteBuffer key = ByteBuffer.wrap(entry.key().array());
      ByteBuffer value = ByteBuffer.wrap(entry.value());
      int index = key.getInt();
      var changelog = new TopicPartition(UTF_8.decode(key).toString(), index);
      var partition = new Partition(changelog, value.getInt());
      partition.checkpoint =
          new Checkpoint(
              new UUID(value.getLong(), value.getLong()), value.getLong(), value.getLong());
      partitions.put(changelog, partition);
      lastNumber.accumulateAndGet(partition.number, Math::max);
    }
  }

  @Override
  public StoredState state(TopicPartition changelog) {
    return partition(changelog);
  }

  private Partition partition(TopicPartition changelog) {
    return partitions.computeIfAbsent(
        changelog, any -> new Partition(changelog, lastNumber.incrementAndGet()));
  }

  @Override
  public void write(List<StateWrite> writes) {
    guarded(
        () -> {
          WriteBatch batch = batches.take();
          try {
            for (StateWrite write : writes) {
              partition(write.changelog()).add(write, batch);
            }
            apply(batch);
          } finally {
            batches.giveBack(batch);
          }
          return null;
        });
    writes.forEach(write -> partition(write.changelog()).onWritten(write));
  }

  /** Waits while flushes or compactions are behind, unless one of them has failed. */
  private void apply(WriteBatch batch) throws RocksDBException {
    for (long waitedMs = 0; ; waitedMs += STALL_PAUSE_MS) {
      try {
        db.write(options.write, batch);
        return;
      } catch (RocksDBException refused) {
        if (code(refused) != Status.Code.Incomplete) {
          throw refused;
        }
        // Of the failures in the background, only a lack of space isn't returned by a write.
        if (db.getLongProperty("rocksdb.background-errors") > 0) {
          throw FolderFailures.full(path.getParent(), "no room for a compaction", refused);
        }
        if (waitedMs >= MAX_STALL_MS) {
          throw new StoreException(
              "The state folder %s has taken no write for %s seconds. Check its disk, and start the instance again."
                  .formatted(path.getParent(), MAX_STALL_MS / 1000),
              refused);
        }
        requireOpen();
        LockSupport.parkNanos(MILLISECONDS.toNanos(STALL_PAUSE_MS));
      }
    }
  }

  @Override
  public Map<TopicPartition, Checkpoint> checkpoints() {
    Map<TopicPartition, Checkpoint> all = new TreeMap<>();
    partitions.forEach(
        (changelog, state) -> state.checkpoint().ifPresent(at -> all.put(changelog, at)));
    return all;
  }

  @Override
  public void drop(TopicPartition changelog) {
    Partition partition = partitions.get(changelog);
    if (partition == null || partition.checkpoint == null) {
      return;
    }
    byte[] first = local(partition.number, Bytes.EMPTY);
    byte[] end = local(partition.number + 1, Bytes.EMPTY);
    guarded(
        () -> {
          try (var batch = new WriteBatch()) {
            batch.deleteRange(first, end);
            batch.delete(partition.keyInList);
            apply(batch);
          }
          return null;
        });
    cache.clear();
    partition.checkpoint = null;
    background.execute(() -> freeSpace(first, end));
  }

  /** By itself, RocksDB would only do so when enough else has been written. */
  private void freeSpace(byte[] first, byte[] end) {
    try {
      guarded(
          () -> {
            db.compactRange(first, end);
            return null;
          });
    } catch (StoreException failure) {
      LOG.debug("The space of a deleted state isn't freed yet: {}", failure.getMessage());
    }
  }

  private List<StateEntry> scan(int number, KeyRange range, int limit) {
    if (range.endsBefore(range.from())) {
      return List.of();
    }
    byte[] end =
        range.to().map(to -> local(number, to)).orElseGet(() -> local(number + 1, Bytes.EMPTY));
    return guarded(
        () -> {
          List<StateEntry> entries = new ArrayList<>();
          try (var bound = new Slice(end);
              var read = new ReadOptions();
              RocksIterator each = db.newIterator(read.setIterateUpperBound(bound))) {
            each.seek(local(number, range.from()));
            while (entries.size() < limit && each.isValid()) {
              byte[] key = each.key();
              entries.add(
                  new StateEntry(
                      new Bytes(Arrays.copyOfRange(key, Integer.BYTES, key.length)), each.value()));
              if (entries.size() < limit) {
                each.next(); // Not behind the last one: that may walk over many deleted keys.
              }
            }
            each.status();
          }
          return entries;
        });
  }

  private static byte[] local(int number, Bytes key) {
    return ByteBuffer.allocate(Integer.BYTES + key.array().length)
        .putInt(number)
        .put(key.array())
        .array();
  }

  private Void flush() throws RocksDBException {
    try (var flush = new FlushOptions()) {
      db.flush(flush.setWaitForFlush(true).setAllowWriteStall(true));
    }
    return null;
  }

  private <T> T guarded(Call<T> call) {
    long stamp = use.readLock();
    try {
      requireOpen();
      return call.call();
    } catch (RocksDBException failure) {
      throw explained(path, failure);
    } finally {
      use.unlockRead(stamp);
    }
  }

  private void requireOpen() {
    if (isClosed.get()) {
      throw new StoreException("The state folder " + path.getParent() + " is closed.", null);
    }
  }

  private static StoreException explained(Path path, RocksDBException failure) {
    return code(failure) == Status.Code.Corruption
        ? FolderFailures.damaged(path, failure)
        : FolderFailures.of(path.getParent(), failure);
  }

  private static Status.Code code(RocksDBException failure) {
    return failure.getStatus() == null ? Status.Code.Undefined : failure.getStatus().getCode();
  }

  /** Doesn't fail: without the last flush, the store is only behind. */
  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    background.shutdownNow();
    cache.clear();
    try {
      flush();
    } catch (RocksDBException failure) {
      LOG.warn(
          "The last changes aren't written to the state folder {}, and will be read from the changelogs again: {}",
          path.getParent(),
          failure.getMessage());
    }
    db.cancelAllBackgroundWork(false);
    long stamp = use.writeLock();
    try {
      db.close();
      batches.close();
      options.close();
    } finally {
      use.unlockWrite(stamp);
    }
  }

  private final class Partition implements StoredState {
    final int number;
    final byte[] keyInList;
    volatile Checkpoint checkpoint;

    Partition(TopicPartition changelog, int number) {
      byte[] topic = changelog.topic().getBytes(UTF_8);
      this.number = number;
      this.keyInList =
          ByteBuffer.allocate(2 * Integer.BYTES + topic.length)
              .putInt(LIST)
              .putInt(changelog.partition())
              .put(topic)
              .array();
    }

    void add(StateWrite write, WriteBatch batch) throws RocksDBException {
      // The write buffer takes sorted keys much faster. Equal keys keep their order.
      List<StateEntry> entries = new ArrayList<>(write.entries());
      entries.sort(Comparator.comparing(StateEntry::key));
      for (StateEntry entry : entries) {
        if (entry.value() == null) {
          batch.delete(local(number, entry.key()));
        } else {
          batch.put(local(number, entry.key()), entry.value());
        }
      }
      batch.put(
          keyInList,
          ByteBuffer.allocate(Integer.BYTES + 4 * Long.BYTES)
              .putInt(number)
              .putLong(write.checkpoint().topicId().getMostSignificantBits())
              .putLong(write.checkpoint().topicId().getLeastSignificantBits())
              .putLong(write.checkpoint().offset())
              .putLong(write.checkpoint().timestampMs())
              .array());
    }

    void onWritten(StateWrite write) {
      for (StateEntry entry : write.entries()) {
        cache.onWritten(new Bytes(local(number, entry.key())), entry.value());
      }
      checkpoint = write.checkpoint();
    }

    @Override
    public byte[] get(Bytes key) {
      requireOpen();
      return cache.get(new Bytes(local(number, key)));
    }

    @Override
    public List<StateEntry> scan(KeyRange range, int limit) {
      return RocksStore.this.scan(number, range, limit);
    }

    @Override
    public Optional<Checkpoint> checkpoint() {
      return Optional.ofNullable(checkpoint);
    }
  }
}
