package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.platform.disk.Disk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The file {@code promise} of a metadata directory, replaced as a whole. */
public final class PromiseFile {
  public static final String NAME = "promise";
  private static final String MAGIC = "GOFKAPR1";

  private PromiseFile() {}

  /** Returns when it is on disk. */
  public static void write(Disk disk, AcceptorState state) throws IOException {
    ByteBuf out = Unpooled.buffer();
    write(out, state.promised());
    write(out, state.acceptedIn());
    ByteBuf voters = state.accepted().map(VoterSet::encode).orElse(Unpooled.EMPTY_BUFFER);
    out.writeInt(voters.readableBytes()).writeBytes(voters);
    SealedFile.write(disk, NAME, MAGIC, List.of(out));
  }

  /**
   * The last written state; the initial one when there is no file.
   *
   * @throws LogDamagedException when the file is damaged
   */
  public static AcceptorState read(Disk disk) throws IOException {
    Optional<ByteBuf> content = SealedFile.read(disk, NAME, MAGIC);
    if (content.isEmpty()) {
      return AcceptorState.INITIAL;
    }
    ByteBuf in = content.get();
    Ballot promised = readBallot(in);
    Ballot acceptedIn = readBallot(in);
    ByteBuf voters = in.readSlice(in.readInt());
    return new AcceptorState(
        promised,
        acceptedIn,
        voters.isReadable() ? Optional.of(VoterSet.decode(voters)) : Optional.empty());
  }

  private static void write(ByteBuf out, Ballot ballot) {
    out.writeLong(ballot.number());
    Fields.write(out, ballot.proposer());
  }

  private static Ballot readBallot(ByteBuf in) {
    return new Ballot(in.readLong(), Fields.readId(in));
  }
}
