package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.protocol.WireException;
import io.gofka.protocol.WireReader;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The values in {@code APP.queries}, whose records have no key: a kind (1 byte), the id of the
 * asking process (16), its number of the question (8), and the fields of the kind. Bytes and texts
 * have their length (4) in front. A later release may add kinds, and fields at the end.
 *
 * <p>Any client may have written them, so all that is read is checked.
 */
final class QueryRecords {
  /** A full page is one piece. A single larger value is cut, so that any producer takes it. */
  static final int PIECE_BYTES = Page.MAX_BYTES + 1;

  private static final int MAX_TEXT_LENGTH = 1000;

  private static final byte QUESTION = 1;
  private static final byte PIECE = 2;
  private static final byte REFUSAL = 3;

  /** How a range ends. */
  private static final byte ONE_KEY = 0;

  private static final byte NO_END = 1;
  private static final byte END_FOLLOWS = 2;

  private QueryRecords() {}

  /** Stays the same when a question is asked again. */
  record QuestionId(UUID asker, long number) {}

  sealed interface Message {
    QuestionId id();
  }

  /**
   * @param replyTo the partition for the answer
   */
  record Asked(QuestionId id, int replyTo, Question question) implements Message {}

  /**
   * Part of an encoded page.
   *
   * @param answer tells the pieces of two answers to one question apart
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Piece(QuestionId id, long answer, int pageBytes, int offset, byte[] bytes)
      implements Message {}

  record Refusal(QuestionId id, String reason) implements Message {}

  static byte[] encode(Message message) {
    ByteBuf out =
        Unpooled.buffer()
            .writeByte(kindOf(message))
            .writeLong(message.id().asker().getMostSignificantBits())
            .writeLong(message.id().asker().getLeastSignificantBits())
            .writeLong(message.id().number());
    switch (message) {
      case Asked(_, int replyTo, Question question) -> {
        TopicPartition changelog = question.changelog();
        write(out.writeInt(replyTo), changelog.topic().getBytes(StandardCharsets.UTF_8));
        write(out.writeInt(changelog.partition()), question.range());
      }
      case Piece piece -> {
        out.writeLong(piece.answer()).writeInt(piece.pageBytes()).writeInt(piece.offset());
        write(out, piece.bytes());
      }
      case Refusal(_, String reason) -> write(out, reason.getBytes(StandardCharsets.UTF_8));
    }
    return ByteBufUtil.getBytes(out);
  }

  private static byte kindOf(Message message) {
    return switch (message) {
      case Asked _ -> QUESTION;
      case Piece _ -> PIECE;
      case Refusal _ -> REFUSAL;
    };
  }

  private static void write(ByteBuf out, KeyRange range) {
    write(out, range.from().array());
    if (range.isOneKey() || range.to().isEmpty()) {
      out.writeByte(range.isOneKey() ? ONE_KEY : NO_END);
    } else {
      write(out.writeByte(END_FOLLOWS), range.to().orElseThrow().array());
    }
  }

  private static void write(ByteBuf out, byte[] bytes) {
    out.writeInt(bytes.length).writeBytes(bytes);
  }

  /**
   * @return empty for an answer to somebody other than {@code reader}
   * @throws WireException when the value is none of this release
   */
  static Optional<Message> decode(byte[] value, UUID reader) {
    WireReader in = reader(Unpooled.wrappedBuffer(value == null ? new byte[0] : value), "Record");
    byte kind = in.int8("kind");
    var id = new QuestionId(in.uuid("asker"), in.int64("number"));
    if ((kind == PIECE || kind == REFUSAL) && !id.asker().equals(reader)) {
      return Optional.empty();
    }
    return Optional.of(
        switch (kind) {
          case QUESTION ->
              new Asked(
                  id,
                  in.int32("replyTo"),
                  new Question(
                      new TopicPartition(text(in, "changelog"), in.int32("partition")), range(in)));
          case PIECE ->
              new Piece(
                  id, in.int64("answer"), in.int32("size"), in.int32("offset"), bytes(in, "piece"));
          case REFUSAL -> new Refusal(id, text(in, "reason"));
          default -> throw new WireException("unknown kind " + kind);
        });
  }

  private static KeyRange range(WireReader in) {
    Bytes from = new Bytes(bytes(in, "from"));
    return switch (in.int8("end")) {
      case ONE_KEY -> KeyRange.only(from);
      case NO_END -> new KeyRange(from, Optional.empty());
      case END_FOLLOWS -> KeyRange.of(from, new Bytes(bytes(in, "to")));
      default -> throw new WireException("unknown end of a range");
    };
  }

  /** A page is whether it has more (1 byte), then key and value of each entry. */
  static List<Piece> cut(Page page, QuestionId id, long answer) {
    ByteBuf out = Unpooled.buffer().writeBoolean(page.hasMore());
    for (StateEntry entry : page.entries()) {
      write(out, entry.key().array());
      write(out, entry.value());
    }
    byte[] whole = ByteBufUtil.getBytes(out);
    List<Piece> pieces = new ArrayList<>();
    for (int offset = 0; offset < whole.length; offset += PIECE_BYTES) {
      int end = Math.min(whole.length, offset + PIECE_BYTES);
      pieces.add(
          new Piece(id, answer, whole.length, offset, Arrays.copyOfRange(whole, offset, end)));
    }
    return pieces;
  }

  /**
   * @throws WireException when the pieces are no page of this range; a scan might then never end
   */
  static Page join(List<Piece> pieces, KeyRange range) {
    ByteBuf whole =
        Unpooled.wrappedBuffer(pieces.stream().map(Piece::bytes).toArray(byte[][]::new));
    WireReader in = reader(whole, "Page");
    boolean hasMore = in.bool("hasMore");
    List<StateEntry> entries = new ArrayList<>();
    for (KeyRange rest = range; whole.isReadable(); ) {
      Bytes key = new Bytes(bytes(in, "key"));
      if (key.compareTo(rest.from()) < 0 || rest.endsBefore(key)) {
        throw new WireException("a key is out of order, or wasn't asked for");
      }
      entries.add(new StateEntry(key, bytes(in, "value")));
      rest = rest.after(key);
    }
    if (entries.isEmpty() ? hasMore : entries.size() > 1 && pieces.size() > 1) {
      throw new WireException("a page has " + entries.size() + " entries, which can't be");
    }
    return new Page(entries, hasMore);
  }

  private static WireReader reader(ByteBuf in, String what) {
    return new WireReader(in, what, (short) 0, (short) 0, (short) 0);
  }

  private static byte[] bytes(WireReader in, String name) {
    return ByteBufUtil.getBytes(in.bytes(false, false, name));
  }

  private static String text(WireReader in, String name) {
    byte[] bytes = bytes(in, name);
    return new String(bytes, 0, Math.min(bytes.length, MAX_TEXT_LENGTH), StandardCharsets.UTF_8)
        .replaceAll("\\p{Cntrl}", " ");
  }
}
