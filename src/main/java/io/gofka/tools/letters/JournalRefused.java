package io.gofka.tools.letters;

import io.gofka.client.GofkaException;

/** The user may not create, read or write the journal. The call that fails so has sent nothing. */
public final class JournalRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  JournalRefused(String journal, Throwable cause) {
    super(
        "The topic %s records which letters were sent back, and can't be used: %s."
            .formatted(
                journal,
                cause instanceof GofkaException.AccessDenied
                    ? "that needs Create, Read and Write on it"
                    : cause.getMessage()),
        cause);
  }
}
