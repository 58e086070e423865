package io.gofka.cli.login;

import io.gofka.common.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The addresses of a cluster, which may be written as its listeners are: {@code SSL://host:9093}.
 *
 * @param protocol the security protocol before them
 */
public record Bootstrap(List<HostPort> addresses, Optional<String> protocol) {
  private static final String SEPARATOR = "://";

  static Bootstrap parse(List<String> texts) {
    List<HostPort> addresses = new ArrayList<>();
    Optional<String> protocol = Optional.empty();
    for (String text : texts) {
      String[] parts = text.strip().split(SEPARATOR, 2);
      if (parts.length == 2) {
        String name = protocol(parts[0], parts[1]);
        if (!protocol.orElse(name).equals(name)) {
          throw new IllegalArgumentException(
              "--bootstrap has both %s:// and %s://: give the addresses of one listener"
                  .formatted(protocol.get(), name));
        }
        protocol = Optional.of(name);
      }
      try {
        addresses.add(HostPort.parse(parts[parts.length - 1]));
      } catch (IllegalArgumentException malformed) {
        throw new IllegalArgumentException("--bootstrap is " + malformed.getMessage(), malformed);
      }
    }
    return new Bootstrap(List.copyOf(addresses), protocol);
  }

  private static String protocol(String name, String address) {
    String upper = name.toUpperCase(Locale.ROOT);
    if (!CommandConfig.PROTOCOLS.contains(upper)) {
      throw new IllegalArgumentException(
          "%s:// doesn't say whether to encrypt and log in. Write %s alone, or after one of %s://"
              .formatted(name, address, String.join("://, ", CommandConfig.PROTOCOLS)));
    }
    return upper;
  }

  /** The addresses, separated by commas. */
  public String text() {
    return addresses.stream().map(HostPort::toString).collect(Collectors.joining(","));
  }
}
