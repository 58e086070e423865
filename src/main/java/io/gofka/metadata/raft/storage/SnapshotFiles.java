package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.platform.disk.Disk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The snapshot files of a replica, named after the index of the last entry they include; only the
 * latest is used. The content follows the term and the voters.
 */
final class SnapshotFiles {
  private static final Pattern NAME = Pattern.compile("[0-9]{20}\\.snapshot");
  private static final String MAGIC = "GOFKASN1";

  private SnapshotFiles() {}

  /** The file name of the snapshot whose last entry has this index. */
  static String name(long index) {
    return String.format(Locale.ROOT, "%020d.snapshot", index);
  }

  /** Returns when the snapshot is on disk and earlier ones are deleted. */
  static void write(Disk disk, Snapshot snapshot) throws IOException {
    SnapshotMeta meta = snapshot.meta();
    ByteBuf voters = meta.voters().encode();
    ByteBuf head = Unpooled.buffer();
    head.writeLong(meta.index()).writeLong(meta.term());
    head.writeInt(voters.readableBytes()).writeBytes(voters);
    String name = name(meta.index());
    SealedFile.write(disk, name, MAGIC, List.of(head, snapshot.content()));
    deleteAllBut(disk, name);
  }

  /**
   * The latest snapshot.
   *
   * @throws LogDamagedException when the file is damaged; the entries it replaced no longer exist
   */
  static Optional<Snapshot> readLatest(Disk disk) throws IOException {
    List<String> names = disk.list(Disk.ROOT).stream().filter(NAME.asMatchPredicate()).toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String latest = names.get(names.size() - 1);
    ByteBuf in = SealedFile.read(disk, latest, MAGIC).orElseThrow();
    long index = in.readLong();
    long term = in.readLong();
    VoterSet voters = VoterSet.decode(in.readSlice(in.readInt()));
    deleteAllBut(disk, latest);
    ByteBuf content = in.slice();
    return Optional.of(
        new Snapshot(new SnapshotMeta(index, term, voters, content.readableBytes()), content));
  }

  private static void deleteAllBut(Disk disk, String latest) throws IOException {
    for (String name : disk.list(Disk.ROOT)) {
      if (NAME.matcher(name).matches() && name.compareTo(latest) < 0) {
        disk.delete(name);
      }
    }
  }
}
