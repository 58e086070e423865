package io.gofka.dashboard.login;

import io.gofka.common.Clock;
import io.gofka.dashboard.call.Permissions;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import java.util.Optional;

/** Logins for tests without a node. */
public final class TestLogins {
  private TestLogins() {}

  /** Those of a node without security settings. */
  public static LoginsShell none() {
    return new LoginsShell(
        new LoginRule(
            BrokerConfig.DEFAULTS, "node", true, Optional.empty(), () -> ClusterImage.EMPTY),
        false,
        Permissions.ALL,
        check -> Future.failedFuture("no password is checked"),
        step -> Future.failedFuture("no token is checked"),
        Optional.empty(),
        new AuditLog((delayMs, action) -> {}),
        Clock.SYSTEM);
  }
}
