package io.gofka.metadata.raft.core;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.SnapshotMeta;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The messages between replicas. {@link RaftEnvelope} adds the sender. Messages may be lost,
 * duplicated, late and out of order.
 *
 * <p>The constructors refuse invalid content with {@link IllegalArgumentException}; a received
 * message of that kind is dropped.
 */
public sealed interface RaftMessage {
  /** The term of the sender; see {@link VoteRequest} for the one exception. */
  long term();

  /**
   * Requests a vote (dissertation §3.4), or asks whether it would be granted (pre-vote, §9.6).
   *
   * @param term the term of the election; for a pre-vote, one above the sender's current term
   * @param transfer whether the leader requested the election; then receivers grant their vote even
   *     if they still hear from the leader (§4.2.3)
   * @param lastIndex of the sender's log, -1 when it is empty
   * @param lastTerm of that entry, 0 when the log is empty
   */
  record VoteRequest(long term, boolean preVote, boolean transfer, long lastIndex, long lastTerm)
      implements RaftMessage {
    public VoteRequest {
      requireTerm(term);
      requireIndex(lastIndex, lastTerm);
    }
  }

  /**
   * @param formed whether the sender's directory took part in forming the quorum, so that it may be
   *     the voter of its name before that is bound to a directory
   */
  record VoteReply(long term, boolean preVote, boolean granted, boolean formed)
      implements RaftMessage {
    public VoteReply {
      requireTerm(term);
    }
  }

  /**
   * Entries for the receiver's log (§3.5); without entries, a heartbeat.
   *
   * @param prevIndex of the entry before them, -1 when there is none
   * @param prevTerm of that entry
   * @param entries without gaps, the first with prevIndex + 1
   * @param commitIndex last index that the sender knows to be committed, -1 for none
   * @param round number of the heartbeat round; never decreases within a term, and is returned in
   *     the reply
   * @param prevChecksums in a probe, the checksums of the last entries up to prevIndex, as in
   *     {@link KnownEntry}. A voter that starts from an old copy of its disk can elect a second
   *     leader in a term; equal index and term then don't prove equal logs.
   */
  record AppendRequest(
      long term,
      long prevIndex,
      long prevTerm,
      List<LogEntry> entries,
      long commitIndex,
      long round,
      List<Integer> prevChecksums)
      implements RaftMessage {
    public AppendRequest(
        long term,
        long prevIndex,
        long prevTerm,
        List<LogEntry> entries,
        long commitIndex,
        long round) {
      this(term, prevIndex, prevTerm, entries, commitIndex, round, List.of());
    }

    public AppendRequest {
      prevChecksums = List.copyOf(prevChecksums);
      requireTerm(term);
      requireIndex(prevIndex, prevTerm);
      entries = List.copyOf(entries);
      long index = prevIndex;
      long least = prevTerm;
      for (LogEntry entry : entries) {
        if (entry.index() != ++index || entry.term() < least || entry.term() > term) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "entry %d of term %d where entry %d of a term from %d to %d belongs",
                  entry.index(),
                  entry.term(),
                  index,
                  least,
                  term));
        }
        least = entry.term();
      }
      if (prevTerm > term || commitIndex < -1) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "commit index %d, entry before of term %d, sent in term %d",
                commitIndex,
                prevTerm,
                term));
      }
    }

    /**
     * Index of the last entry up to which the receiver's log matches after it has appended these.
     */
    public long lastIndex() {
      return prevIndex + entries.size();
    }
  }

  /** A follower's answer to its leader. */
  sealed interface Reply extends RaftMessage {
    /** The latest round received from this leader. */
    long round();

    /** See {@link VoteReply}. */
    boolean formed();
  }

  /**
   * The sender's log matches the leader's up to an entry, and is on disk up to it.
   *
   * @param matchIndex that entry, -1 for none
   * @param round the latest round received from this leader
   */
  record AppendAccepted(long term, long matchIndex, long round, boolean formed) implements Reply {
    public AppendAccepted {
      requireTerm(term);
      requireIndex(matchIndex, 0);
    }
  }

  /**
   * The sender doesn't have the entry that precedes the appended ones, or is in a later term.
   *
   * @param prevIndex of the request
   * @param conflictTerm term of the entry that the sender has there; 0 when its log is shorter
   * @param conflictIndex first entry of that term in the sender's log, or the end of a shorter log;
   *     the leader need not try any later entry
   */
  record AppendRejected(
      long term, long prevIndex, long conflictTerm, long conflictIndex, long round, boolean formed)
      implements Reply {
    public AppendRejected {
      requireTerm(term);
      requireIndex(prevIndex, conflictTerm);
      requireIndex(conflictIndex, 0);
    }
  }

  /**
   * A chunk of a snapshot, for a replica that needs entries which the leader no longer has (§5.2).
   *
   * @param offset of the bytes in the content
   * @param bytes on the heap, not to be changed; empty only for a snapshot without content
   */
  record SnapshotChunk(long term, SnapshotMeta meta, long offset, ByteBuf bytes, long round)
      implements RaftMessage {
    public SnapshotChunk {
      requireTerm(term);
      Objects.requireNonNull(meta, "meta");
      if (offset < 0 || bytes.readableBytes() > meta.sizeBytes() - offset) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "%d bytes at %d are not part of the snapshot %s",
                bytes.readableBytes(),
                offset,
                meta));
      }
    }

    /** Whether this is the last chunk. */
    public boolean last() {
      return offset + bytes.readableBytes() == meta.sizeBytes();
    }
  }

  /**
   * @param snapshotIndex index of the snapshot that the sender is receiving
   * @param nextOffset offset of the next chunk it needs; the snapshot's size once the snapshot is
   *     stored
   */
  record SnapshotReply(long term, long snapshotIndex, long nextOffset, long round, boolean formed)
      implements Reply {
    public SnapshotReply {
      requireTerm(term);
      requireIndex(snapshotIndex, 0);
      requireIndex(nextOffset, 0);
    }
  }

  /** The leader asks the receiver to start an election at once (§3.10). */
  record TransferNow(long term) implements RaftMessage {
    public TransferNow {
      requireTerm(term);
    }
  }

  /**
   * The sender is not a voter, has no contact to a leader, and wants to follow the log; or it is a
   * voter whose address differs from the configuration. Sent to all nodes that may know the leader.
   *
   * @param address where the sender is reached
   * @param formed see {@link VoteReply}
   */
  record FollowRequest(long term, HostPort address, boolean formed) implements RaftMessage {
    public FollowRequest {
      requireTerm(term);
      Objects.requireNonNull(address, "address");
    }
  }

  /**
   * Names the leader; the answer to a {@link FollowRequest} from a replica that isn't the leader.
   */
  record LeaderHint(long term, String leaderNodeId, HostPort address) implements RaftMessage {
    public LeaderHint {
      requireTerm(term);
      Objects.requireNonNull(leaderNodeId, "leaderNodeId");
      Objects.requireNonNull(address, "address");
    }
  }

  private static void requireTerm(long term) {
    if (term < 0) {
      throw new IllegalArgumentException("no term: " + term);
    }
  }

  private static void requireIndex(long index, long term) {
    if (index < -1 || term < 0) {
      throw new IllegalArgumentException("no entry " + index + " of term " + term);
    }
  }
}
