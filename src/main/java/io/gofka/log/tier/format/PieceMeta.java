package io.gofka.log.tier.format;

import io.gofka.common.ApiException;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What readers of a piece need beside its batches, and what a replica needs to begin at its end.
 *
 * @param chunks at least one
 * @param aborted the aborted transactions that overlap the piece, in the order of their markers.
 *     That includes a transaction whose marker comes later, and a transaction that stays open
 *     through the piece without a batch in it. The piece's other transactions were committed.
 * @param producers a snapshot of {@link ProducerState} at the piece's end; never changed
 * @param origin without it, the object has the format of release 0.2.0
 */
@SuppressWarnings("ArrayRecordComponent")
public record PieceMeta(
    List<Chunk> chunks,
    List<AbortedTransaction> aborted,
    byte[] producers,
    Optional<PieceOrigin> origin) {
  /** Enough for a piece of nothing but aborted transactions, with the most producers of a log. */
  public static final int MAX_BYTES = 64 << 20;

  private static final int MAGIC = 0x47545031;
  private static final int CHUNK_BYTES = 8 + 4 + 8 + 4;

  /**
   * Whole batches, which are downloaded and checked together. An offset is in the first chunk that
   * ends after it.
   *
   * @param position within the piece
   * @param crc CRC-32C of all its bytes
   */
  public record Chunk(long endOffset, int position, int sizeBytes, long maxTimestampMs, int crc) {}

  public PieceMeta {
    chunks = List.copyOf(chunks);
    aborted = List.copyOf(aborted);
    Envelope.require(!chunks.isEmpty(), "it has no chunk");
  }

  public PieceMeta(List<Chunk> chunks, List<AbortedTransaction> aborted, byte[] producers) {
    this(chunks, aborted, producers, Optional.empty());
  }

  public PieceMeta with(PieceOrigin known) {
    return new PieceMeta(chunks, aborted, producers, Optional.of(known));
  }

  /** The manifest's entry for the piece that this describes. */
  public Piece piece(ObjectKey key, long baseOffset, long uploadedMs) {
    Chunk last = chunks.get(chunks.size() - 1);
    return new Piece(
        key,
        baseOffset,
        last.endOffset(),
        Math.addExact(last.position(), last.sizeBytes()),
        Envelope.BYTES + bodyBytes(),
        chunks.stream().mapToLong(Chunk::maxTimestampMs).max().orElseThrow(),
        uploadedMs);
  }

  /** Whether the transaction that this producer has open at the piece's end was aborted later. */
  public boolean abortsLater(long producerId) {
    return laterAborts().stream().anyMatch(abort -> abort.producerId() == producerId);
  }

  /** The aborted transactions that are open at the piece's end. */
  public List<AbortedTransaction> laterAborts() {
    long endOffset = endOffset();
    return aborted.stream().filter(abort -> abort.lastOffset() >= endOffset).toList();
  }

  public long endOffset() {
    return chunks.get(chunks.size() - 1).endOffset();
  }

  /**
   * @param key of this meta, for the error
   * @param timestampMs wall clock
   * @throws ApiException KAFKA_STORAGE_ERROR when the snapshot can't be read
   */
  public ProducerState producerState(ObjectKey key, long timestampMs, ProducerMemory memory) {
    return ProducerState.decode(producers, timestampMs, memory)
        .orElseThrow(() -> new DamagedObjectException(key, "its producers can't be read"));
  }

  public byte[] encode(ObjectKey key) {
    ByteBuffer out = ByteBuffer.allocate(bodyBytes());
    origin.ifPresent(known -> out.put(known.encode()));
    out.putInt(chunks.size());
    for (Chunk chunk : chunks) {
      out.putLong(chunk.endOffset()).putInt(chunk.sizeBytes());
      out.putLong(chunk.maxTimestampMs()).putInt(chunk.crc());
    }
    out.putInt(aborted.size());
    aborted.forEach(transaction -> transaction.write(out));
    return Envelope.wrap(key, origin.isEmpty() ? MAGIC : MAGIC + 1, out.put(producers).flip());
  }

  private int bodyBytes() {
    int tables = chunks.size() * CHUNK_BYTES + aborted.size() * AbortedTransaction.BYTES;
    return 2 * Integer.BYTES
        + tables
        + producers.length
        + origin.map(known -> known.encode().length).orElse(0);
  }

  /**
   * @throws ApiException KAFKA_STORAGE_ERROR, with a sentence that names the object
   */
  public static PieceMeta decode(Piece piece, ByteBuffer object) {
    PieceMeta meta = decode(piece.metaKey(), object);
    if (meta.chunks.get(0).endOffset() <= piece.baseOffset()
        || !meta.piece(piece.key(), piece.baseOffset(), piece.uploadedMs()).equals(piece)) {
      throw new DamagedObjectException(piece.metaKey(), "it doesn't match the manifest");
    }
    return meta;
  }

  /** The same without a manifest to compare with. */
  public static PieceMeta decode(ObjectKey key, ByteBuffer object) {
    return Envelope.read(
        key,
        MAGIC,
        object,
        in -> read(Optional.empty(), in),
        in -> read(Optional.of(PieceOrigin.read(in)), in));
  }

  private static PieceMeta read(Optional<PieceOrigin> origin, ByteBuffer in) {
    List<Chunk> chunks = new ArrayList<>();
    long offset = origin.map(PieceOrigin::baseOffset).orElse(0L);
    int position = 0;
    for (int i = Envelope.count(in.getInt(), in.remaining() / CHUNK_BYTES); i > 0; i--) {
      Chunk chunk = new Chunk(in.getLong(), position, in.getInt(), in.getLong(), in.getInt());
      Envelope.require(chunk.endOffset() > offset && chunk.sizeBytes() > 0, "a chunk is empty");
      offset = chunk.endOffset();
      position = Math.addExact(position, chunk.sizeBytes());
      chunks.add(chunk);
    }
    List<AbortedTransaction> aborted = new ArrayList<>();
    for (int i = Envelope.count(in.getInt(), in.remaining()); i > 0; i--) {
      aborted.add(AbortedTransaction.read(in));
    }
    byte[] producers = new byte[in.remaining()];
    in.get(producers);
    return new PieceMeta(chunks, aborted, producers, origin);
  }
}
