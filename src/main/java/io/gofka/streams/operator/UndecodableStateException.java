package io.gofka.streams.operator;

import io.gofka.client.value.CodecFailures;

/** Among the causes of a failure, it shows that state is at fault, and not the current record. */
public final class UndecodableStateException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UndecodableStateException(Throwable ofCodec) {
    super(ofCodec);
  }

  /** Also if a user's function has wrapped it. */
  public static boolean isCauseOf(Throwable failure) {
    return CodecFailures.causes(failure).anyMatch(UndecodableStateException.class::isInstance);
  }
}
