package io.gofka.node.metrics;

/**
 * Address of the HTTP server.
 *
 * @param port 0 for any free port
 * @param maxMessageBytes size of a message that a browser may send over a WebSocket
 */
public record HttpSettings(String address, int port, int maxMessageBytes) {
  private static final int SMALL_MESSAGE_BYTES = 64 * 1024;

  /** For browsers that send no records. */
  public HttpSettings(String address, int port) {
    this(address, port, SMALL_MESSAGE_BYTES);
  }
}
