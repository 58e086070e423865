package io.gofka.tools.doctor;

import java.util.Arrays;
import java.util.Optional;

/** What a port in the answer to DescribeNodes is for. */
public enum PortKind {
  LISTENER(0),
  NODES(1),
  HTTP(2),
  DISCOVERY(3);

  private final byte code;

  PortKind(int code) {
    this.code = (byte) code;
  }

  public byte code() {
    return code;
  }

  /** Empty for a kind of a later release. */
  public static Optional<PortKind> of(byte code) {
    return Arrays.stream(values()).filter(kind -> kind.code == code).findFirst();
  }
}
