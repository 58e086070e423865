package io.gofka.dashboard.admission;

import java.util.HashMap;
import java.util.Map;

/**
 * The memory of all HTTP requests and answers under way. A user may hold half of what the other
 * users leave, so no user can keep another user out.
 */
final class HttpBudget {
  private final long limitBytes;
  private final Map<String, Long> bytesByUser = new HashMap<>();
  private long usedBytes;

  HttpBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** The most that a single request may need. It leaves room for the user's open pages. */
  long maxClaimBytes() {
    return limitBytes / 16 * 7;
  }

  /** The most that a body counts by its size. It fits beside a user whose share is full. */
  long maxBodyClaimBytes() {
    return limitBytes / 5;
  }

  long usedBytes() {
    return usedBytes;
  }

  boolean hasRoom(String user, long bytes) {
    long held = bytesByUser.getOrDefault(user, 0L);
    return held + bytes <= (limitBytes - (usedBytes - held)) / 2;
  }

  /** A negative number gives memory back. */
  void add(String user, long bytes) {
    usedBytes += bytes;
    bytesByUser.merge(user, bytes, Long::sum);
    bytesByUser.remove(user, 0L);
  }
}
