package io.gofka.platform.config;

import java.util.Optional;

/** How the connections of a listener are protected. */
public enum SecurityProtocol {
  PLAINTEXT(0),
  SSL(1),
  SASL_PLAINTEXT(2),
  SASL_SSL(3);

  private final short id;

  SecurityProtocol(int id) {
    this.id = (short) id;
  }

  /** The protocol with this name, in upper or lower case; empty when there is none. */
  static Optional<SecurityProtocol> named(String name) {
    for (SecurityProtocol protocol : values()) {
      if (protocol.name().equalsIgnoreCase(name)) {
        return Optional.of(protocol);
      }
    }
    return Optional.empty();
  }

  /** The int16 that stands for this protocol on the wire. */
  public short id() {
    return id;
  }

  /** Whether connections begin with a TLS handshake. */
  public boolean tls() {
    return this == SSL || this == SASL_SSL;
  }

  /** Whether clients log in with SASL. */
  public boolean sasl() {
    return this == SASL_PLAINTEXT || this == SASL_SSL;
  }
}
