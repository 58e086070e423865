package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.HostPort;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Client and brokers don't get new credentials at the same moment. So credentials that can change,
 * and were accepted before, may be refused for a while without ending what the client does.
 */
final class Rotation {
  static final long GRACE_MS = 60_000;

  private final boolean loginChanges;
  private final boolean tlsChanges;
  private final Set<HostPort> accepting = new HashSet<>();
  private OptionalLong refusedSinceMs = OptionalLong.empty();

  Rotation(ClientSecurity security) {
    loginChanges = security.login().filter(Login::canChange).isPresent();
    tlsChanges = security.tls().filter(ClientTls.Changing.class::isInstance).isPresent();
  }

  void onAccepted(HostPort address) {
    accepting.add(address);
    refusedSinceMs = OptionalLong.empty();
  }

  /** The failure of a new connection, made temporary if a rotation may be its cause. */
  Throwable onFailed(HostPort address, Throwable cause, long nowMs) {
    Kind kind = cause instanceof ClientException failure ? failure.kind() : Kind.UNREACHABLE;
    // Users are those of the cluster, but each node has its own certificate.
    if ((kind == Kind.LOGIN_REFUSED && loginChanges && !accepting.isEmpty())
        || (kind == Kind.TLS_REFUSED && tlsChanges && accepting.contains(address))) {
      refusedSinceMs = OptionalLong.of(refusedSinceMs.orElse(nowMs));
      if (nowMs - refusedSinceMs.getAsLong() < GRACE_MS) {
        return ((ClientException) cause).as(Kind.UNREACHABLE);
      }
    }
    return cause;
  }
}
