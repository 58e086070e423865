package io.gofka.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.backup.BackupException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** The bytes around the body of every object. */
final class Frame {
  private static final short VERSION = 1;
  private static final byte[] MAGIC = "GOFKABAK".getBytes(UTF_8);
  private static final int FIXED_BYTES = MAGIC.length + Short.BYTES + 2 * Integer.BYTES;

  private Frame() {}

  static byte[] write(String key, int bodyBytes, Consumer<ByteBuffer> body) {
    byte[] name = key.getBytes(UTF_8);
    ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + name.length + bodyBytes);
    body.accept(out.put(MAGIC).putShort(VERSION).putInt(name.length).put(name));
    byte[] bytes = out.array();
    out.putInt(checksum(bytes));
    return bytes;
  }

  /**
   * Returns the body.
   *
   * @throws BackupException if the object is damaged or newer
   */
  static ByteBuf read(String key, byte[] bytes) {
    if (bytes.length < FIXED_BYTES
        || !Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw damaged(key, "it doesn't begin like an object of a backup");
    }
    ByteBuf in = Unpooled.wrappedBuffer(bytes);
    int end = bytes.length - Integer.BYTES;
    if (in.getInt(end) != checksum(bytes)) {
      throw damaged(key, "its checksum is wrong");
    }
    short version = in.writerIndex(end).skipBytes(MAGIC.length).readShort();
    if (version != VERSION) {
      throw new BackupException(
          BackupException.Kind.BACKUP_NEWER,
          "%s has format version %s, and this release reads version %s. Use a later release of Gofka."
              .formatted(key, version, VERSION));
    }
    byte[] name = key.getBytes(UTF_8);
    if (in.readInt() != name.length
        || !in.isReadable(name.length)
        || !in.readSlice(name.length).equals(Unpooled.wrappedBuffer(name))) {
      throw damaged(key, "it was written under another name");
    }
    return in.slice();
  }

  private static int checksum(byte[] object) {
    var crc = new CRC32C();
    crc.update(object, 0, object.length - Integer.BYTES);
    return (int) crc.getValue();
  }

  static BackupException damaged(String key, String why) {
    return new BackupException(
        BackupException.Kind.BACKUP_DAMAGED, key + " is damaged: " + why + ".");
  }
}
