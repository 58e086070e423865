package io.gofka.client.connection;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.ApiException;

/**
 * The attempts of one request. One without an answer may have been carried out, which the failure
 * of the last one must not deny.
 */
public final class Attempts {
  private boolean isMaybeDone;

  /** What the caller gets when the attempt that has failed so is the last one. */
  public Throwable onFailure(Throwable cause) {
    if (cause instanceof ClientException failure) {
      isMaybeDone |= failure.kind() == Kind.DISCONNECTED || failure.kind() == Kind.TIMED_OUT;
      return isMaybeDone && failure.kind() == Kind.UNREACHABLE
          ? failure.as(Kind.DISCONNECTED)
          : failure;
    }
    return isMaybeDone
            && cause instanceof ApiException
            && Failures.toUser(cause) instanceof GofkaException.Unavailable later
        ? new GofkaException.Unavailable(later.getMessage(), later.code().orElse(null), true)
        : cause;
  }
}
