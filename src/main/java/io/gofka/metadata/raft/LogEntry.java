package io.gofka.metadata.raft;

import io.netty.buffer.ByteBuf;
import java.util.Objects;

/**
 * One entry of the replicated log.
 *
 * @param term of the leader that proposed it
 * @param index its place in the log; the first entry has 0, and there are no gaps
 * @param payload on the heap and never changed: what was proposed; for CONFIG the form of {@link
 *     VoterSet}; empty for TERM_START
 */
public record LogEntry(long term, long index, Kind kind, ByteBuf payload) {
  /** What an entry is for. */
  public enum Kind {
    /** A proposal of the state machine. */
    DATA,
    /** The first entry of a leader's term, so that earlier entries can be committed (§6.4). */
    TERM_START,
    /** The configuration of the voters from this entry on (§4.1). */
    CONFIG
  }

  public LogEntry {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(payload, "payload");
    if (term < 0 || index < 0) {
      throw new IllegalArgumentException("no entry " + index + " of term " + term);
    }
    if (kind == Kind.TERM_START && payload.isReadable()) {
      throw new IllegalArgumentException("entry " + index + " opens a term and has a payload");
    }
    if (kind == Kind.CONFIG) {
      VoterSet.decode(payload); // Refuses an invalid configuration before it can take effect.
    }
  }

  /** An entry of the old format without kinds, where only TERM_START had no payload. */
  public LogEntry(long term, long index, ByteBuf payload) {
    this(term, index, payload.isReadable() ? Kind.DATA : Kind.TERM_START, payload);
  }

  /** Whether the entry is for the state machine, which ignores all other kinds. */
  public boolean isData() {
    return kind == Kind.DATA;
  }
}
