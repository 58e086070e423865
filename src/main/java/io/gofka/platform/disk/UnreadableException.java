package io.gofka.platform.disk;

import java.io.IOException;

/**
 * An open file has failed to give some of its bytes, as with a bad sector. Missing permissions, a
 * full disk and too many open files cause other exceptions.
 */
public final class UnreadableException extends IOException {
  private static final long serialVersionUID = 1;

  public UnreadableException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
