package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.proto.AppendAccepted;
import io.gofka.cluster.rpc.proto.AppendRejected;
import io.gofka.cluster.rpc.proto.AppendRequest;
import io.gofka.cluster.rpc.proto.Entry;
import io.gofka.cluster.rpc.proto.FollowRequest;
import io.gofka.cluster.rpc.proto.LeaderHint;
import io.gofka.cluster.rpc.proto.RaftEnvelope;
import io.gofka.cluster.rpc.proto.SnapshotChunk;
import io.gofka.cluster.rpc.proto.SnapshotReply;
import io.gofka.cluster.rpc.proto.TransferNow;
import io.gofka.cluster.rpc.proto.VoteReply;
import io.gofka.cluster.rpc.proto.VoteRequest;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts Raft messages to and from the protobuf messages of {@code node.proto}. Payloads are not
 * copied in either direction. Invalid messages fail with {@link IllegalArgumentException}.
 */
public final class RaftForms {
  /** The position in this list is the number in {@code node.proto}; it must never change. */
  private static final List<LogEntry.Kind> KINDS =
      List.of(LogEntry.Kind.DATA, LogEntry.Kind.TERM_START, LogEntry.Kind.CONFIG);

  private RaftForms() {}

  public static int kind(LogEntry.Kind kind) {
    return KINDS.indexOf(kind);
  }

  public static LogEntry.Kind kind(int form) {
    if (form < 0 || form >= KINDS.size()) {
      throw new IllegalArgumentException("an entry of unknown kind " + form);
    }
    return KINDS.get(form);
  }

  static RaftEnvelope encode(io.gofka.metadata.raft.core.RaftEnvelope envelope) {
    RaftMessage message = envelope.message();
    RaftEnvelope.Builder out =
        RaftEnvelope.newBuilder()
            .setFromNodeId(envelope.from().nodeId())
            .setFromDirectoryId(Forms.uuid(envelope.from().directoryId()))
            .setTerm(message.term());
    switch (message) {
      case RaftMessage.AppendRequest append -> out.setAppendRequest(append(append));
      case RaftMessage.AppendAccepted accepted ->
          out.setAppendAccepted(
              AppendAccepted.newBuilder()
                  .setMatchIndex(accepted.matchIndex())
                  .setRound(accepted.round())
                  .setFormed(accepted.formed()));
      case RaftMessage.AppendRejected rejected ->
          out.setAppendRejected(
              AppendRejected.newBuilder()
                  .setPrevIndex(rejected.prevIndex())
                  .setConflictTerm(rejected.conflictTerm())
                  .setConflictIndex(rejected.conflictIndex())
                  .setRound(rejected.round())
                  .setFormed(rejected.formed()));
      case RaftMessage.SnapshotChunk chunk ->
          out.setSnapshotChunk(
              SnapshotChunk.newBuilder()
                  .setIndex(chunk.meta().index())
                  .setSnapshotTerm(chunk.meta().term())
                  .setVoters(Forms.bytes(chunk.meta().voters().encode()))
                  .setSizeBytes(chunk.meta().sizeBytes())
                  .setOffset(chunk.offset())
                  .setContent(Forms.bytes(chunk.bytes()))
                  .setRound(chunk.round()));
      case RaftMessage.SnapshotReply reply ->
          out.setSnapshotReply(
              SnapshotReply.newBuilder()
                  .setSnapshotIndex(reply.snapshotIndex())
                  .setNextOffset(reply.nextOffset())
                  .setRound(reply.round())
                  .setFormed(reply.formed()));
      case RaftMessage.VoteRequest request ->
          out.setVoteRequest(
              VoteRequest.newBuilder()
                  .setPreVote(request.preVote())
                  .setTransfer(request.transfer())
                  .setLastIndex(request.lastIndex())
                  .setLastTerm(request.lastTerm()));
      case RaftMessage.VoteReply reply ->
          out.setVoteReply(
              VoteReply.newBuilder()
                  .setPreVote(reply.preVote())
                  .setGranted(reply.granted())
                  .setFormed(reply.formed()));
      case RaftMessage.TransferNow _ -> out.setTransferNow(TransferNow.getDefaultInstance());
      case RaftMessage.FollowRequest follow ->
          out.setFollowRequest(
              FollowRequest.newBuilder()
                  .setAddress(Forms.address(follow.address()))
                  .setFormed(follow.formed()));
      case RaftMessage.LeaderHint hint ->
          out.setLeaderHint(
              LeaderHint.newBuilder()
                  .setLeaderNodeId(hint.leaderNodeId())
                  .setAddress(Forms.address(hint.address())));
    }
    return out.build();
  }

  private static AppendRequest append(RaftMessage.AppendRequest append) {
    AppendRequest.Builder out =
        AppendRequest.newBuilder()
            .setPrevIndex(append.prevIndex())
            .setPrevTerm(append.prevTerm())
            .setCommitIndex(append.commitIndex())
            .setRound(append.round())
            .addAllPrevChecksums(append.prevChecksums());
    for (LogEntry entry : append.entries()) {
      out.addEntries(
          Entry.newBuilder()
              .setTerm(entry.term())
              .setKind(kind(entry.kind()))
              .setPayload(Forms.bytes(entry.payload())));
    }
    return out.build();
  }

  static io.gofka.metadata.raft.core.RaftEnvelope decode(RaftEnvelope form) {
    if (form.getFromNodeId().isEmpty()) {
      throw new IllegalArgumentException("a message without a sender");
    }
    ReplicaKey from =
        new ReplicaKey(Forms.name(form.getFromNodeId()), Forms.uuid(form.getFromDirectoryId()));
    return new io.gofka.metadata.raft.core.RaftEnvelope(from, message(form));
  }

  private static RaftMessage message(RaftEnvelope form) {
    long term = form.getTerm();
    return switch (form.getMessageCase()) {
      case VOTE_REQUEST -> {
        VoteRequest in = form.getVoteRequest();
        yield new RaftMessage.VoteRequest(
            term, in.getPreVote(), in.getTransfer(), in.getLastIndex(), in.getLastTerm());
      }
      case VOTE_REPLY -> {
        VoteReply in = form.getVoteReply();
        yield new RaftMessage.VoteReply(term, in.getPreVote(), in.getGranted(), in.getFormed());
      }
      case APPEND_REQUEST -> append(term, form.getAppendRequest());
      case APPEND_ACCEPTED -> {
        AppendAccepted in = form.getAppendAccepted();
        yield new RaftMessage.AppendAccepted(
            term, in.getMatchIndex(), in.getRound(), in.getFormed());
      }
      case APPEND_REJECTED -> {
        AppendRejected in = form.getAppendRejected();
        yield new RaftMessage.AppendRejected(
            term,
            in.getPrevIndex(),
            in.getConflictTerm(),
            in.getConflictIndex(),
            in.getRound(),
            in.getFormed());
      }
      case SNAPSHOT_CHUNK -> {
        SnapshotChunk in = form.getSnapshotChunk();
        VoterSet voters = VoterSet.decode(Forms.bytes(in.getVoters()));
        yield new RaftMessage.SnapshotChunk(
            term,
            new SnapshotMeta(in.getIndex(), in.getSnapshotTerm(), voters, in.getSizeBytes()),
            in.getOffset(),
            Forms.bytes(in.getContent()),
            in.getRound());
      }
      case SNAPSHOT_REPLY -> {
        SnapshotReply in = form.getSnapshotReply();
        yield new RaftMessage.SnapshotReply(
            term, in.getSnapshotIndex(), in.getNextOffset(), in.getRound(), in.getFormed());
      }
      case TRANSFER_NOW -> new RaftMessage.TransferNow(term);
      case FOLLOW_REQUEST -> {
        FollowRequest in = form.getFollowRequest();
        yield new RaftMessage.FollowRequest(term, Forms.address(in.getAddress()), in.getFormed());
      }
      case LEADER_HINT -> {
        LeaderHint in = form.getLeaderHint();
        yield new RaftMessage.LeaderHint(
            term, Forms.name(in.getLeaderNodeId()), Forms.address(in.getAddress()));
      }
      case MESSAGE_NOT_SET -> throw new IllegalArgumentException("a message of an unknown kind");
    };
  }

  private static RaftMessage append(long term, AppendRequest in) {
    List<LogEntry> entries = new ArrayList<>(in.getEntriesCount());
    long index = in.getPrevIndex();
    for (Entry entry : in.getEntriesList()) {
      entries.add(
          new LogEntry(
              entry.getTerm(), ++index, kind(entry.getKind()), Forms.bytes(entry.getPayload())));
    }
    return new RaftMessage.AppendRequest(
        term,
        in.getPrevIndex(),
        in.getPrevTerm(),
        entries,
        in.getCommitIndex(),
        in.getRound(),
        in.getPrevChecksumsList());
  }
}
