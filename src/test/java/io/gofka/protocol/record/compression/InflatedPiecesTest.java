package io.gofka.protocol.record.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Forms of the codecs that other clients write, and that Kafka's own don't. */
class InflatedPiecesTest {
  /** Text and noise, more than a block of any codec but the largest of lz4. */
  private static final byte[] CONTENT = new byte[700_000];

  static {
    new Random(4).nextBytes(CONTENT);
    Arrays.fill(CONTENT, 100_000, 500_000, (byte) 'x');
  }

  private static byte[] inflate(Codec codec, byte[] compressed) throws IOException {
    ByteBuffer direct = ByteBuffer.allocateDirect(compressed.length).put(compressed).flip();
    byte[] fromDirect = inflate(codec, direct);
    assertArrayEquals(fromDirect, inflate(codec, ByteBuffer.wrap(compressed)));
    return fromDirect;
  }

  private static byte[] inflate(Codec codec, ByteBuffer compressed) throws IOException {
    return read(codec.inflating(compressed));
  }

  private static byte[] read(InflatedPieces all) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (InflatedPieces pieces = all) {
      for (ByteBuffer piece = pieces.next(); piece.hasRemaining(); piece = pieces.next()) {
        byte[] copy = new byte[piece.remaining()];
        piece.get(copy);
        bytes.write(copy);
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] deflate(Codec codec, byte[] plain) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream deflating = Compression.of(codec).deflating(out)) {
      deflating.write(plain);
    }
    return out.toByteArray();
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  private static byte[] lz4(BLOCKSIZE blocks, FLG.Bits... flags) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream deflating =
        List.of(flags).contains(FLG.Bits.CONTENT_SIZE)
            ? new LZ4FrameOutputStream(out, blocks, CONTENT.length, flags)
            : new LZ4FrameOutputStream(out, blocks, flags)) {
      deflating.write(CONTENT);
    }
    return out.toByteArray();
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"NONE", "LZ4"})
  void severalStreamsAreReadAsOne(Codec codec) throws IOException {
    byte[] deflated = deflate(codec, CONTENT);
    assertArrayEquals(joined(CONTENT, CONTENT), inflate(codec, joined(deflated, deflated)));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void whatIsCutOffOrContinuedIsRefused(Codec codec) throws IOException {
    byte[] deflated = deflate(codec, CONTENT);
    assertArrayEquals(CONTENT, inflate(codec, deflated));
    for (int missing : new int[] {1, 4, 5, 9, 1000, deflated.length - 3, deflated.length}) {
      assertThrows(
          IOException.class,
          () -> inflate(codec, Arrays.copyOf(deflated, deflated.length - missing)),
          () -> missing + " bytes are missing");
    }
    assertThrows(IOException.class, () -> inflate(codec, joined(deflated, new byte[] {1, 2, 3})));
    assertArrayEquals(CONTENT, inflate(codec, deflated), "what is reused has forgotten all that");
  }

  @Test
  void lz4HasBlocksOfAllSizesAndChecksums() throws IOException {
    for (BLOCKSIZE blocks : BLOCKSIZE.values()) {
      FLG.Bits independent = FLG.Bits.BLOCK_INDEPENDENCE;
      assertArrayEquals(CONTENT, inflate(Codec.LZ4, lz4(blocks, independent)));
      byte[] checked =
          lz4(
              blocks,
              independent,
              FLG.Bits.CONTENT_CHECKSUM,
              FLG.Bits.BLOCK_CHECKSUM,
              FLG.Bits.CONTENT_SIZE);
      assertArrayEquals(CONTENT, inflate(Codec.LZ4, checked));
      checked[checked.length - 1] ^= 1;
      assertThrows(IOException.class, () -> inflate(Codec.LZ4, checked));
      checked[checked.length - 1] ^= 1;
      checked[checked.length / 2] ^= 1;
      assertThrows(IOException.class, () -> inflate(Codec.LZ4, checked));
    }
  }

  @Test
  void gzipMayNameItsFile() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream deflating = new GZIPOutputStream(out)) {
      deflating.write(CONTENT);
    }
    byte[] plain = out.toByteArray();
    byte[] header = Arrays.copyOf(plain, 10);
    header[3] = 0x04 | 0x08 | 0x10 | 0x02; // Extra field, name, comment, header checksum.
    byte[] fields = {3, 0, 7, 7, 7, 'n', 0, 'c', 0, 1, 2};
    byte[] rest = Arrays.copyOfRange(plain, 10, plain.length);
    assertArrayEquals(CONTENT, inflate(Codec.GZIP, joined(header, fields, rest)));
  }

  @Test
  void zstdMayAnnounceItsSize() throws IOException {
    assertArrayEquals(CONTENT, inflate(Codec.ZSTD, Zstd.compress(CONTENT)));
  }

  @Test
  void olderZstdLibraryInflatesTheSame() throws IOException {
    byte[] compressed = deflate(Codec.ZSTD, CONTENT);
    assertArrayEquals(CONTENT, read(new OlderZstdPieces(ByteBuffer.wrap(compressed))));
    byte[] two = joined(compressed, compressed);
    assertArrayEquals(joined(CONTENT, CONTENT), read(new OlderZstdPieces(ByteBuffer.wrap(two))));
    byte[] half = Arrays.copyOf(compressed, compressed.length / 2);
    assertThrows(IOException.class, () -> read(new OlderZstdPieces(ByteBuffer.wrap(half))));
    byte[] noise = Arrays.copyOf(CONTENT, 1_000);
    assertThrows(IOException.class, () -> read(new OlderZstdPieces(ByteBuffer.wrap(noise))));
  }
}
