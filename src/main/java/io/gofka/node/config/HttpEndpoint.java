package io.gofka.node.config;

import io.gofka.node.StartException;
import io.gofka.node.listener.BindFailure;
import io.gofka.platform.port.PortWait;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Address of the HTTP server for the dashboard, metrics and health checks, and what it allows: the
 * keys below {@code http.}, explained in {@link NodeKeys}.
 *
 * @param port as configured, -1 for no HTTP server; empty when it isn't set
 * @param commands as configured; empty when it isn't set
 */
public record HttpEndpoint(String address, OptionalInt port, Optional<Boolean> commands) {
  private static final int DEFAULT_PORT = 8080;

  /** Number of ports from {@link #DEFAULT_PORT} on that are tried before any free one is taken. */
  private static final int TRIED_PORTS = 20;

  /** The ports to listen at: the first one that is free. Empty for no HTTP server. */
  public List<Integer> ports() {
    if (port.isPresent()) {
      return port.getAsInt() < 0 ? List.of() : List.of(port.getAsInt());
    }
    return IntStream.concat(
            IntStream.range(DEFAULT_PORT, DEFAULT_PORT + TRIED_PORTS), IntStream.of(0))
        .boxed()
        .toList();
  }

  /** Whether the port was set explicitly; then a port in use stops the start. */
  public boolean isPortSet() {
    return port.isPresent();
  }

  /** Whether the dashboard may show records and carry out commands. */
  public boolean allowsCommands() {
    return commands.orElseGet(this::isLoopback);
  }

  /** Whether only this machine can reach it. */
  public boolean isLoopback() {
    return address.matches("localhost|127\\.[0-9.]+|[0:]*:0*1");
  }

  public StartException asStartException(int tried, Throwable cause) {
    return asStartException("http.port", tried, cause);
  }

  public StartException asStartException(String setting, int tried, Throwable cause) {
    String reason = BindFailure.reason(cause).orElse(String.valueOf(cause.getMessage()));
    return new StartException(
        setting + ": the HTTP server can't listen at " + address + ":" + tried + ": " + reason,
        PortWait.isInUse(cause));
  }
}
