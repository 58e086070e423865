package io.gofka.dashboard.cluster;

import io.gofka.common.ApiException;

/**
 * Why there is no current report of a node.
 *
 * @param why in words for people
 */
public record NoReport(Kind kind, String why) {
  public static final NoReport SILENCE = new NoReport(Kind.LATE, "it doesn't answer");

  public enum Kind {
    /** The report may still come. */
    LATE,
    /** The node's process has ended, or takes no connection from this node. */
    GONE
  }

  static NoReport of(Throwable cause) {
    if (!(cause instanceof ApiException refused)) {
      return SILENCE;
    }
    Kind kind =
        switch (refused.errorCode()) {
          case UNSUPPORTED_VERSION, BROKER_NOT_AVAILABLE -> Kind.GONE;
          default -> Kind.LATE;
        };
    return new NoReport(kind, refused.getMessage());
  }
}
