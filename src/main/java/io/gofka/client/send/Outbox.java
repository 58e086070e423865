package io.gofka.client.send;

import io.gofka.common.internals.NettyPlatform;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Takes records from the threads that send them to the event loop, many at a time: waking up the
 * loop costs more than all the rest. While records keep coming, the loop looks for them every
 * millisecond, and is woken up only for larger amounts.
 *
 * <p>{@link #add} and {@link #heldBytes} are for any thread, the rest is for the event loop.
 */
final class Outbox {
  /** Between them, the loop does other things. */
  private static final int MAX_TURN = 10_000;

  /** This much doesn't wait until the loop looks by itself. */
  private static final int WAKE_BYTES = 64 * 1024;

  /** Nobody looks: the next record wakes up the loop. */
  private static final int IDLE = 0;

  /** The loop will look soon. */
  private static final int SOON = 1;

  /** The loop is looking, or about to. */
  private static final int AWAKE = 2;

  private final long maxBytes;
  private final boolean looks;
  private final Runnable wake;
  private final Queue<QueuedRecord> records = NettyPlatform.newMpscQueue();
  private final AtomicInteger state = new AtomicInteger(IDLE);
  // Since the beginning. Each side writes one of them.
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong takenBytes = new AtomicLong();
  private final AtomicLong releasedBytes = new AtomicLong();

  /**
   * @param maxBytes limit for all records that aren't answered, with or without room in the buffer
   * @param looks whether the loop looks by itself while records keep coming
   * @param wake makes the loop call {@link #drainTo}
   */
  Outbox(long maxBytes, boolean looks, Runnable wake) {
    this.maxBytes = maxBytes;
    this.looks = looks;
    this.wake = wake;
  }

  /** Returns whether the record was taken: it isn't when there are too many. */
  boolean add(QueuedRecord record) {
    if (heldBytes() > maxBytes) {
      return false;
    }
    records.add(record);
    long added = addedBytes.addAndGet(record.heldBytes());
    int now = state.get();
    if (now == IDLE || (now == SOON && added - takenBytes.get() >= WAKE_BYTES)) {
      if (state.compareAndSet(now, AWAKE)) {
        wake.run();
      }
    }
    return true;
  }

  /** Bytes of all records that aren't answered. */
  long heldBytes() {
    return addedBytes.get() - releasedBytes.get();
  }

  /**
   * Hands over what was added.
   *
   * @return whether the loop has to call this again in a millisecond
   */
  boolean drainTo(Consumer<QueuedRecord> core) {
    state.set(AWAKE);
    int count = 0;
    long bytes = 0;
    for (QueuedRecord record = records.poll(); record != null; record = records.poll()) {
      bytes += record.heldBytes();
      core.accept(record);
      if (++count == MAX_TURN) {
        break;
      }
    }
    takenBytes.setRelease(takenBytes.getPlain() + bytes);
    if (count == MAX_TURN) {
      wake.run();
      return false;
    }
    if (count > 0 && looks) {
      state.set(SOON);
      return true;
    }
    state.set(IDLE);
    if (!records.isEmpty() && state.compareAndSet(IDLE, AWAKE)) { // Added in the meantime.
      wake.run();
    }
    return false;
  }

  /** Records have been answered. */
  void release(long bytes) {
    releasedBytes.setRelease(releasedBytes.getPlain() + bytes);
  }
}
