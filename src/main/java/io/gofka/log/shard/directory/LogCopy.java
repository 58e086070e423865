package io.gofka.log.shard.directory;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.MoveCount;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.HeaderHash;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Copies a log to a folder in another log directory. The copy is read again and verified batch by
 * batch: by its CRC, and by comparing the hash of the header fields outside the CRC with the one in
 * the original's index. So neither a damaged original nor a faulty write of the target disk can go
 * unnoticed.
 *
 * <p>Used by worker threads, one operation at a time.
 */
final class LogCopy {
  private static final int WRITE_BYTES = 1 << 20;

  private final TopicIdPartition partition;
  private final Disk source;
  private final Disk target;
  private final String folder;
  private final String copy;
  private final IdentityHashMap<Segment, Proof> proofs = new IdentityHashMap<>();

  /** A part of a segment to copy; holds a reference to the file. */
  record Part(Segment segment, DiskFile file, int from, int to) {
    long baseOffset() {
      return segment.baseOffset();
    }
  }

  /**
   * A segment whose copy is to be completed, with its expected properties.
   *
   * @param rest the part not copied yet
   * @param writtenMs see {@link Segment#writtenMs}
   */
  record Last(Part rest, int headerHash, OptionalLong writtenMs) {}

  /** How far the copy of a segment is verified. */
  private static final class Proof {
    private int position;
    private long nextOffset;
    private int headerHash = HeaderHash.INITIAL;
  }

  /**
   * @param source disk of the original
   * @param copy the folder to create on {@code target}
   */
  LogCopy(TopicIdPartition partition, Disk source, Disk target, String copy) {
    this.partition = partition;
    this.source = source;
    this.folder = LogDirectory.folderOf(partition);
    this.target = target;
    this.copy = copy;
  }

  void copy(Part part) throws IOException {
    proofs.keySet().removeIf(Segment::isRemoved);
    DiskFile to = target.open(LogFiles.segment(copy, part.baseOffset()));
    try {
      if (to.size() > part.from()) {
        to.truncate(part.from()); // Anything after this position is from an earlier attempt.
      }
      for (int at = part.from(); at < part.to(); at += WRITE_BYTES) {
        int length = Math.min(WRITE_BYTES, part.to() - at);
        ByteBuf bytes = LogSlice.read(part.file(), at, length, PooledByteBufAllocator.DEFAULT);
        try {
          to.write(bytes, 0, length, at);
        } finally {
          bytes.release();
        }
      }
      prove(to, part);
    } finally {
      to.release();
    }
  }

  /** Continues the verification up to the last complete batch. */
  private void prove(DiskFile file, Part part) throws IOException {
    Proof proof = proofs.get(part.segment());
    if (proof == null || proof.position > part.from()) {
      proof = new Proof();
      proof.nextOffset = part.baseOffset();
      proofs.put(part.segment(), proof);
    }
    try (BatchScanner scanner =
        new BatchScanner(
            file, proof.position, part.to(), proof.nextOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()) {
        if (!scanner.crcMatches()) {
          throw unlike(part, scanner.position());
        }
        proof.headerHash = HeaderHash.next(proof.headerHash, scanner.header());
        proof.nextOffset = scanner.header().nextOffset();
        proof.position = scanner.nextPosition();
      }
    }
  }

  private LogCorruptException unlike(Part part, int position) {
    return new LogCorruptException(
        "the copy of "
            + part.segment().path()
            + " to "
            + target.description()
            + " differs from the original at position "
            + position);
  }

  /** Makes the copied part of a segment durable. */
  void sync(long baseOffset) throws IOException {
    sync(LogFiles.segment(copy, baseOffset));
  }

  /**
   * Copies the rest of the segments and all other files of the log. Afterwards the whole copy is
   * verified and durable.
   *
   * @param segments all segments of the log
   */
  void complete(List<Last> segments) throws IOException {
    for (Last segment : segments) {
      Part rest = segment.rest();
      copy(rest);
      Proof proof = proofs.get(rest.segment());
      if (proof.position != rest.to() || proof.headerHash != segment.headerHash()) {
        throw unlike(rest, proof.position);
      }
      segment
          .writtenMs()
          .ifPresent(
              writtenMs ->
                  target.noteWritten(LogFiles.segment(copy, rest.baseOffset()), writtenMs));
    }
    List<String> stay =
        segments.stream()
            .map(each -> LogFiles.name(each.rest().baseOffset(), LogFiles.SEGMENT))
            .toList();
    for (String name : target.list(copy)) {
      if (!stay.contains(name) && !name.equals(LogFiles.PARTITION_METADATA)) {
        target.delete(LogFiles.in(copy, name)); // The file's segment was removed meanwhile.
      }
    }
    for (String name : source.list(folder)) {
      if (isSideFile(name)) {
        copySideFile(name);
      }
    }
    for (String name : target.list(copy)) {
      sync(LogFiles.in(copy, name));
    }
    long moves = MoveCount.read(source, folder, Optional.of(partition));
    MoveCount.write(target, copy, partition, MoveCount.next(moves));
    target.syncFolder(copy);
  }

  private void copySideFile(String name) throws IOException {
    Optional<byte[]> content = source.read(LogFiles.in(folder, name), LogFiles.MAX_SIDE_FILE_BYTES);
    if (content.isEmpty()) {
      return;
    }
    String file = LogFiles.in(copy, name);
    target.write(file, content.get());
    boolean same =
        target
            .read(file, LogFiles.MAX_SIDE_FILE_BYTES)
            .filter(written -> Arrays.equals(written, content.get()))
            .isPresent();
    if (!same) {
      throw new LogCorruptException(
          "the copy of " + name + " to " + target.description() + " differs from what was written");
    }
  }

  private static boolean isSideFile(String name) {
    return !name.endsWith(LogFiles.SEGMENT)
        && !name.endsWith(LogFiles.DELETED)
        && !name.endsWith(LogFiles.DAMAGED)
        && !name.endsWith(LogFiles.CLEANED)
        && !name.endsWith(LogFiles.SWAP)
        && !name.endsWith(LogFiles.TEMPORARY)
        && !name.equals(LogFiles.MOVES);
  }

  private void sync(String name) throws IOException {
    DiskFile file = target.open(name);
    try {
      file.sync();
    } finally {
      file.release();
    }
  }
}
