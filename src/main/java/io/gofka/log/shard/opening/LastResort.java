package io.gofka.log.shard.opening;

import io.gofka.common.Loggers;
import io.gofka.common.OffsetRange;
import io.gofka.common.ShellCommand;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.TailCopy;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.partition.DamagedPlace.Kind;
import io.gofka.log.segment.DamagedFile;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Lets a log be opened without a good copy of its {@link DamagedPlace}. For a worker.
 *
 * <p>A partition's only replica gets a {@link Placeholder}, and so a damaged range. If a power
 * failure can explain the damage, or its end is unknown, the log ends there, and the rest is set
 * aside. Everything else waits for an operator, see {@link WaitingLogs}. Missing offsets then
 * become a gap.
 */
public final class LastResort {
  private static final Logger LOG = Loggers.of(LastResort.class);

  private final Disk disk;
  private final DamagedPlace place;
  private final Supplier<UUID> uniqueIds;
  private final long timestampMs;

  public LastResort(Disk disk, DamagedPlace place, Supplier<UUID> uniqueIds, long timestampMs) {
    this.disk = disk;
    this.place = place;
    this.uniqueIds = uniqueIds;
    this.timestampMs = timestampMs;
  }

  /**
   * @param isOnlyReplica false in doubt
   * @param confirmed the place whose {@link #offsetsFrom offsets} an operator has given up
   * @return whether the files have changed, so that another opening is worth while
   */
  public boolean apply(boolean isOnlyReplica, Optional<DamagedPlace> confirmed) throws IOException {
    if (place.kind() == Kind.MISSING) {
      return isOnlyReplica && confirmed.equals(Optional.of(place)) && leaveGap();
    }
    // Other offsets than missing offsets are named up to the log's end.
    boolean isGivenUp =
        confirmed
            .filter(named -> named.kind() != Kind.MISSING)
            .filter(named -> named.cut().offset() <= place.cut().offset())
            .isPresent();
    if (place.kind() == Kind.MAY_BE_TORN) {
      return setRestAside();
    }
    if (isOnlyReplica && place.kind() == Kind.CHANGED && segments(place, disk).size() == 1) {
      try (DiskFile opened = disk.open(place.path())) {
        var file = new DamagedFile(opened);
        Optional<Placeholder> placeholder = Placeholder.of(place, file);
        if (placeholder.isPresent() && !placeholder.get().isDoubtful()) {
          write(placeholder.get(), file);
          return true;
        }
        if (placeholder.isPresent() && !isGivenUp) {
          return false;
        }
      }
      return setRestAside();
    }
    if (!isGivenUp) {
      return false;
    }
    for (String path : segments(place, disk)) {
      try (DiskFile file = disk.open(path)) {
        new DamagedFile(file)
            .clearBadSectors(path.equals(place.path()) ? place.cut().position() : 0);
      }
    }
    if (isOnlyReplica && place.kind() == Kind.IN_TRANSACTION) {
      place.fenceOpenTransactions(disk);
    }
    return place.kind() == Kind.UNREADABLE || setRestAside();
  }

  /** The damaged segment and the later segments that have bytes. */
  private static List<String> segments(DamagedPlace place, Disk disk) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String name : disk.list(place.folder())) {
      String path = LogFiles.in(place.folder(), name);
      if (LogFiles.offset(name, LogFiles.SEGMENT).orElse(-1) >= place.cut().baseOffset()
          && disk.size(path) > 0) {
        paths.add(path);
      }
    }
    return paths;
  }

  private void write(Placeholder placeholder, DamagedFile file) throws IOException {
    String kept = LogFiles.name(place.cut().offset(), LogFiles.REPLACED_HEADER);
    if (!disk.list(place.folder()).contains(kept)) {
      disk.replace(
          LogFiles.in(place.folder(), kept),
          ByteBufUtil.getBytes(file.read(place.cut().position(), RecordBatch.HEADER_BYTES)));
    }
    placeholder.write(file);
    LOG.error(
        "{}: the disk has damaged {}, and the partition has no other replica. Consumers wait there until you run `{}`",
        place.partition(),
        new OffsetRange(place.cut().offset(), placeholder.endOffset()),
        ShellCommand.of("gofka scrub %s --give-up", place.partition().topic()));
    if (placeholder.endPosition() == file.size()) {
      LOG.error(
          "{}: the damage reaches the end of the log, so it may have destroyed unsynced records from offset {} on, too. New records get these offsets: check the offsets of the consumer groups",
          place.partition(),
          placeholder.endOffset());
    }
  }

  private boolean leaveGap() throws IOException {
    place.fenceOpenTransactions(disk);
    place.leaveGap(disk);
    LOG.warn(
        "{}: gave up the missing {}. Consumers skip the gap",
        place.partition(),
        place.missingOffsets());
    return true;
  }

  private boolean setRestAside() throws IOException {
    long offset = place.cut().offset();
    long endOffset = offsetsFrom(place, disk).endOffset();
    var note =
        new SetAsideNote(
            place.partition(), offset, endOffset, -1, SetAsideReason.BEHIND_DAMAGE, timestampMs);
    var copy = new TailCopy(disk, place.cut(), note, uniqueIds.get());
    TailCopy.Progress progress = copy.begin();
    while (progress == TailCopy.Progress.UNFINISHED) {
      progress = copy.step();
    }
    if (progress == TailCopy.Progress.NO_ROOM && place.kind() != Kind.MAY_BE_TORN) {
      throw new IOException(
          "%s is damaged at offset %s, and the disk has no room to set the later records aside"
              .formatted(place.path(), offset));
    }
    // After a power failure, a full disk must not keep the log closed: only an open log frees
    // space.
    place.truncate(disk);
    LOG.error(
        "{}: a power failure or the disk has damaged {} at offset {}. The log ends there, and the rest is {}",
        place.partition(),
        place.path(),
        offset,
        progress == TailCopy.Progress.COMPLETE
            ? "kept as " + copy.name() + ". See `gofka set-aside`"
            : "deleted: the disk has no room for a copy");
    return true;
  }

  /** The missing offsets, or from the damage to the last intact batch that can be found. */
  static OffsetRange offsetsFrom(DamagedPlace place, Disk disk) throws IOException {
    if (place.kind() == Kind.MISSING) {
      return place.missingOffsets();
    }
    long offset = place.cut().offset();
    long end = Math.max(offset + 1, place.syncedOffset());
    List<String> paths = segments(place, disk);
    String last = paths.get(paths.size() - 1);
    try (DiskFile opened = disk.open(last)) {
      var file = new DamagedFile(opened);
      int position = last.equals(place.path()) ? place.cut().position() : 0;
      while (position < file.size()) {
        Optional<RecordBatch> batch = file.batchAt(position);
        if (batch.isPresent()) {
          end =
              batch.get().baseOffset() - end <= Integer.MAX_VALUE
                  ? Math.max(end, batch.get().nextOffset())
                  : end;
          position += batch.get().sizeInBytes();
        } else {
          position = file.find(position + 1, header -> header.baseOffset() > offset);
        }
      }
    }
    return new OffsetRange(offset, end);
  }
}
