package io.gofka.platform.security.acl;

/** Which resources the name in an ACL stands for, with Kafka's codes. */
public enum PatternType {
  /** The one with this name; all for {@link Acl#WILDCARD}. */
  LITERAL(3),
  /** All whose names begin with it (KIP-290). */
  PREFIXED(4);

  private final byte code;

  PatternType(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }
}
