package io.gofka.node;

/** A node can't start for a reason that the user can correct. The message is one sentence. */
public final class StartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isPortInUse;

  public StartException(String message) {
    this(message, false);
  }

  public StartException(String message, boolean isPortInUse) {
    super(message, null, false, false);
    this.isPortInUse = isPortInUse;
  }

  /** Whether another process listens at a port that the node needs. */
  public boolean isPortInUse() {
    return isPortInUse;
  }
}
