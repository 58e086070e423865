package io.gofka.protocol.record.compression;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.OutputStream;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Streams that compress with the libraries of lz4 and zstd. Not in {@link Codec}, which a node
 * needs also where a library is missing.
 */
final class NativeStreams {
  private NativeStreams() {}

  static final class Lz4 {
    private Lz4() {}

    static OutputStream deflating(OutputStream plain, int level) throws IOException {
      return new LZ4FrameOutputStream(
          plain,
          BLOCKSIZE.SIZE_64KB,
          -1,
          compressor(level),
          XXHashFactory.fastestInstance().hash32(),
          FLG.Bits.BLOCK_INDEPENDENCE);
    }

    private static LZ4Compressor compressor(int level) {
      LZ4Factory factory = LZ4Factory.fastestInstance();
      return level == Codec.LZ4_DEFAULT_LEVEL
          ? factory.fastCompressor()
          : factory.highCompressor(level);
    }
  }

  static final class Zstd {
    private Zstd() {}

    static OutputStream deflating(OutputStream plain, int level) throws IOException {
      return new ZstdOutputStreamNoFinalizer(plain, RecyclingBufferPool.INSTANCE).setLevel(level);
    }
  }
}
