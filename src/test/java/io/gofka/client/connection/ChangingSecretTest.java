package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ChangingSecret.Limits;
import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChangingSecretTest implements Clock {
  private static final long HOUR_MS = 3_600_000;

  private final AtomicInteger asked = new AtomicInteger();
  private volatile long nowMs;
  private volatile Callable<String> source = () -> "token " + asked;

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long timestampMs() {
    return nowMs;
  }

  private Secret secret(long timeoutMs) {
    return new ChangingSecret(
        "the source",
        () -> {
          asked.incrementAndGet();
          return new Value(source.call(), HOUR_MS, 2 * HOUR_MS);
        },
        new Limits(timeoutMs, new Pauses(100, 100)),
        this);
  }

  private static String failure(Secret secret) {
    return assertThrows(CompletionException.class, secret.get()::join).getCause().getMessage();
  }

  @Test
  void valueIsSharedUntilItIsDueOrRefused() {
    Secret secret = secret(HOUR_MS);
    CompletableFuture<String> slow = new CompletableFuture<>();
    source = slow::get;
    CompletableFuture<String> first = secret.get();
    CompletableFuture<String> second = secret.get();
    slow.complete("one");

    assertEquals("one one one", first.join() + " " + second.join() + " " + secret.get().join());
    assertEquals(1, asked.get());
    source = () -> "two";
    secret.onRefused("one");
    assertEquals("two", secret.get().join());
  }

  @Test
  void lastValueServesUntilItExpiresAndFailuresArePaced() {
    Secret secret = secret(HOUR_MS);
    secret.get().join();
    source = () -> CompletableFuture.<String>failedFuture(new IllegalStateException("down")).get();

    nowMs = HOUR_MS;
    assertEquals("token 1", secret.get().join());
    nowMs = 2 * HOUR_MS;
    assertTrue(failure(secret).endsWith("down"));
    int before = asked.get();
    source = () -> "new";
    failure(secret);
    assertEquals(before, asked.get());
    nowMs = 2 * HOUR_MS + 100;
    assertEquals("new", secret.get().join());
  }

  @Test
  void silentSourceHoldsNoLoginUpForLong() {
    Secret secret = secret(HOUR_MS);
    secret.get().join();
    source = new CompletableFuture<String>()::get;
    nowMs = 2 * HOUR_MS - 100;

    assertEquals("token 1", secret.get().join());
    assertEquals("the source: no answer in 20 ms", failure(secret(20)));
  }

  @Test
  void refusalIsTemporaryForAWhileOnlyAfterALogin() {
    HostPort node = HostPort.parse("a:1");
    ClientException refusal = new ClientException(Kind.LOGIN_REFUSED, "wrong");
    Rotation fixed = new Rotation(ClientSecurity.NONE.withLogin(new Login("ann", "one")));
    Rotation changing =
        new Rotation(ClientSecurity.NONE.withLogin(Login.bearer(secret(1), Map.of())));

    assertSame(refusal, changing.onFailed(node, refusal, 0));
    fixed.onAccepted(node);
    changing.onAccepted(node);
    assertSame(refusal, fixed.onFailed(node, refusal, 1));
    assertEquals(Kind.UNREACHABLE, ((ClientException) changing.onFailed(node, refusal, 1)).kind());
    assertSame(refusal, changing.onFailed(node, refusal, 1 + Rotation.GRACE_MS));
  }
}
