package io.gofka.log.tier.format;

import io.gofka.common.ApiException;
import io.gofka.metadata.image.Mark;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All that one partition has in the bucket, and what a restore needs to create its topic. The
 * generation and the writer's leader epoch are in its key.
 *
 * @param startOffset the log's start when it was written; the pointer's may be higher
 * @param endOffset after the last batch that was uploaded, also if retention has removed it
 * @param lastEpoch the leader epoch of that batch, -1 if that is unknown
 * @param pieces without a hole from the start to the end
 * @param mark the writer's latest; without a mark, the object has the format of release 0.2.0
 */
public record Manifest(
    Topic topic,
    long startOffset,
    long endOffset,
    int lastEpoch,
    List<Piece> pieces,
    Optional<Mark> mark) {
  public static final int MAX_PIECES = 100_000;

  /** No manifest is larger; one with the most pieces has about 2 MB. */
  public static final int MAX_BYTES = 16 << 20;

  /**
   * @param settings those that are set for the topic itself
   */
  public record Topic(
      String name, int partitionCount, int replicationFactor, Map<String, String> settings) {
    public Topic {
      settings = Map.copyOf(settings);
      Envelope.require(partitionCount > 0, "its topic has no partition");
      Envelope.require(replicationFactor > 0, "its topic has no replica");
    }
  }

  public Manifest {
    pieces = List.copyOf(pieces);
    Envelope.require(startOffset >= 0 && endOffset >= 0, "an offset is negative");
    long covered = endOffset;
    for (int i = pieces.size() - 1; i >= 0; i--) {
      Envelope.require(pieces.get(i).endOffset() == covered, "its pieces have a hole");
      covered = pieces.get(i).baseOffset();
    }
    Envelope.require(covered <= startOffset, "its pieces begin after its start");
  }

  public Manifest(
      Topic topic, long startOffset, long endOffset, int lastEpoch, List<Piece> pieces) {
    this(topic, startOffset, endOffset, lastEpoch, pieces, Optional.empty());
  }

  /** Of a partition that has uploaded nothing. */
  public static Manifest empty(Topic topic) {
    return new Manifest(topic, 0, 0, -1, List.of());
  }

  /** The pieces that end after {@code offset}: a read at that offset begins in the first. */
  public List<Piece> from(long offset) {
    return pieces.subList(first(piece -> piece.endOffset() > offset), pieces.size());
  }

  /** Without the pieces that end after {@code offset}, which a restore may have left out. */
  public Manifest until(long offset) {
    List<Piece> kept = pieces.subList(0, first(piece -> piece.endOffset() > offset));
    return kept.size() == pieces.size()
        ? this
        : new Manifest(topic, startOffset, pieces.get(kept.size()).baseOffset(), -1, kept, mark);
  }

  public Manifest withLastEpoch(int epoch) {
    return new Manifest(topic, startOffset, endOffset, epoch, pieces, mark);
  }

  /** Index of the first piece that passes a test which all later ones pass, too. */
  private int first(Predicate<Piece> test) {
    Comparator<Piece> neverEqual = (piece, _) -> test.test(piece) ? 1 : -1;
    return -Collections.binarySearch(pieces, null, neverEqual) - 1;
  }

  public byte[] encode(ObjectKey key) {
    return ManifestBytes.encode(key, this);
  }

  /**
   * @throws ApiException KAFKA_STORAGE_ERROR, with a sentence that names the object
   */
  public static Manifest decode(ObjectKey key, ByteBuffer object) {
    return ManifestBytes.decode(key, object);
  }
}
