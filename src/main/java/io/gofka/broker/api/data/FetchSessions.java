package io.gofka.broker.api.data;

import io.gofka.common.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;

/**
 * Incremental fetch sessions (KIP-227): a client names its partitions once, then only what changes,
 * and is told only what has changed. Decides what a request reads and which of the results its
 * response holds.
 *
 * <p>Pure and confined to one data loop; a client that reconnects to another loop begins a new
 * session. When there are too many, or their partitions take too much memory, the session that was
 * idle for longest is removed, unless it was used within {@link #EVICTION_MS}.
 */
final class FetchSessions {
  /** No session. */
  static final int NO_SESSION = 0;

  /** The request of a session that begins: it names all partitions. */
  static final int INITIAL_EPOCH = 0;

  /** The request of a client that wants no session, or no longer. */
  static final int FINAL_EPOCH = -1;

  /** A session that was used within this time isn't removed to make room for another one. */
  static final long EVICTION_MS = 120_000;

  /** Of a partition in a session, without its topic's name. */
  static final int PARTITION_BYTES = 240;

  private final int maxSessions;
  private final long maxBytes;
  private final IntSupplier randomIds;

  /** By last use, the longest idle first. */
  private final LinkedHashMap<Integer, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

  private long bytes;

  /**
   * @param maxSessions {@code max.incremental.fetch.session.cache.slots} of this loop
   * @param maxBytes memory for the partitions of all sessions
   * @param randomIds random numbers, any
   */
  FetchSessions(int maxSessions, long maxBytes, IntSupplier randomIds) {
    this.maxBytes = maxBytes;
    this.maxSessions = maxSessions;
    this.randomIds = randomIds;
  }

  /** A partition as the client names it: by id with an empty name, or by name with the zero id. */
  record PartitionName(UUID topicId, String topic, int partition) {}

  /**
   * What the client wants of a partition; see {@link
   * io.gofka.log.message.ReadRecords.PartitionRead}.
   */
  record Wanted(
      PartitionName key,
      long fetchOffset,
      int maxBytes,
      int currentLeaderEpoch,
      int lastFetchedEpoch) {}

  /**
   * A fetch request as far as sessions are concerned.
   *
   * @param byTopicId whether the version names topics by id
   */
  record Request(
      int sessionId,
      int epoch,
      boolean byTopicId,
      List<Wanted> wanted,
      List<PartitionName> forgotten) {}

  /** Which partitions a request reads, and where its results go. */
  sealed interface Fetch {
    /** The request can't be served; the client begins a new session. */
    record Refused(ErrorCode error) implements Fetch {}

    /** Read these, in this order. */
    record Accepted(List<Wanted> wanted, Optional<Session> session, boolean incremental)
        implements Fetch {}
  }

  /** What a response tells of a partition, as far as the session remembers it. */
  record Told(ErrorCode error, long highWatermark, long logStartOffset, boolean hasData) {}

  /** One client's session. */
  static final class Session {
    private final int id;
    private final boolean byTopicId;
    private final LinkedHashMap<PartitionName, State> partitions = new LinkedHashMap<>();
    private int nextEpoch = 1;
    private long lastUsedMs;
    private long bytes;

    private Session(int id, boolean byTopicId) {
      this.id = id;
      this.byTopicId = byTopicId;
    }

    int id() {
      return id;
    }

    private static final class State {
      private Wanted wanted;
      private long highWatermark = -1;
      private long logStartOffset = -1;

      private State(Wanted wanted) {
        this.wanted = wanted;
      }
    }

    private void update(Request request) {
      for (Wanted wanted : request.wanted()) {
        State state = partitions.get(wanted.key());
        if (state == null) {
          partitions.put(wanted.key(), new State(wanted));
          bytes += bytesOf(wanted.key());
        } else {
          state.wanted = wanted;
        }
      }
      if (request.epoch() == INITIAL_EPOCH) {
        return; // A new session has nothing to forget.
      }
      for (PartitionName key : request.forgotten()) {
        if (partitions.remove(key) != null) {
          bytes -= bytesOf(key);
        }
      }
    }

    private static long bytesOf(PartitionName key) {
      return PARTITION_BYTES + 2L * key.topic().length();
    }

    private List<Wanted> wanted() {
      List<Wanted> all = new ArrayList<>(partitions.size());
      partitions.values().forEach(state -> all.add(state.wanted));
      return all;
    }

    /**
     * Remembers what the response tells about a partition. Returns whether an incremental response
     * has to contain the partition. Partitions with records go to the end of the order, so that
     * each one has its turn when responses are full.
     */
    boolean tell(PartitionName key, Told told) {
      State state = partitions.get(key);
      if (state == null) {
        return true;
      }
      boolean failed = told.error() != ErrorCode.NONE;
      boolean changed =
          failed
              || told.hasData()
              || state.highWatermark != told.highWatermark()
              || state.logStartOffset != told.logStartOffset();
      state.highWatermark =
          failed ? -1 : told.highWatermark(); // So that it is told again after the error.
      state.logStartOffset = told.logStartOffset();
      if (told.hasData() && nextEpoch > 1) { // As in Kafka, the first response moves nothing.
        partitions.remove(key);
        partitions.put(key, state);
      }
      return changed;
    }
  }

  int size() {
    return sessions.size();
  }

  /** Begins, continues or ends a session, as the request wants. */
  Fetch begin(Request request, long nowMs) {
    if (request.epoch() == FINAL_EPOCH || request.epoch() == INITIAL_EPOCH) {
      remove(request.sessionId());
      Optional<Session> created =
          request.epoch() == INITIAL_EPOCH ? create(request, nowMs) : Optional.empty();
      return new Fetch.Accepted(eachOnce(request.wanted()), created, false);
    }
    Session session = sessions.get(request.sessionId());
    if (session == null) {
      return new Fetch.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    }

    if (session.nextEpoch != request.epoch()) {
      return new Fetch.Refused(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
    }
    if (session.byTopicId != request.byTopicId()) {
      return new Fetch.Refused(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
    }
    if (!update(session, request, nowMs)) {
      return new Fetch.Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    }
    if (session.partitions.isEmpty()) {
      end(session);
      return new Fetch.Accepted(eachOnce(request.wanted()), Optional.empty(), false);
    }
    session.nextEpoch = session.nextEpoch == Integer.MAX_VALUE ? 1 : session.nextEpoch + 1;
    return new Fetch.Accepted(session.wanted(), Optional.of(session), true);
  }

  /** As in Kafka, only the last entry for a partition counts. */
  private static List<Wanted> eachOnce(List<Wanted> wanted) {
    Map<PartitionName, Wanted> last = new LinkedHashMap<>();
    wanted.forEach(entry -> last.put(entry.key(), entry));
    return List.copyOf(last.values());
  }

  /** Removes a session whose id the client doesn't get. */
  void end(Session session) {
    remove(session.id());
  }

  private void remove(int sessionId) {
    Session removed = sessions.remove(sessionId);
    if (removed != null) {
      bytes -= removed.bytes;
    }
  }

  /** False when the session has been removed for lack of memory; its client can do without. */
  private boolean update(Session session, Request request, long nowMs) {
    bytes -= session.bytes;
    session.update(request);
    session.lastUsedMs = nowMs;
    bytes += session.bytes;
    while (bytes > maxBytes) {
      if (session.bytes > maxBytes || !evict(nowMs)) {
        end(session);
        return false;
      }
    }
    return true;
  }

  private Optional<Session> create(Request request, long nowMs) {
    if (sessions.size() >= maxSessions && !evict(nowMs)) {
      return Optional.empty();
    }
    int id;
    do {
      id = randomIds.getAsInt() & Integer.MAX_VALUE;
    } while (id == NO_SESSION || sessions.containsKey(id));
    Session session = new Session(id, request.byTopicId());
    sessions.put(id, session);
    return update(session, request, nowMs) ? Optional.of(session) : Optional.empty();
  }

  private boolean evict(long nowMs) {
    Optional<Session> idleLongest =
        sessions.values().stream()
            .findFirst()
            .filter(session -> nowMs - session.lastUsedMs > EVICTION_MS);
    idleLongest.ifPresent(this::end);
    return idleLongest.isPresent();
  }
}
