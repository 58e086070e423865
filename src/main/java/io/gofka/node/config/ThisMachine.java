package io.gofka.node.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;

/** The addresses of the machine or container that the node runs on. Asks the name server. */
final class ThisMachine {
  private ThisMachine() {}

  /** Whether a host is known to be this machine. */
  static boolean is(String host) {
    return has(host).orElse(false);
  }

  /** Whether a host is known to be another machine. */
  static boolean isOther(String host) {
    return !has(host).orElse(true);
  }

  /** Empty when the name isn't known, as that of a pod may not be while it starts. */
  private static Optional<Boolean> has(String host) {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
          return Optional.of(true);
        }
      }
      return Optional.of(false);
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /** The address of its own name; empty when other machines can't reach it there. */
  static Optional<String> address() {
    try {
      return Optional.of(InetAddress.getLocalHost())
          .filter(address -> !address.isLoopbackAddress())
          .map(InetAddress::getHostAddress);
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }
}
