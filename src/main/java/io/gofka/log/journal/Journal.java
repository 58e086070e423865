package io.gofka.log.journal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.WarningInterval;
import io.gofka.log.journal.JournalContent.LogKey;
import io.gofka.platform.disk.Disk;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.slf4j.Logger;

/**
 * The journal of a log directory, which all shards share. Event loops add entries to the next
 * block. One worker at a time writes a block, and whatever arrives meanwhile shares the next write.
 * No thread holds the lock while it waits for the disk.
 */
public final class Journal {
  private static final Logger LOG = Loggers.of(Journal.class);

  /** A file is full from this size on, or earlier on a disk with little free space. */
  public static final int MAX_FILE_BYTES = 256 << 20;

  private static final long WARNING_INTERVAL_MS = 600_000;

  /** Entries that become durable together. */
  public static final class Block {
    private volatile boolean isDurable;
    private volatile boolean hasEnded;

    /** Whether the block is durable, or will never be. */
    public boolean hasEnded() {
      return hasEnded;
    }

    public boolean isDurable() {
      return isDurable;
    }
  }

  private final Disk disk;
  private final Clock clock;
  private final int maxWaitingBytes;
  private final JournalContent found;
  private final JournalRules rules;
  private final JournalFiles files;
  private final SavedEntries saved;
  private final List<LongConsumer> shards = new ArrayList<>();
  private final WarningInterval warnings = new WarningInterval(WARNING_INTERVAL_MS);
  private Block next = new Block();
  private ByteBuf waiting = JournalFormat.newBlock();
  // Takes turns with the waiting block, so that a busy journal allocates nothing.
  private ByteBuf lastWritten = JournalFormat.newBlock();
  private boolean isWriting;
  // An entry would wait for the whole copy.
  private boolean isSaving;
  private int unsyncedShards;

  /**
   * Reads what the last run has left. Blocks.
   *
   * @param heapBytes the maximum size of the node's heap
   * @param maxFileBytes at most {@link #MAX_FILE_BYTES}
   */
  public Journal(Disk disk, int shardCount, long heapBytes, int maxFileBytes, Clock clock)
      throws IOException {
    this.disk = disk;
    this.clock = clock;
    this.maxWaitingBytes = (int) Math.min(JournalFormat.MAX_BLOCK_BYTES, heapBytes / 64);
    this.found = JournalScan.read(disk);
    this.rules = new JournalRules(shardCount);
    this.files = new JournalFiles(disk, maxFileBytes);
    this.saved = new SavedEntries(disk, found);
    this.unsyncedShards = shardCount;
  }

  /** What the last run has left. */
  public JournalContent found() {
    return found;
  }

  /** The size of the files. Doesn't block. */
  public long sizeBytes() {
    long created = files.sizeBytes();
    return (created > 0 ? created : found.sizeBytes()) + saved.sizeBytes();
  }

  /**
   * @param onCheckpoint gets the number of each checkpoint after that of the start, on any thread
   */
  public synchronized void join(LongConsumer onCheckpoint) {
    shards.add(onCheckpoint);
  }

  // ---- on event loops

  /**
   * Copies the entry into the next block.
   *
   * @return empty if the journal takes no entries of the log now
   */
  public synchronized Optional<Block> add(JournalEntry entry, List<ByteBuf> batches) {
    if (isSaving
        || !rules.takesEntriesOf(new LogKey(entry.topicId(), entry.partition()))
        || waiting.writerIndex() + JournalEntry.BYTES + entry.sizeBytes() > maxWaitingBytes) {
      return Optional.empty();
    }
    waiting.ensureWritable(
        JournalEntry.BYTES + entry.sizeBytes()); // No entry may stay half copied.
    entry.write(waiting);
    for (ByteBuf part : batches) {
      waiting.writeBytes(part, part.readerIndex(), part.readableBytes());
    }
    return Optional.of(next);
  }

  /** See {@link JournalRules#usedShare}. */
  public synchronized double usedShare() {
    return rules.usedShare();
  }

  /** To be called regularly. */
  public synchronized void maybeSwitch() {
    if (rules.maybeSwitch(clock.nowMs())) {
      announceCheckpoint();
    }
  }

  /** Begins a checkpoint now, or after the current checkpoint. */
  public synchronized void switchSoon() {
    rules.expire(clock.nowMs());
    maybeSwitch();
  }

  /** See {@link JournalRules#onLogsSynced}. If true, {@link #endCheckpoint} has to follow. */
  public synchronized boolean onLogsSynced(
      int shard, long checkpoint, List<TopicIdPartition> except) {
    return rules.onLogsSynced(shard, checkpoint, except.stream().map(LogKey::of).toList());
  }

  private void announceCheckpoint() {
    long checkpoint = rules.checkpoint();
    shards.forEach(shard -> shard.accept(checkpoint));
  }

  // ---- on workers

  /** Returns when the block {@linkplain Block#hasEnded has ended}. */
  public void write(Block block) throws InterruptedException {
    if (beginWriting(block)) {
      runAsWriter(this::writeNext);
    }
  }

  /**
   * Frees the retired file, or opens a closed journal.
   *
   * @param salt random
   * @return false after a failure, with which another checkpoint begins
   */
  public boolean endCheckpoint(long salt) throws InterruptedException {
    beginWriting(new Block());
    return runAsWriter(() -> end(salt));
  }

  /**
   * A shard has stopped. The last shard deletes the files.
   *
   * @param isSynced whether the shard's logs need none of the entries
   */
  public void leave(boolean isSynced) throws IOException, InterruptedException {
    beginWriting(new Block());
    try {
      files.close();
      if (isSynced && --unsyncedShards == 0) {
        saved.keepOnly(Set.of(), 0, 0);
        files.delete();
      }
    } finally {
      endWriting();
    }
  }

  /** False if another worker has written the block. */
  private synchronized boolean beginWriting(Block block) throws InterruptedException {
    while (isWriting && !block.hasEnded) {
      wait();
    }
    if (block.hasEnded) {
      return false;
    }
    isWriting = true;
    return true;
  }

  private synchronized void endWriting() {
    isWriting = false;
    isSaving = false;
    notifyAll();
  }

  private interface Work {
    void run() throws IOException;
  }

  @CanIgnoreReturnValue
  private boolean runAsWriter(Work work) {
    try {
      work.run();
      maybeSwitch();
      return true;
    } catch (IOException | RuntimeException | Error failure) {
      onFailed(failure);
      return false;
    } finally {
      endWriting();
    }
  }

  private void writeNext() throws IOException {
    Block block;
    ByteBuf bytes;
    JournalRules.Place place;
    synchronized (this) {
      block = next;
      bytes = waiting;
      beginBlock(JournalFormat.newBlockIn(lastWritten));
      lastWritten = bytes;
      place = rules.place(JournalFormat.padded(bytes.writerIndex()));
    }
    try {
      files.write(bytes, place);
      block.isDurable = true;
    } finally {
      block.hasEnded = true;
    }
  }

  private void beginBlock(ByteBuf empty) {
    waiting = empty;
    next = new Block();
  }

  private void end(long salt) throws IOException {
    Set<LogKey> unsynced;
    boolean hasLastEntries;
    synchronized (this) {
      if (!rules.mayEnd()) {
        return; // A failure has begun another checkpoint.
      }
      unsynced = rules.unsyncedLogs();
      isSaving = !saved.has(unsynced);
      hasLastEntries = isSaving && waiting.writerIndex() > JournalFormat.BLOCK_HEADER_BYTES;
    }
    if (hasLastEntries) {
      writeNext();
    }
    saved.keepOnly(unsynced, salt, sizeBytes());
    JournalRules.Ending ending;
    synchronized (this) {
      ending = rules.end();
    }
    switch (ending) {
      case JournalRules.CreateFiles() -> files.create(salt);
      case JournalRules.Release(int file, int sizeBytes) -> {
        writeNext(); // Otherwise a start would miss the blocks that are overwritten next.
        files.cut(file, sizeBytes);
      }
    }
    int maxFileBytes = files.chooseMaxBytes();
    synchronized (this) {
      rules.onEnded(maxFileBytes, clock.nowMs());
    }
  }

  private synchronized void onFailed(Throwable failure) {
    rules.onFailed();
    next.hasEnded = true;
    beginBlock(JournalFormat.newBlock());
    if (warnings.tryBegin(clock.nowMs())) {
      LOG.warn(
          "The journal in {} has failed, so each partition syncs its own records until it works again: {}",
          disk.description(),
          failure.toString());
    }
    announceCheckpoint();
  }
}
