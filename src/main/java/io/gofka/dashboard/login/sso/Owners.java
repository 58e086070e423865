package io.gofka.dashboard.login.sso;

import io.vertx.core.Future;
import java.util.Optional;

/** The other nodes, as owners of sessions. A future fails if the owner doesn't answer. */
interface Owners {
  /** Empty if the session or its owner has ended. Asking counts as use of the session. */
  Future<Optional<SessionFacts>> ask(String owner, String key);

  Future<?> end(String owner, String key);
}
