package io.gofka.common;

/**
 * The parts of the heap that a node gives to what clients can make grow. Each is a limit for the
 * whole node; nothing is reserved. docs/deploy.md says what happens when one is reached.
 */
public enum HeapShare {
  /** Sequence numbers of producers, and open transactions, in all logs. */
  PRODUCERS(8),
  /** Producers whose batch was refused and is expected again. */
  REFUSED_SEQUENCES(64),
  /** The latest attempts to write transaction markers. */
  MARKER_ATTEMPTS(32),
  /** The indexes of segments, with their aborted transactions. */
  INDEXES(4),
  FETCH_SESSIONS(16),
  SHARE_SESSIONS(16),
  /** What the leaders of partitions keep for share groups. */
  SHARE_PARTITIONS(8),
  /** The unfinished records of share groups that keep each key's order. */
  SHARE_KEYS(16),
  /** The batches that are encoded for such groups, until their deliveries are stored. */
  SHARE_ANSWERS(16),
  /**
   * The state of each kind of coordinator: groups with their offsets, transactional ids, share
   * state. All kinds together have twice as much.
   */
  COORDINATOR(4),
  /** What the schema registry accepts; it loads twice as much. */
  SCHEMAS(8),
  /** HTTP requests and answers under way. */
  HTTP(4),

  /** The stories of the groups' rebalances. */
  STORIES(16),
  /** The elements of one request, with what its answer needs. */
  REQUEST(2);

  /** The maximum size of this process's heap. */
  public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  private final int divisor;

  HeapShare(int divisor) {
    this.divisor = divisor;
  }

  /** This part of a heap, in bytes. */
  public long of(long heapBytes) {
    return heapBytes / divisor;
  }

  /** How many items of this size fit into this part of a heap; at least one. */
  public int count(long heapBytes, int itemBytes) {
    return (int) Math.max(1, Math.min(Integer.MAX_VALUE, of(heapBytes) / itemBytes));
  }
}
