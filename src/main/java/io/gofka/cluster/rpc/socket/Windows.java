package io.gofka.cluster.rpc.socket;

/**
 * HTTP/2's flow control for one direction: how many bytes of data the sender may still send, on the
 * connection and on the stream.
 */
final class Windows {
  private long connectionBytes;
  private long streamBytes;

  Windows(long connectionBytes, long streamBytes) {
    this.connectionBytes = connectionBytes;
    this.streamBytes = streamBytes;
  }

  /** Below 0 if the sender has sent too much. */
  long freeBytes() {
    return Math.min(connectionBytes, streamBytes);
  }

  long connectionBytes() {
    return connectionBytes;
  }

  long streamBytes() {
    return streamBytes;
  }

  void use(int bytes) {
    connectionBytes -= bytes;
    streamBytes -= bytes;
  }

  void enlargeConnection(int bytes) {
    connectionBytes += bytes;
  }

  void enlargeStream(int bytes) {
    streamBytes += bytes;
  }
}
