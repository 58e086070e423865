package io.gofka.protocol.record.compression;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The inflated bytes of one compressed payload, piece by piece, so that memory stays bounded
 * whatever size the payload states. The reader has to limit the total.
 *
 * <p>One thread. Has to be closed, also after a failure: buffers and native memory are reused.
 */
public interface InflatedPieces extends AutoCloseable {
  /**
   * The next piece, from position to limit, valid until the next call; empty at the end.
   *
   * @throws IOException when the payload is incomplete, damaged, or not of its codec
   */
  ByteBuffer next() throws IOException;

  @Override
  void close();
}
