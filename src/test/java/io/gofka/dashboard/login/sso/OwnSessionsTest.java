package io.gofka.dashboard.login.sso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.sso.Provider.Grant;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwnSessionsTest {
  private static final Principal ALICE = new Principal("User", "alice");
  private static final long LIFETIME_MS = 60_000;
  private static final long SKEW_MS = 30_000;
  private static final long HOUR_MS = 3_600_000;

  private final TestClock clock = new TestClock();
  private final List<String> audit = new ArrayList<>();
  private final List<String> used = new ArrayList<>();
  private final List<String> revoked = new ArrayList<>();
  private Promise<Grant> renewal;

  private final OwnSessions sessions =
      new OwnSessions(new Renewals(), new AuditLog((delayMs, action) -> {}, audit::add), clock);

  private final class Renewals implements Provider {
    @Override
    public Future<Grant> renew(String refreshToken) {
      used.add(refreshToken);
      renewal = Promise.promise();
      return renewal.future();
    }

    @Override
    public void revoke(String refreshToken) {
      revoked.add(refreshToken);
    }

    @Override
    public Future<?> open() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String issuer() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Future<String> loginUrl(LoginAttempt attempt) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Future<Grant> redeem(LoginAttempt attempt, String code) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Future<Optional<String>> logoutUrl(PageAddress page) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      throw new UnsupportedOperationException();
    }
  }

  /** An empty token stands for none. */
  private static Grant grant(Principal principal, String refreshToken) {
    return new Grant(
        principal, LIFETIME_MS, SKEW_MS, Optional.of(refreshToken).filter(it -> !it.isEmpty()));
  }

  private void begin(Grant grant) {
    var page = new PageAddress("https://gofka.example", "");
    sessions.begin("key", grant, page, InetAddress.getLoopbackAddress());
  }

  private void at(long nowMs) {
    clock.nowMs = nowMs;
    sessions.onTick();
  }

  private boolean lasts() {
    return sessions.use("key").isPresent();
  }

  private void assertAudited(String text) {
    assertTrue(audit.get(audit.size() - 1).contains(text), audit.toString());
  }

  @Test
  void eachRotatedTokenIsUsedOnceAndRenewedGroupsCount() {
    begin(grant(ALICE, "first"));
    at(LIFETIME_MS / 2 - 1);
    assertEquals(List.of(), used);
    at(LIFETIME_MS / 2);
    at(LIFETIME_MS);
    Principal moved = ALICE.withTokenGroups(Set.of("shipping"));
    renewal.complete(grant(moved, "second"));
    at(LIFETIME_MS * 2);

    assertEquals(List.of("first", "second"), used);
    assertEquals(moved, sessions.use("key").orElseThrow().principal());
  }

  @Test
  void tokenThatIsNotRotatedIsUsedAgain() {
    begin(grant(ALICE, "only"));
    at(LIFETIME_MS / 2);
    renewal.complete(grant(ALICE, ""));
    at(LIFETIME_MS);
    assertEquals(List.of("only", "only"), used);
  }

  @Test
  void longLivedTokenIsRenewedEarly() {
    begin(new Grant(ALICE, 24 * HOUR_MS, SKEW_MS, Optional.of("first")));
    at(OwnSessions.MAX_RENEWAL_INTERVAL_MS);
    assertEquals(List.of("first"), used);
  }

  @Test
  void refusedRenewalEndsTheSessionBeforeItsTokenExpires() {
    begin(grant(ALICE, "first"));
    at(LIFETIME_MS / 2);
    renewal.fail(new Refused(Refused.Kind.NOT_LOGGED_IN, "blocked"));
    assertFalse(lasts());
    assertAudited("not renewed: blocked");
  }

  @Test
  void whileTheProviderIsDownTheSessionLastsUntilItsTokenExpires() {
    begin(grant(ALICE, "first"));
    at(LIFETIME_MS / 2);
    renewal.fail(Refused.unavailable("down"));
    at(LIFETIME_MS / 2 + OwnSessions.RETRY_MS - 1);
    assertEquals(1, used.size());
    at(LIFETIME_MS + SKEW_MS - 1);
    assertEquals(2, used.size());
    assertTrue(lasts());

    clock.nowMs++;
    assertFalse(lasts());
    sessions.onTick();
    assertAudited("could not renew");
  }

  @Test
  void sessionWithoutARefreshTokenEndsWithItsAccessToken() {
    begin(grant(ALICE, ""));
    at(LIFETIME_MS + SKEW_MS);
    assertFalse(lasts());
    assertAudited("offline_access");
  }

  @Test
  void renewalCannotChangeTheUser() {
    begin(grant(ALICE, "first"));
    at(LIFETIME_MS / 2);
    renewal.complete(grant(new Principal("User", "admin"), "second"));
    assertFalse(lasts());
  }

  @Test
  void logoutDuringARenewalRevokesBothTokens() {
    begin(grant(ALICE, "first"));
    at(LIFETIME_MS / 2);
    sessions.end("key");
    renewal.complete(grant(ALICE, "second"));
    assertFalse(lasts());
    assertEquals(List.of("first", "second"), revoked);
  }

  @Test
  void unusedSessionIsNotRenewedForever() {
    begin(new Grant(ALICE, 24 * HOUR_MS, SKEW_MS, Optional.of("first")));
    at(HOUR_MS);
    assertEquals(List.of(), used);
    assertFalse(lasts());
  }
}
