package io.gofka.platform.security.acl;

/** The effect of an ACL, with Kafka's codes. */
public enum Permission {
  DENY(2),
  ALLOW(3);

  private final byte code;

  Permission(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }
}
