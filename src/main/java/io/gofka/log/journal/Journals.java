package io.gofka.log.journal;

import io.gofka.common.Clock;
import io.gofka.common.HeapShare;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The journals of a node's log directories. Each shard has its own {@link Disk} for these. */
public final class Journals {
  private final Map<String, Journal> opened = new HashMap<>();
  private final int maxFileBytes;

  /**
   * @param maxFileBytes {@link Journal#MAX_FILE_BYTES}, or less for more checkpoints
   */
  public Journals(int maxFileBytes) {
    this.maxFileBytes = maxFileBytes;
  }

  /** The first shard reads the journal, and the others wait for that. */
  public synchronized Journal open(Disk disk, int shardCount, Clock clock) throws IOException {
    Journal journal = opened.get(disk.description());
    if (journal == null) {
      journal = new Journal(disk, shardCount, HeapShare.HEAP_BYTES, maxFileBytes, clock);
      opened.put(disk.description(), journal);
    }
    return journal;
  }
}
