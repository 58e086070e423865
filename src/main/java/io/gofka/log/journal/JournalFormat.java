package io.gofka.log.journal;

import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * The bytes of a journal's files, big-endian. The header and each block are padded to whole pages,
 * so that a torn write can't damage an earlier block.
 *
 * <pre>
 * header: CRC-32C (4) of the rest, version (4), salt (8)
 * block:  salt (8), CRC-32C (4) of the rest, length (4) without the padding,
 *         sequence number (8), first needed sequence number (8), entries
 * </pre>
 *
 * <p>The salt is random, and the same in both files. So no record's value can pass for a block.
 */
final class JournalFormat {
  static final int FILES = 2;
  static final int PAGE_BYTES = 4096;
  static final int BLOCK_HEADER_BYTES = 32;

  /** Above the entries that may wait for a write, and so above any valid length. */
  static final int MAX_BLOCK_BYTES = 16 << 20;

  /** A start reads no more of a file. */
  static final int MAX_READ_BYTES = 2 * Journal.MAX_FILE_BYTES;

  private static final int VERSION = 0;
  private static final int HEADER_BYTES = 16;
  private static final int CRC_AT = 8;
  private static final int LENGTH_AT = 12;
  private static final int SEQUENCE_AT = 16;
  private static final int FIRST_NEEDED_AT = 24;

  private JournalFormat() {}

  /**
   * @param firstNeeded a checkpoint has made all earlier blocks unnecessary
   * @param length with the header, without the padding
   */
  record BlockHeader(long sequence, long firstNeeded, int length) {}

  static String name(int file) {
    return LogFiles.JOURNAL + file;
  }

  static int padded(int length) {
    return Math.ceilDiv(length, PAGE_BYTES) * PAGE_BYTES;
  }

  static byte[] header(long salt) {
    ByteBuf page = Unpooled.wrappedBuffer(new byte[PAGE_BYTES]);
    page.setInt(4, VERSION).setLong(8, salt).setInt(0, crc(page, 4, HEADER_BYTES));
    return page.array();
  }

  /** Empty if the header is damaged. */
  static OptionalLong salt(DiskFile file) throws IOException {
    ByteBuf header = read(file, 0, HEADER_BYTES);
    return header.readableBytes() == HEADER_BYTES
            && header.getInt(0) == crc(header, 4, HEADER_BYTES)
            && header.getInt(4) == VERSION
        ? OptionalLong.of(header.getLong(8))
        : OptionalLong.empty();
  }

  /** A block without entries, to which {@link JournalEntry#write} appends. */
  static ByteBuf newBlock() {
    return Unpooled.buffer(2 * PAGE_BYTES).writerIndex(BLOCK_HEADER_BYTES);
  }

  /** The same, in the memory of a written block, unless most of that memory was unused. */
  static ByteBuf newBlockIn(ByteBuf written) {
    return written.writerIndex() < written.capacity() / 8
        ? newBlock()
        : written.writerIndex(BLOCK_HEADER_BYTES);
  }

  /** Fills in the block's header, and pads the block. */
  static void seal(ByteBuf block, long salt, long sequence, long firstNeeded) {
    int length = block.writerIndex();
    block
        .setLong(0, salt)
        .setInt(LENGTH_AT, length)
        .setLong(SEQUENCE_AT, sequence)
        .setLong(FIRST_NEEDED_AT, firstNeeded)
        .setInt(CRC_AT, crc(block, LENGTH_AT, length))
        .writeZero(padded(length) - length);
  }

  /** The block that begins at the position; empty if there is none, or it is damaged. */
  static Optional<ByteBuf> blockAt(DiskFile file, int position, long salt) throws IOException {
    ByteBuf page = read(file, position, PAGE_BYTES);
    if (page.readableBytes() < BLOCK_HEADER_BYTES || page.getLong(0) != salt) {
      return Optional.empty();
    }
    int length = page.getInt(LENGTH_AT);
    if (length < BLOCK_HEADER_BYTES || length > MAX_BLOCK_BYTES) {
      return Optional.empty();
    }
    ByteBuf block = length <= PAGE_BYTES ? page : read(file, position, length);
    return block.readableBytes() >= length && block.getInt(CRC_AT) == crc(block, LENGTH_AT, length)
        ? Optional.of(block.setIndex(BLOCK_HEADER_BYTES, length))
        : Optional.empty();
  }

  static BlockHeader headerOf(ByteBuf block) {
    return new BlockHeader(
        block.getLong(SEQUENCE_AT), block.getLong(FIRST_NEEDED_AT), block.getInt(LENGTH_AT));
  }

  /** Fewer bytes if the file ends. */
  static ByteBuf read(DiskFile file, int position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    file.read(bytes, position);
    return Unpooled.wrappedBuffer(bytes.flip());
  }

  private static int crc(ByteBuf bytes, int from, int to) {
    var crc = new CRC32C();
    crc.update(bytes.nioBuffer(from, to - from));
    return (int) crc.getValue();
  }
}
