package io.gofka.broker.network;

/** How the records of a fetch get from their segment to the socket. */
public enum RecordTransfer {
  /** The operating system sends them from the file (sendfile): they never enter this process. */
  SENDFILE,

  /**
   * They are read, piece by piece as the client takes them. For connections whose bytes are changed
   * on their way, as TLS does.
   */
  READ
}
