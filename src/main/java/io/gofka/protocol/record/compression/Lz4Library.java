package io.gofka.protocol.record.compression;

import java.util.Optional;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Chooses among the implementations of lz4-java. The jars for clients and for tests have that
 * library under another package name, where its native code can't work. They take {@link
 * ProjectLz4} if there is one, and otherwise the plain Java code, because Java warns of each
 * attempt to load native code, and of {@code Unsafe}.
 */
final class Lz4Library {
  private static final boolean IS_RELOCATED = LZ4Factory.class.getName().contains(".shaded.");
  private static final boolean IS_PLAIN_JAVA = IS_RELOCATED || CodecFiles.areAvoided();

  static final LZ4Factory CODECS =
      IS_PLAIN_JAVA ? LZ4Factory.safeInstance() : LZ4Factory.fastestInstance();

  private Lz4Library() {}

  /** Compresses the beginning of {@code in} as one block, and returns the compressed size. */
  static int compress(int level, byte[] in, int length, byte[] out) {
    if (ForArrays.PROJECT.isPresent()) {
      return ForArrays.PROJECT.get().compress(level, in, length, out);
    }
    LZ4Compressor compressor =
        level == Codec.LZ4_DEFAULT_LEVEL ? CODECS.fastCompressor() : CODECS.highCompressor(level);
    return compressor.compress(in, 0, length, out, 0);
  }

  /** As {@link Lz4Block#inflate}, with native code if there is any. */
  static int inflate(byte[] in, int from, int end, byte[] out, int room) {
    if (ForArrays.PROJECT.isPresent()) {
      return ForArrays.PROJECT.get().inflate(in, from, end, out, room);
    }
    return ForArrays.IS_IN_JAVA
        ? Lz4Block.inflate(in, from, end, out, room)
        : CODECS.safeDecompressor().decompress(in, from, end - from, out, 0, room);
  }

  static XXHashFactory hashes() {
    return IS_PLAIN_JAVA ? XXHashFactory.safeInstance() : XXHashFactory.fastestInstance();
  }

  static XXHashFactory hashesInJava() {
    return IS_PLAIN_JAVA ? XXHashFactory.safeInstance() : XXHashFactory.fastestJavaInstance();
  }

  /** Looked up with the first block that is on the heap. */
  private static final class ForArrays {
    static final boolean IS_IN_JAVA = CODECS == LZ4Factory.safeInstance();
    static final Optional<ProjectLz4> PROJECT =
        IS_RELOCATED ? ProjectLz4.find(Lz4Library.class.getClassLoader()) : Optional.empty();
  }
}
