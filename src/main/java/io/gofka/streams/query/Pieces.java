package io.gofka.streams.query;

import io.gofka.streams.query.QueryRecords.Piece;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the answers that come in several records. One with a gap is asked for again. */
final class Pieces {
  /** Beyond it, the oldest answers are given up. */
  private static final long MAX_BYTES = 4L * Responder.MAX_ENTRY_BYTES;

  /** By the number of the question. Each piece is a full one. */
  private final Map<Long, List<Piece>> begun = new LinkedHashMap<>();

  private long count;

  /** Returns all pieces of an answer, with its last one. */
  Optional<List<Piece>> add(Piece piece) {
    long question = piece.id().number();
    List<Piece> before = piece.offset() == 0 ? List.of() : begun.get(question);
    if (before == null
        || piece.offset() != before.size() * QueryRecords.PIECE_BYTES
        || (!before.isEmpty() && before.get(0).answer() != piece.answer())) {
      return Optional.empty();
    }
    List<Piece> pieces = new ArrayList<>(before);
    pieces.add(piece);
    forget(question);
    if (piece.offset() + piece.bytes().length == piece.pageBytes()) {
      return Optional.of(pieces);
    }
    if (piece.bytes().length == QueryRecords.PIECE_BYTES) {
      begun.put(question, pieces);
      count += pieces.size();
    }
    while (count * QueryRecords.PIECE_BYTES > MAX_BYTES) {
      forget(begun.keySet().iterator().next());
    }
    return Optional.empty();
  }

  void forget(long question) {
    List<Piece> pieces = begun.remove(question);
    count -= pieces == null ? 0 : pieces.size();
  }
}
