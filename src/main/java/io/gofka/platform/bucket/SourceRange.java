package io.gofka.platform.bucket;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The body of an upload. It keeps a failure of its source apart from those of the network. */
final class SourceRange {
  private static final int BUFFER_BYTES = 128 << 10;

  private final Bucket.Source source;
  private final long start;
  private final long end;
  private IOException failure;

  SourceRange(Bucket.Source source, long position, int length) {
    this.source = source;
    start = position;
    end = position + length;
  }

  /** Each attempt reads the range anew, and so does the signature without TLS. */
  InputStream open(BucketCall call) {
    return new BufferedInputStream(
        new InputStream() {
          private long position = start;

          @Override
          public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
          }

          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            if (position == end) {
              return -1;
            }
            int count = (int) Math.min(length, end - position);
            fill(ByteBuffer.wrap(bytes, offset, count).slice(), position);
            position += count;
            call.onTransferred(count);
            return count;
          }
        },
        BUFFER_BYTES);
  }

  private void fill(ByteBuffer target, long position) throws IOException {
    try {
      source.read(target, position);
      if (target.hasRemaining()) {
        throw new EOFException("The source of an upload ends before position " + end + ".");
      }
    } catch (IOException unreadable) {
      failure = unreadable;
      throw unreadable;
    }
  }

  void rethrowFailure() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }
}
