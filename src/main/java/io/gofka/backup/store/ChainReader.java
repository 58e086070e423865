package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Finds and reads the packs of a point's topic, and checks that no offset is missing. */
public final class ChainReader {
  private static final int MAX_PACKS_AHEAD = 8;
  private static final long MAX_BYTES_AHEAD = 32 << 20;

  /** A pack that a topic needs. */
  public record Found(PackName name, Bucket.Entry object) {}

  private record Place(long number, long id) {}

  private final Storage storage;
  private final Executor readers;

  /**
   * @param readers read the next packs while the caller is busy
   */
  public ChainReader(Storage storage, Executor readers) {
    this.storage = storage;
    this.readers = readers;
  }

  /**
   * The packs that the topic needs, in their order. Reads none of them.
   *
   * @throws BackupException if a pack is missing
   */
  public List<Found> find(SavedTopic topic) {
    long first = topic.firstNumber();
    var wanted = new Place(topic.chain().lastNumber(), topic.chain().lastId());
    if (first > wanted.number) {
      return List.of();
    }
    String folder = PackName.folderOf(topic.name());
    Map<Place, Found> listed = new HashMap<>();
    for (Bucket.Entry object : storage.objects(folder)) {
      PackName.of(object.key())
          .filter(name -> name.chain() == topic.chain().id())
          .ifPresent(
              name -> listed.put(new Place(name.number(), name.id()), new Found(name, object)));
    }
    Deque<Found> packs = new ArrayDeque<>();
    while (wanted.number >= first) {
      Found pack = listed.get(wanted);
      if (pack == null) {
        throw damaged(
            topic,
            String.format(
                Locale.ROOT,
                "%s%016x-%012d-%016x-*.pack is missing.",
                folder,
                topic.chain().id(),
                wanted.number,
                wanted.id));
      }
      packs.addFirst(pack);
      wanted = new Place(wanted.number - 1, pack.name.previousId());
    }
    return List.copyOf(packs);
  }

  /**
   * The same, for a caller that must know now that it can read the packs later.
   *
   * @throws BackupException if a pack is missing or archived
   */
  public List<Found> findReadable(SavedTopic topic) {
    List<Found> packs = find(topic);
    ArchivedPacks.requireNone(storage, topic, packs, readers);
    return packs;
  }

  /**
   * Hands over the pieces that have offsets of the topic's partitions, in the order of the offsets.
   * A partition's first piece may begin before its start.
   *
   * @throws BackupException at a missing, damaged or newer pack
   */
  public void read(SavedTopic topic, Consumer<Piece> onPiece) {
    List<SavedPartition> partitions = topic.partitions();
    long[] positions = partitions.stream().mapToLong(SavedPartition::startOffset).toArray();
    List<Found> packs = find(topic);
    Deque<CompletableFuture<List<Piece>>> ahead = new ArrayDeque<>();
    long bytesAhead = 0;
    int asked = 0;
    for (Found pack : packs) {
      while (asked < packs.size()
          && ahead.size() < MAX_PACKS_AHEAD
          && bytesAhead < MAX_BYTES_AHEAD) {
        Found next = packs.get(asked++);
        bytesAhead += next.object.sizeBytes();
        ahead.add(CompletableFuture.supplyAsync(() -> load(next), readers));
      }
      bytesAhead -= pack.object.sizeBytes();
      for (Piece piece : await(topic, ahead.remove(), positions)) {
        int index = piece.partition();
        if (index < 0 || index >= positions.length) {
          throw damaged(topic, pack.name.key() + " has the unknown partition " + index + ".");
        }
        long end = piece.endOffset();
        if (pack.name.number() >= partitions.get(index).firstNumber() && end > positions[index]) {
          requireReached(topic, index, positions[index], piece.fromOffset());
          positions[index] = end;
          onPiece.accept(piece);
        }
      }
    }
    for (int index = 0; index < positions.length; index++) {
      requireReached(topic, index, positions[index], partitions.get(index).endOffset());
    }
  }

  /**
   * Reads one pack, which may have records from before a partition's start.
   *
   * @throws BackupException if the pack is missing, damaged or newer
   */
  public List<Piece> load(Found pack) {
    return Piece.unpack(
        pack.name,
        storage
            .get(pack.object)
            .orElseThrow(
                () -> new BackupException(Kind.BACKUP_DAMAGED, pack.name.key() + " is missing.")));
  }

  private static List<Piece> await(
      SavedTopic topic, CompletableFuture<List<Piece>> pack, long[] positions) {
    try {
      return pack.join();
    } catch (CompletionException failed) {
      if (!(failed.getCause() instanceof BackupException cause)) {
        throw failed;
      }
      throw cause.kind() == Kind.BACKUP_DAMAGED
          ? damaged(topic, cause.getMessage() + unread(topic, positions))
          : cause;
    }
  }

  private static String unread(SavedTopic topic, long[] positions) {
    List<String> rest =
        IntStream.range(0, positions.length)
            .filter(index -> positions[index] < topic.partitions().get(index).endOffset())
            .mapToObj(index -> "partition " + index + " at offset " + positions[index])
            .toList();
    return rest.isEmpty()
        ? ""
        : " The readable records end in "
            + String.join(", ", rest.subList(0, Math.min(3, rest.size())))
            + (rest.size() > 3 ? ", …" : ".");
  }

  private static void requireReached(SavedTopic topic, int index, long position, long offset) {
    if (position < offset) {
      throw damaged(
          topic,
          "No pack has the offsets %s to %s of partition %s."
              .formatted(position, offset - 1, index));
    }
  }

  private static BackupException damaged(SavedTopic topic, String sentences) {
    return new BackupException(
        Kind.BACKUP_DAMAGED, "The backup of topic '" + topic.name() + "' is damaged. " + sentences);
  }
}
