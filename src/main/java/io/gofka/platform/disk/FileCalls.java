package io.gofka.platform.disk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shows other threads whether a write or sync of a file is running. The calling thread only counts,
 * without a clock or a lock. A call that is seen again and again hangs.
 *
 * <p>An instance serves one call at a time.
 */
public final class FileCalls implements AutoCloseable {
  /**
   * Equal for as long as the same call runs.
   *
   * @param syncedBytes how much a sync may have to write to the device; 0 for a write
   */
  public record Call(String file, long counterId, long number, boolean isSync, long syncedBytes) {}

  private static final Set<FileCalls> OPEN = ConcurrentHashMap.newKeySet();
  private static final AtomicLong LAST_ID = new AtomicLong();

  private final long id = LAST_ID.incrementAndGet();
  private final Path file;
  private final boolean isSync;
  private final long syncedBytes;

  /** Odd during a call. */
  private final AtomicLong count = new AtomicLong();

  private FileCalls(Path file, boolean isSync, long syncedBytes) {
    this.file = file;
    this.isSync = isSync;
    this.syncedBytes = syncedBytes;
  }

  static FileCalls ofWrites(Path file) {
    return open(new FileCalls(file, false, 0));
  }

  static FileCalls ofSync(Path file, long syncedBytes) {
    return open(new FileCalls(file, true, syncedBytes));
  }

  private static FileCalls open(FileCalls calls) {
    OPEN.add(calls);
    return calls;
  }

  /** The calls of the whole process. Waits for no disk. */
  public static List<Call> running() {
    List<Call> running = new ArrayList<>();
    for (FileCalls calls : OPEN) {
      long number = calls.count.getOpaque();
      if (number % 2 == 1) {
        running.add(
            new Call(
                calls.file.normalize().toString(),
                calls.id,
                number,
                calls.isSync,
                calls.syncedBytes));
      }
    }
    return running;
  }

  void begin() {
    count.setOpaque(count.getPlain() | 1);
  }

  void end() {
    count.setOpaque((count.getPlain() | 1) + 1);
  }

  @Override
  public void close() {
    OPEN.remove(this);
  }
}
