package io.gofka.log.tier.restore;

import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the uploads that may have offsets which a partition doesn't get. The reason doesn't matter:
 * even an upload that was never committed may be the last copy of acknowledged records.
 */
final class PassedOver {
  private static final int MAX_NAMED = 5;

  private final List<ObjectKey> uploads;
  private final List<Piece> listed;
  private final Set<ObjectKey> listedKeys;
  private final long listedGeneration;
  private final long logStartOffset;

  /**
   * @param uploads the folder's pieces, by the key of their batches
   * @param manifest the history's newest manifest that can be read
   * @param listedGeneration of that manifest; 0 without a manifest
   */
  PassedOver(List<ObjectKey> uploads, Optional<Manifest> manifest, long listedGeneration) {
    this.uploads = uploads;
    this.listed = manifest.map(Manifest::pieces).orElse(List.of());
    this.listedKeys = listed.stream().map(Piece::key).collect(Collectors.toSet());
    this.listedGeneration = listedGeneration;
    this.logStartOffset = manifest.map(Manifest::startOffset).orElse(0L);
  }

  /**
   * The generations whose metas are needed besides the manifest, usually none. Retention has
   * removed the uploads from before the manifest's pieces.
   */
  Set<Long> unlistedGenerations() {
    long first = listedKeys.stream().map(ObjectKey::generation).reduce(listedGeneration, Math::min);
    return unlisted()
        .map(ObjectKey::generation)
        .filter(generation -> generation >= first)
        .collect(Collectors.toSet());
  }

  /**
   * A sentence for each upload; empty if nothing is passed over.
   *
   * @param isLost whether an object of a piece of the manifest is lost
   * @param stored of all histories, at least those of the {@link #unlistedGenerations}
   */
  List<String> sentences(
      FoundPartition found, Predicate<Piece> isLost, List<StoredPiece> stored, History history) {
    List<String> all = new ArrayList<>();
    Stream<Piece> unlisted =
        stored.stream()
            .filter(it -> history.includes(it.mark()) && !listedKeys.contains(it.key()))
            .map(StoredPiece::piece)
            .filter(piece -> hasMissingOffsets(piece, found, isLost));
    // If the partition gets the manifest, another note tells what it lacks of the listed pieces.
    Stream<Piece> cutOff =
        listed.stream()
            .filter(it -> found.isManifestLost() && it.endOffset() > found.pointer().endOffset());
    Stream.concat(unlisted, cutOff)
        .sorted(Comparator.comparingLong(Piece::endOffset).reversed())
        .map(PassedOver::sentence)
        .forEach(all::add);
    withUnknownOffsets(stored)
        .forEach(key -> all.add("The upload " + key + " has no meta that can be read."));
    if (all.size() <= MAX_NAMED) {
      return all;
    }
    String more = "In all, " + all.size() + " uploads are left out.";
    return Stream.concat(all.stream().limit(MAX_NAMED), Stream.of(more)).toList();
  }

  private boolean hasMissingOffsets(Piece piece, FoundPartition found, Predicate<Piece> isLost) {
    long start = Math.max(piece.baseOffset(), logStartOffset);
    long end = piece.endOffset();
    if (start >= end) {
      return false;
    }
    return start < found.pointer().startOffset()
        || end > found.pointer().endOffset()
        || (!found.isManifestLost()
            && listed.stream()
                .filter(it -> it.baseOffset() < end && start < it.endOffset())
                .anyMatch(isLost));
  }

  /**
   * An upload without a meta was only interrupted if a manifest of a later generation omits it, or
   * if its leader has repeated it.
   */
  private Stream<ObjectKey> withUnknownOffsets(List<StoredPiece> stored) {
    Set<Attempt> known =
        Stream.concat(listedKeys.stream(), stored.stream().map(StoredPiece::key))
            .map(Attempt::of)
            .collect(Collectors.toSet());
    return unlisted()
        .filter(key -> key.generation() >= listedGeneration && !known.contains(Attempt.of(key)));
  }

  /** What a leader's attempts at one upload have in common. */
  private record Attempt(String folder, long generation, int leaderEpoch) {
    static Attempt of(ObjectKey key) {
      return new Attempt(key.folder(), key.generation(), key.leaderEpoch());
    }
  }

  private Stream<ObjectKey> unlisted() {
    return uploads.stream().filter(key -> !listedKeys.contains(key));
  }

  private static String sentence(Piece piece) {
    return "The upload %s with offsets %s to %s is left out, because it is incomplete or doesn't fit the other uploads."
        .formatted(piece.key(), piece.baseOffset(), piece.endOffset() - 1);
  }
}
