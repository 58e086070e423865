package io.gofka.chaos.demo;

/** Another program has taken a port between its choice and the start of the demo's node. */
public final class PortTakenException extends IllegalStateException {
  /** Tells this failure to the demo's process. It is EX_TEMPFAIL of sysexits.h. */
  public static final int EXIT_CODE = 75;

  private static final long serialVersionUID = 1L;

  public PortTakenException(String message) {
    super(message);
  }
}
