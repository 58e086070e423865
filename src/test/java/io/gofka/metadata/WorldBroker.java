package io.gofka.metadata;

import io.gofka.log.replica.FollowerReplica;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.LeaderReplica;
import io.gofka.log.replica.MemoryLog;
import io.gofka.metadata.decision.ReplicationWorld;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A broker of a {@link ReplicationWorld}: its process, its log, its role as far as it knows, and
 * what it has sent.
 */
public final class WorldBroker {
  public final int id;
  public final MemoryLog log = new MemoryLog();
  public boolean running = true;
  public boolean still;
  public boolean intact = true;
  public long epoch;
  public int seen; // Images it knows.
  public long lastSession;
  public Optional<LeaderReplica> leader = Optional.empty();
  public Optional<FollowerReplica> follower = Optional.empty();
  public int leaderId;
  public int roleEpoch = -1;
  public boolean assumeDue;
  public final Map<Integer, Stream> streams = new TreeMap<>();
  public final Map<Integer, Feed> feeds = new TreeMap<>();
  public final Deque<Runnable> steps = new ArrayDeque<>();

  public WorldBroker(int id, long epoch) {
    this.id = id;
    this.epoch = epoch;
  }

  /** Lost when there is no stream. */
  public void send(int to, Object message) {
    Stream stream = streams.get(to);
    if (stream != null) {
      stream.messages.add(message);
    }
  }

  /** How far a follower was pushed. */
  public static final class Feed {
    public final long session;
    public long nextOffset;

    public Feed(long session, long nextOffset) {
      this.session = session;
      this.nextOffset = nextOffset;
    }
  }

  /** What one broker has sent to another; a message and what it carries. */
  public static final class Stream {
    public final WorldBroker from;
    public final WorldBroker to;
    public final long brokerEpoch;
    final long toEpoch;
    public final Deque<Object> messages = new ArrayDeque<>();

    Stream(WorldBroker from, WorldBroker to) {
      this.from = from;
      this.to = to;
      this.brokerEpoch = from.epoch;
      this.toEpoch = to.epoch;
    }
  }

  /** A push and its records. */
  public record Push(Pushed pushed, List<MemoryLog.Entry> entries) {}
}
