package io.gofka.log.tier.restore;

import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a restore needs of one partition's manifest, which can be megabytes long.
 *
 * @param topic empty without a manifest
 * @param writtenMs of the manifest, by the bucket's clock
 * @param notes sentences about what is missing or in doubt
 * @param isManifestLost whether the new leader has to make the pointer's manifest again
 * @param hasOtherHistory whether later uploads of a cluster with the same id are left out
 * @param hasPassedOverUploads whether uploads are left out that may have the missing offsets
 */
public record FoundPartition(
    int index,
    Optional<Manifest.Topic> topic,
    long writtenMs,
    RestoredPartition pointer,
    Pieces pieces,
    List<String> notes,
    boolean isManifestLost,
    boolean hasOtherHistory,
    boolean hasPassedOverUploads) {
  /**
   * @param firstMs from which the retention of a first piece counts; the earliest of all partitions
   * @param laterBytes after a first piece, which retention by size counts; the most of all
   *     partitions
   * @param folders those of topics
   */
  public record Pieces(
      long sizeBytes,
      long laterBytes,
      long firstMs,
      long latestMs,
      long uploadedMs,
      List<String> folders) {
    static final Pieces NONE = new Pieces(0, -1, Long.MAX_VALUE, -1, -1, List.of());

    Pieces plus(Pieces other) {
      return new Pieces(
          sizeBytes + other.sizeBytes,
          Math.max(laterBytes, other.laterBytes),
          Math.min(firstMs, other.firstMs),
          Math.max(latestMs, other.latestMs),
          Math.max(uploadedMs, other.uploadedMs),
          Stream.concat(folders.stream(), other.folders.stream()).distinct().toList());
    }
  }

  public static FoundPartition none(int index) {
    return new FoundPartition(
        index,
        Optional.empty(),
        0,
        new RestoredPartition(),
        Pieces.NONE,
        List.of(),
        false,
        false,
        false);
  }

  static FoundPartition of(int index, TierPointer it, List<Piece> kept) {
    ObjectKey key = ObjectKey.parse(it.manifest()).orElseThrow();
    var pointer =
        new RestoredPartition()
            .manifest(key.toString())
            .generation(key.generation())
            .leaderEpoch(key.leaderEpoch())
            .startOffset(it.startOffset())
            .endOffset(it.endOffset())
            .lastEpoch(it.lastEpoch());
    long laterBytes = kept.stream().skip(1).mapToLong(Piece::sizeBytes).sum();
    Pieces sum = Pieces.NONE;
    for (Piece piece : kept) {
      String folder = piece.key().folder();
      var topic = List.of(folder.substring(0, Math.max(0, folder.lastIndexOf('/'))));
      long firstMs = kept.get(0).newestMs();
      sum =
          sum.plus(
              new Pieces(
                  piece.sizeBytes(),
                  laterBytes,
                  firstMs,
                  piece.maxTimestampMs(),
                  piece.uploadedMs(),
                  topic));
    }
    return new FoundPartition(
        index, Optional.empty(), 0, pointer, sum, List.of(), false, false, false);
  }

  FoundPartition withProblem(String why) {
    long start = pointer.startOffset();
    String has =
        records() == 0
            ? "is empty, and begins at offset " + start
            : "has only offsets " + start + " to " + (pointer.endOffset() - 1);
    return withNote("Partition " + index + " " + has + ". " + why);
  }

  FoundPartition withNote(String note) {
    List<String> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
    return new FoundPartition(
        index,
        topic,
        writtenMs,
        pointer,
        pieces,
        all,
        isManifestLost,
        hasOtherHistory,
        hasPassedOverUploads);
  }

  FoundPartition withTopic(Optional<Manifest.Topic> stored, long storedMs) {
    return new FoundPartition(
        index,
        stored,
        storedMs,
        pointer,
        pieces,
        notes,
        isManifestLost,
        hasOtherHistory,
        hasPassedOverUploads);
  }

  FoundPartition withLostManifest() {
    return new FoundPartition(
        index,
        topic,
        writtenMs,
        pointer,
        pieces,
        notes,
        true,
        hasOtherHistory,
        hasPassedOverUploads);
  }

  FoundPartition withOtherHistory() {
    return new FoundPartition(
        index,
        topic,
        writtenMs,
        pointer,
        pieces,
        notes,
        isManifestLost,
        true,
        hasPassedOverUploads);
  }

  FoundPartition withPassedOverUploads() {
    return new FoundPartition(
        index, topic, writtenMs, pointer, pieces, notes, isManifestLost, hasOtherHistory, true);
  }

  /** Whether the folder has uploads that the pointer leaves out, and that may be needed. */
  public boolean hasOtherUploads() {
    return hasOtherHistory || hasPassedOverUploads;
  }

  public boolean hasUploads() {
    return !pointer.manifest().isEmpty();
  }

  public long records() {
    return Math.max(0, pointer.endOffset() - pointer.startOffset());
  }

  public TierPointer tierPointer() {
    return hasUploads()
        ? new TierPointer(
            pointer.generation(),
            pointer.manifest(),
            pointer.startOffset(),
            pointer.endOffset(),
            pointer.lastEpoch())
        : TierPointer.EMPTY;
  }
}
