package io.gofka.log.tier;

import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the pieces of a lost manifest, from the last to the first. Blocks, and gets every meta of
 * the folder once.
 *
 * <p>A folder may also have failed uploads, and uploads of a copy of the cluster. So a piece counts
 * only if the next piece or the pointer names it, or if it has a mark of the wanted cluster. A
 * piece without a mark also counts if no other piece in the folder has other bytes for its offsets.
 */
public final class PieceChain {
  /** Of a cluster's uploads with the same end, the last was committed. */
  private static final Comparator<StoredPiece> UPLOAD_ORDER =
      Comparator.comparing(
          StoredPiece::key,
          Comparator.comparingLong(ObjectKey::generation).thenComparingInt(ObjectKey::leaderEpoch));

  private final Bucket bucket;
  private final String folder;
  private final Map<String, NavigableMap<Long, List<StoredPiece>>> folders = new HashMap<>();

  /**
   * @param folder of the partition
   */
  public PieceChain(Bucket bucket, String folder) {
    this.bucket = bucket;
    this.folder = folder;
  }

  /** The folder's pieces of all histories, by end offset. */
  public List<StoredPiece> stored() {
    return byEnd(folder).values().stream().flatMap(List::stream).toList();
  }

  /**
   * The pieces between the pointer's start and end, in order. There is a hole wherever a meta is
   * lost or the choice is ambiguous. The batches of a piece may be missing.
   *
   * @param isWanted whether a mark belongs to the pointer's history
   */
  public List<Piece> of(TierPointer pointer, Predicate<Mark> isWanted) {
    ObjectKey manifest = ObjectKey.parse(pointer.manifest()).orElseThrow();
    Search search = new Search(pointer.generation(), isWanted);
    return search.chain(search.last(manifest, pointer), pointer.startOffset());
  }

  /** The same without a pointer: {@code last} and all pieces before it. */
  public List<Piece> endingWith(StoredPiece last, Predicate<Mark> isWanted) {
    return new Search(Long.MAX_VALUE, isWanted).chain(Optional.of(last), 0);
  }

  /** The meta at the pointer's end, for a new leader that can't read the manifest. */
  public Optional<PieceMeta> lastMeta(TierPointer pointer, Predicate<Mark> isWanted) {
    return new Search(pointer.generation(), isWanted)
        .last(ObjectKey.parse(pointer.manifest()).orElseThrow(), pointer)
        .filter(stored -> stored.piece().endOffset() == pointer.endOffset())
        .map(stored -> TierObjects.meta(bucket, stored.piece()));
  }

  private NavigableMap<Long, List<StoredPiece>> byEnd(String partitionFolder) {
    return folders.computeIfAbsent(
        partitionFolder,
        unread -> {
          NavigableMap<Long, List<StoredPiece>> pieces = new TreeMap<>();
          for (StoredPiece stored : StoredPiece.readAll(bucket, unread, generation -> true)) {
            pieces
                .computeIfAbsent(stored.piece().endOffset(), end -> new ArrayList<>())
                .add(stored);
          }
          return pieces;
        });
  }

  private List<StoredPiece> endingAt(String partitionFolder, long endOffset) {
    return byEnd(partitionFolder).getOrDefault(endOffset, List.of());
  }

  private final class Search {
    private final long lastGeneration;
    private final Predicate<Mark> isWanted;
    private final Map<String, Set<ObjectKey>> contested = new HashMap<>();

    Search(long lastGeneration, Predicate<Mark> isWanted) {
      this.lastGeneration = lastGeneration;
      this.isWanted = isWanted;
    }

    List<Piece> chain(Optional<StoredPiece> last, long startOffset) {
      Deque<Piece> pieces = new ArrayDeque<>();
      Optional<StoredPiece> next = last;
      while (next.isPresent() && next.get().piece().endOffset() > startOffset) {
        StoredPiece stored = next.get();
        next = stored.piece().baseOffset() > startOffset ? before(stored) : Optional.empty();
        pieces.addFirst(withGap(stored, next, startOffset));
      }
      return List.copyOf(pieces);
    }

    /** The offsets before a piece are a gap, not a lost piece, if no generation lies between. */
    private Piece withGap(StoredPiece stored, Optional<StoredPiece> previous, long startOffset) {
      Piece piece = stored.piece();
      long generation = previous.map(it -> it.key().generation()).orElse(0L);
      long endOffset = previous.map(it -> it.piece().endOffset()).orElse(startOffset);
      return stored.origin().isEmpty() && piece.key().generation() == generation + 1
          ? piece.withBaseOffset(Math.min(piece.baseOffset(), endOffset))
          : piece;
    }

    Optional<StoredPiece> last(ObjectKey manifest, TierPointer pointer) {
      long end = pointer.endOffset();
      Predicate<StoredPiece> hasEpoch =
          stored ->
              pointer.lastEpoch() < 0
                  || stored.origin().stream().allMatch(it -> it.lastEpoch() == pointer.lastEpoch());
      return named(manifest.as(Kind.LOG), end)
          .or(
              () ->
                  newest(
                      manifest.folder(), end, hasEpoch.and(stored -> mayPrecede(stored, manifest))))
          .or(() -> nearest(manifest, end - 1));
    }

    private Optional<StoredPiece> before(StoredPiece next) {
      long end = next.piece().baseOffset();
      if (next.origin().isEmpty()) {
        return replacement(next.key(), end).or(() -> nearest(next.key(), end));
      }
      return next.origin()
          .get()
          .previousKey(next.key().folder())
          .flatMap(
              key ->
                  replacement(key, end).or(() -> named(key, end)).or(() -> nearest(key, end - 1)));
    }

    private Optional<StoredPiece> named(ObjectKey key, long endOffset) {
      return endingAt(key.folder(), endOffset).stream()
          .filter(stored -> stored.key().equals(key))
          .findAny();
    }

    /** A piece that was uploaded again, later than {@code key}. */
    private Optional<StoredPiece> replacement(ObjectKey key, long endOffset) {
      return newest(
          folder,
          endOffset,
          stored ->
              stored.isWhole()
                  && stored.mark().isPresent()
                  && stored.key().generation() > key.generation());
    }

    /** The last piece up to the offset that may precede {@code later}, in that key's folder. */
    private Optional<StoredPiece> nearest(ObjectKey later, long maxEndOffset) {
      for (long end : byEnd(later.folder()).headMap(maxEndOffset, true).descendingKeySet()) {
        Optional<StoredPiece> found =
            newest(
                later.folder(),
                end,
                stored -> mayPrecede(stored, later) && !mayBeUncommitted(stored, later));
        if (found.isPresent()) {
          return replacement(found.get().key(), end).or(() -> found);
        }
      }
      return Optional.empty();
    }

    /**
     * Older, or uploaded again. Another leader's piece of the same generation was never committed.
     */
    private boolean mayPrecede(StoredPiece stored, ObjectKey later) {
      ObjectKey key = stored.key();
      return key.generation() < later.generation()
          || (stored.mark().isPresent()
              && (key.generation() > later.generation()
                  || key.leaderEpoch() == later.leaderEpoch()));
    }

    /**
     * A deposed leader's last upload was never committed, and after an unclean election it has
     * other records. The next leader has used its generation again, or its offsets.
     */
    private boolean mayBeUncommitted(StoredPiece stored, ObjectKey later) {
      int leaderEpoch = stored.key().leaderEpoch();
      if (stored.mark().isEmpty() || leaderEpoch >= later.leaderEpoch()) {
        return false;
      }
      Piece piece = stored.piece();
      return stored.hasLaterRival()
          || possiblyWanted(byEnd(later.folder()).tailMap(piece.baseOffset(), false)).stream()
              .anyMatch(
                  other ->
                      other.key().leaderEpoch() > leaderEpoch
                          && other.piece().baseOffset() < piece.endOffset());
    }

    private Optional<StoredPiece> newest(
        String partitionFolder, long endOffset, Predicate<StoredPiece> fits) {
      return endingAt(partitionFolder, endOffset).stream()
          .filter(stored -> stored.key().generation() <= lastGeneration && fits.test(stored))
          .filter(stored -> stored.mark().map(isWanted::test).orElseGet(() -> !hasRival(stored)))
          .max(UPLOAD_ORDER);
    }

    private boolean hasRival(StoredPiece stored) {
      return contested
          .computeIfAbsent(stored.key().folder(), this::findContested)
          .contains(stored.key());
    }

    /** The pieces that share offsets with a piece that has other bytes and may be wanted, too. */
    private Set<ObjectKey> findContested(String partitionFolder) {
      var all = byEnd(partitionFolder);
      Set<ObjectKey> keys = new HashSet<>();
      for (StoredPiece stored : possiblyWanted(all)) {
        Piece piece = stored.piece();
        for (StoredPiece other :
            possiblyWanted(all.subMap(piece.baseOffset(), false, piece.endOffset(), true))) {
          if (other.checksum() != stored.checksum()) {
            keys.add(stored.key());
            keys.add(other.key());
          }
        }
      }
      return keys;
    }

    private List<StoredPiece> possiblyWanted(Map<Long, List<StoredPiece>> pieces) {
      return pieces.values().stream()
          .flatMap(List::stream)
          .filter(stored -> stored.mark().map(isWanted::test).orElse(true))
          .toList();
    }
  }
}
