package io.gofka.log.tier.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.metadata.image.Mark;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The part of a meta from which a lost manifest is made again.
 *
 * @param mark the latest of the cluster that has uploaded the piece
 * @param lastEpoch the leader epoch of the piece's last batch
 * @param previous the key of the piece before, or empty. It lacks the folder unless that differs,
 *     so that a folder can be copied.
 */
public record PieceOrigin(
    Mark mark, long baseOffset, int lastEpoch, long uploadedMs, String previous) {
  private static final int FIXED_BYTES = 8 + 8 + 8 + 4 + 8 + 4;

  public PieceOrigin {
    Envelope.require(baseOffset >= 0, "an offset is negative");
  }

  public static PieceOrigin of(Mark mark, Piece piece, int lastEpoch, Optional<Piece> previous) {
    String link =
        previous
            .map(Piece::key)
            .map(key -> key.folder().equals(piece.key().folder()) ? key.name() : key.toString())
            .orElse("");
    return new PieceOrigin(mark, piece.baseOffset(), lastEpoch, piece.uploadedMs(), link);
  }

  /**
   * @param folder in which the meta lies
   */
  public Optional<ObjectKey> previousKey(String folder) {
    return ObjectKey.parse(previous.contains("/") ? previous : folder + "/" + previous);
  }

  byte[] encode() {
    byte[] link = previous.getBytes(UTF_8);
    ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + link.length);
    out.putLong(mark.round()).putLong(mark.run());
    out.putLong(baseOffset).putInt(lastEpoch).putLong(uploadedMs);
    return out.putInt(link.length).put(link).array();
  }

  static PieceOrigin read(ByteBuffer in) {
    Mark mark = new Mark(in.getLong(), in.getLong());
    return new PieceOrigin(mark, in.getLong(), in.getInt(), in.getLong(), text(in));
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Envelope.count(in.getInt(), in.remaining())];
    in.get(bytes);
    return new String(bytes, UTF_8);
  }
}
