package io.gofka.metadata.raft.shell;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and voter changes that wait for an answer of the consensus algorithm, by the ids under
 * which it knows them. Confined to one thread.
 *
 * @param <W> where an answer goes
 */
final class WaitingRequests<W> {
  /** Further requests are refused. */
  static final int MAX_WAITING = 20_000;

  private final Map<Long, W> waiting = new HashMap<>();
  private long nextId;

  /**
   * Returns the id of the request.
   *
   * @throws ApiException THROTTLING_QUOTA_EXCEEDED when too many wait
   */
  long add(W request) {
    if (waiting.size() >= MAX_WAITING) {
      throw new ApiException(
          ErrorCode.THROTTLING_QUOTA_EXCEEDED, waiting.size() + " requests are already waiting");
    }
    long id = nextId++;
    waiting.put(id, request);
    return id;
  }

  /** The request gets its answer now; empty when it was removed before. */
  Optional<W> remove(long id) {
    return Optional.ofNullable(waiting.remove(id));
  }

  List<W> removeAll() {
    List<W> all = List.copyOf(waiting.values());
    waiting.clear();
    return all;
  }
}
