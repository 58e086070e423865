package io.gofka.log.tier.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.metadata.image.Mark;
import io.gofka.protocol.record.Varints;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes and reads a {@link Manifest}; the package's documentation has the layout. */
final class ManifestBytes {
  private static final int MAGIC = 0x47544d31;
  private static final int MAX_SETTINGS = 10_000;

  private ManifestBytes() {}

  static byte[] encode(ObjectKey key, Manifest manifest) {
    ByteBuf out = Unpooled.buffer();
    manifest.mark().ifPresent(mark -> out.writeLong(mark.round()).writeLong(mark.run()));
    Topic topic = manifest.topic();
    write(out, topic.name());
    write(out, topic.partitionCount(), topic.replicationFactor(), topic.settings().size());
    for (var setting : new TreeMap<>(topic.settings()).entrySet()) {
      write(out, setting.getKey());
      write(out, setting.getValue());
    }
    List<Piece> pieces = manifest.pieces();
    long baseOffset = pieces.isEmpty() ? 0 : pieces.get(0).baseOffset();
    List<List<Piece>> folders = splitAtFolderChanges(pieces);
    write(out, manifest.startOffset(), manifest.endOffset(), manifest.lastEpoch());
    write(out, baseOffset, folders.size());
    Before before = new Before();
    for (List<Piece> inFolder : folders) {
      String folder = inFolder.get(0).key().folder();
      write(out, folder.equals(key.folder()) ? "" : folder);
      write(out, inFolder.size());
      for (Piece piece : inFolder) {
        ObjectKey its = piece.key();
        write(out, its.generation() - before.generation, its.leaderEpoch() - before.leaderEpoch);
        out.writeInt(its.random());
        write(out, piece.endOffset() - piece.baseOffset(), piece.sizeBytes(), piece.metaBytes());
        write(out, piece.maxTimestampMs() - before.maxMs, piece.uploadedMs() - before.uploadedMs);
        before = new Before(piece);
      }
    }
    byte[] object =
        Envelope.wrap(key, manifest.mark().isEmpty() ? MAGIC : MAGIC + 1, out.nioBuffer());
    out.release();
    return object;
  }

  private static List<List<Piece>> splitAtFolderChanges(List<Piece> pieces) {
    List<List<Piece>> parts = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= pieces.size(); to++) {
      if (to == pieces.size()
          || !pieces.get(to).key().folder().equals(pieces.get(from).key().folder())) {
        parts.add(pieces.subList(from, to));
        from = to;
      }
    }
    return parts;
  }

  static Manifest decode(ObjectKey key, ByteBuffer object) {
    return Envelope.read(
        key,
        MAGIC,
        object,
        in -> read(key, Optional.empty(), in),
        in -> read(key, Optional.of(new Mark(in.getLong(), in.getLong())), in));
  }

  private static Manifest read(ObjectKey key, Optional<Mark> mark, ByteBuffer in) {
    String name = text(in);
    int partitionCount = smallNumber(in);
    int replicationFactor = smallNumber(in);
    Map<String, String> settings = new TreeMap<>();
    for (int i = Envelope.count(number(in), MAX_SETTINGS); i > 0; i--) {
      settings.put(text(in), text(in));
    }
    Topic topic = new Topic(name, partitionCount, replicationFactor, settings);
    return new Manifest(topic, number(in), number(in), smallNumber(in), pieces(key, in), mark);
  }

  private static List<Piece> pieces(ObjectKey manifest, ByteBuffer in) {
    List<Piece> pieces = new ArrayList<>();
    long offset = number(in);
    Before before = new Before();
    for (int folders = Envelope.count(number(in), Manifest.MAX_PIECES); folders > 0; folders--) {
      String stored = text(in);
      String folder = stored.isEmpty() ? manifest.folder() : stored;
      for (int i = Envelope.count(number(in), Manifest.MAX_PIECES - pieces.size()); i > 0; i--) {
        long generation = before.generation + number(in);
        int leaderEpoch = Math.toIntExact(before.leaderEpoch + number(in));
        Piece piece =
            new Piece(
                new ObjectKey(folder, generation, leaderEpoch, in.getInt(), Kind.LOG),
                offset,
                offset + number(in),
                smallNumber(in),
                smallNumber(in),
                before.maxMs + number(in),
                before.uploadedMs + number(in));
        pieces.add(piece);
        offset = piece.endOffset();
        before = new Before(piece);
      }
    }
    return pieces;
  }

  /** The values to which a piece stores the difference. */
  private record Before(long generation, int leaderEpoch, long maxMs, long uploadedMs) {
    Before() {
      this(0, 0, 0, 0);
    }

    Before(Piece piece) {
      this(
          piece.key().generation(),
          piece.key().leaderEpoch(),
          piece.maxTimestampMs(),
          piece.uploadedMs());
    }
  }

  private static void write(ByteBuf out, long... numbers) {
    for (long number : numbers) {
      Varints.write(out, number);
    }
  }

  private static void write(ByteBuf out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    Varints.write(out, bytes.length);
    out.writeBytes(bytes);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Envelope.count(number(in), in.remaining())];
    in.get(bytes);
    return new String(bytes, UTF_8);
  }

  private static int smallNumber(ByteBuffer in) {
    return Math.toIntExact(number(in));
  }

  private static long number(ByteBuffer in) {
    long zigzag = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.get();
      zigzag |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
    }
    throw new IllegalArgumentException("a number in it has no end");
  }
}
