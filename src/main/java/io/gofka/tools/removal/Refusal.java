package io.gofka.tools.removal;

/**
 * Why a node is not removed.
 *
 * @param message cause and remedy, in sentences
 */
public record Refusal(Code code, String message) {
  /** Programs rely on these names. */
  public enum Code {
    UNKNOWN_NODE,
    LAST_BROKER,
    LAST_VOTER,
    NO_MAJORITY,
    STATIC_QUORUM,
    BROKER_SILENT,
    CANNOT_CORDON,
    NO_LEADER,
    MOVE_STUCK,
    TOO_FEW_BROKERS,
    MIN_INSYNC_REPLICAS,
    REPLICAS_LEFT,
    NO_EFFECT,
    NO_DISK_SPACE,
    RETENTION_DIFFERS
  }
}
