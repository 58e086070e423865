package io.gofka.client.send;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the memory of records that aren't answered yet ({@code buffer.memory}). Records without
 * room wait in their order. Confined to one thread, without clock.
 */
final class SendBuffer {
  private final long maxBytes;
  private final Deque<QueuedRecord> waiting = new ArrayDeque<>();
  private long heldBytes;

  SendBuffer(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Takes a record into the buffer, or lets it wait. Returns whether it is in the buffer. */
  boolean add(QueuedRecord record) {
    if (!waiting.isEmpty() || !hasRoomFor(record)) {
      waiting.add(record);
      return false;
    }
    heldBytes += record.heldBytes();
    return true;
  }

  private boolean hasRoomFor(QueuedRecord record) {
    // A record that is larger than the whole buffer has it for itself.
    return heldBytes == 0 || heldBytes + record.heldBytes() <= maxBytes;
  }

  /** Whether the first waiting record has room now. */
  boolean canAdmit() {
    return !waiting.isEmpty() && hasRoomFor(waiting.getFirst());
  }

  /** Takes the first waiting record into the buffer. */
  QueuedRecord admit() {
    QueuedRecord first = waiting.remove();
    heldBytes += first.heldBytes();
    return first;
  }

  /** Records have left the buffer. */
  void release(long bytes) {
    heldBytes -= bytes;
  }

  /** Records without room. */
  Deque<QueuedRecord> waiting() {
    return waiting;
  }

  long heldBytes() {
    return heldBytes;
  }
}
