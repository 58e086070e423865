package io.gofka.dashboard.login.sso;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.Secrets;
import io.gofka.dashboard.login.Session;
import io.gofka.dashboard.login.Sessions;
import io.gofka.dashboard.login.sso.Provider.Grant;
import io.gofka.platform.security.audit.AuditEntry;
import io.gofka.platform.security.audit.AuditLog;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The sessions that this node owns, with their refresh tokens. A session has one renewal at a time.
 * It ends when the provider refuses a renewal, or when its access token has expired.
 */
final class OwnSessions {
  /** So that a blocked user and changed groups take effect also with long-lived tokens. */
  static final long MAX_RENEWAL_INTERVAL_MS = 5 * 60_000;

  static final long RETRY_MS = 5_000;

  private static final Logger LOG = Loggers.of(OwnSessions.class);

  private static final class Login {
    final Session session;
    final PageAddress page;
    final InetAddress host;
    Optional<String> refreshToken = Optional.empty();
    long renewAtMs;
    long validUntilMs;
    boolean renewing;

    Login(Session session, PageAddress page, InetAddress host) {
      this.session = session;
      this.page = page;
      this.host = host;
    }
  }

  private final Provider provider;
  private final AuditLog audit;
  private final Clock clock;
  private final Sessions sessions = Sessions.withoutPasswords();
  private final Map<String, Login> byKey = new HashMap<>();
  private String lastFailure = "";

  OwnSessions(Provider provider, AuditLog audit, Clock clock) {
    this.provider = provider;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * @param host of the browser, for the audit log
   */
  void begin(String key, Grant grant, PageAddress page, InetAddress host) {
    Session session = new Session(key, grant.principal(), Secrets.create(), clock.nowMs());
    Login login = new Login(session, page, host);
    accept(login, grant);
    sessions.add(session, clock.nowMs());
    byKey.put(key, login);
    audit.changed(entry(login, "login", "done"));
  }

  private void accept(Login login, Grant grant) {
    long nowMs = clock.nowMs();
    login.session.renew(grant.principal());
    login.renewAtMs = nowMs + Math.min(grant.lifetimeMs() / 2, MAX_RENEWAL_INTERVAL_MS);
    login.validUntilMs = nowMs + grant.lifetimeMs() + grant.skewMs();
    // A provider that doesn't rotate may send no refresh token with a renewal.
    login.refreshToken = grant.refreshToken().or(() -> login.refreshToken);
  }

  /** The session with this key, if it still lasts. Finding it counts as use. */
  Optional<Session> use(String key) {
    return Optional.ofNullable(byKey.get(key))
        .filter(login -> clock.nowMs() < login.validUntilMs)
        .flatMap(login -> sessions.use(key, clock.nowMs()));
  }

  /** The same for other nodes. */
  Optional<SessionFacts> facts(String key) {
    return use(key)
        .map(found -> new SessionFacts(found.principal(), found.csrfToken(), byKey.get(key).page));
  }

  void end(String key) {
    Login login = byKey.remove(key);
    if (login != null) {
      sessions.end(login.session);
      login.refreshToken.ifPresent(provider::revoke);
    }
  }

  /** Ends and renews the sessions that are due. */
  void onTick() {
    long nowMs = clock.nowMs();
    for (Login login : List.copyOf(byKey.values())) {
      if (!sessions.lasts(login.session, nowMs)) {
        // A revocation could end other logins that share the user's grant at the provider.
        byKey.remove(login.session.key());
      } else if (nowMs >= login.validUntilMs) {
        expire(
            login,
            login.refreshToken.isEmpty()
                ? "The token has expired, and the provider has sent no refresh token. Some"
                    + " providers need offline_access in login.oauth.page.scope."
                : "The token has expired, and the provider could not renew it.");
      } else if (nowMs >= login.renewAtMs && !login.renewing) {
        login.refreshToken.ifPresent(token -> renew(login, token));
      }
    }
  }

  private void renew(Login login, String refreshToken) {
    login.renewing = true;
    provider
        .renew(refreshToken)
        .andThen(done -> login.renewing = false)
        .onComplete(grant -> onRenewed(login, grant), cause -> onFailed(login, (Refused) cause));
  }

  private void onRenewed(Login login, Grant grant) {
    lastFailure = "";
    if (!byKey.containsKey(login.session.key())) {
      grant.refreshToken().ifPresent(provider::revoke);
    } else if (grant.principal().name().equals(login.session.principal().name())) {
      accept(login, grant);
    } else {
      expire(login, "The renewed token is for " + grant.principal() + ".");
    }
  }

  private void onFailed(Login login, Refused cause) {
    if (cause.kind() != Refused.Kind.UNAVAILABLE) {
      expire(login, cause.getMessage());
      return;
    }
    login.renewAtMs = clock.nowMs() + RETRY_MS;
    if (!cause.getMessage().equals(lastFailure)) {
      lastFailure = cause.getMessage();
      LOG.warn("Sessions of the dashboard end when their tokens expire. {}", lastFailure);
    }
  }

  private void expire(Login login, String reason) {
    if (byKey.remove(login.session.key()) != null) {
      sessions.end(login.session);
      audit.changed(entry(login, "logout", "not renewed: " + reason));
    }
  }

  private static AuditEntry entry(Login login, String action, String result) {
    String user = login.session.principal().toString();
    return new AuditEntry(user, login.host, "Dashboard " + action, "", result);
  }
}
