package io.gofka.protocol.record.compression;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Streams that compress with the library of zstd. Not in {@link Codec}, which a node needs also
 * where that library is missing.
 */
final class ZstdStreams {
  private ZstdStreams() {}

  static OutputStream deflating(OutputStream plain, int level) throws IOException {
    return new ZstdOutputStreamNoFinalizer(plain, RecyclingBufferPool.INSTANCE).setLevel(level);
  }
}
