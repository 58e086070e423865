package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A file that is always replaced atomically: eight bytes for its kind and version, the CRC-32C of
 * everything after it, the length of the content, the content.
 *
 * <p>New content is written to a temporary file, synced, and renamed. So the file is never
 * incomplete, and any error in it means damage.
 */
public final class SealedFile {
  private static final int MAGIC_BYTES = 8;
  private static final int HEADER_BYTES = MAGIC_BYTES + 8;

  /** A larger length means damage; no cluster has that much metadata. */
  public static final int MAX_CONTENT_BYTES = 1 << 30;

  private SealedFile() {}

  /** Replaces the content; returns when the rename is on disk. */
  static void write(Disk disk, String name, String magic, List<ByteBuf> content)
      throws IOException {

    List<ByteBuf> all = new ArrayList<>(content);
    all.add(0, header(magic, content));
    String temporary = name + Disk.TEMPORARY;
    try (DiskFile file = disk.openToWrite(temporary)) {
      file.truncate(0);
      long position = 0;
      for (ByteBuf part : all) {
        file.write(part, part.readerIndex(), part.readableBytes(), position);
        position += part.readableBytes();
      }
      file.sync();
    }
    disk.rename(temporary, name);
    disk.syncFolder(Disk.ROOT);
  }

  /**
   * The content; empty when there is no such file.
   *
   * @throws LogDamagedException when the file is damaged
   */
  static Optional<ByteBuf> read(Disk disk, String name, String magic) throws IOException {
    String path = disk.description() + "/" + name;
    Optional<byte[]> all;
    try {
      all = disk.readStart(name, HEADER_BYTES + MAX_CONTENT_BYTES + 1);
    } catch (IOException failure) {
      // This throws for a lack of permissions or file descriptors, which is no damage.
      disk.openUncached(name).close();
      throw LogDamagedException.unreadable(path, failure);
    }
    if (all.isEmpty()) {
      return Optional.empty();
    }
    if (all.get().length > HEADER_BYTES + MAX_CONTENT_BYTES) {
      throw damaged(path, String.format(Locale.ROOT, "has %d bytes", disk.size(name)));
    }
    return Optional.of(unseal(path, magic, all.get()));
  }

  /** The bytes of a file with this content. */
  public static byte[] seal(String magic, ByteBuf content) {
    return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(header(magic, List.of(content)), content));
  }

  private static ByteBuf header(String magic, List<ByteBuf> content) {
    List<ByteBuffer> parts = content.stream().map(ByteBuf::nioBuffer).toList();
    int length = parts.stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact);
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.put(magic.getBytes(StandardCharsets.US_ASCII));
    header.putInt(0).putInt(length);
    header.putInt(MAGIC_BYTES, crc(header, parts));
    return Unpooled.wrappedBuffer(header.flip());
  }

  /**
   * The content of a file.
   *
   * @param path for messages
   */
  public static ByteBuf unseal(String path, String magic, byte[] file) throws LogDamagedException {
    if (file.length < HEADER_BYTES) {
      throw damaged(path, "has " + file.length + " bytes");
    }
    ByteBuffer all = ByteBuffer.wrap(file);
    byte[] kind = new byte[MAGIC_BYTES];
    all.get(0, kind);
    if (!new String(kind, StandardCharsets.US_ASCII).equals(magic)) {
      throw damaged(path, "doesn't begin with " + magic);
    }
    int length = all.getInt(MAGIC_BYTES + 4);
    if (length != all.limit() - HEADER_BYTES) {
      throw damaged(path, "has a wrong length");
    }
    ByteBuffer content = all.slice(HEADER_BYTES, length);
    if (all.getInt(MAGIC_BYTES) != crc(all, List.of(content))) {
      throw damaged(path, "has a wrong CRC");
    }
    return Unpooled.wrappedBuffer(content);
  }

  private static int crc(ByteBuffer header, List<ByteBuffer> content) {
    CRC32C crc = new CRC32C();
    crc.update(header.slice(MAGIC_BYTES + 4, 4));
    content.forEach(part -> crc.update(part.duplicate()));
    return (int) crc.getValue();
  }

  private static LogDamagedException damaged(String path, String how) {
    return new LogDamagedException(path + " is damaged: it " + how);
  }
}
