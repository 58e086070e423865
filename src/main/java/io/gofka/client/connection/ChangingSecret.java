package io.gofka.client.connection;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.client.connection.ClientException.Detail;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/**
 * A secret that comes from a token endpoint, a file or the user's code. Logins at the same time
 * share one question. While the source fails or is slow, the last value serves until it expires.
 */
public final class ChangingSecret implements Secret {
  private static final Logger LOG = Loggers.of(ChangingSecret.class);

  /** How long a login waits for a new value while it has the last one. */
  private static final long PATIENCE_MS = 1_000;

  /** More than one, since a source may ignore the interruption after its time. */
  private static final int THREADS = 4;

  /**
   * @param keepMs time in which the source is not asked again
   * @param validMs time until it expires
   */
  public record Value(String text, long keepMs, long validMs) {
    /** Far enough from an overflow. */
    public static final long FOR_EVER = Long.MAX_VALUE / 4;

    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  /**
   * @param timeoutMs for one answer
   * @param retries pauses after failures, in which the source is not asked
   */
  public record Limits(long timeoutMs, Pauses retries) {}

  private final ExecutorService threads = ClientThreads.atMost(THREADS, "gofka-login");
  private final String name;
  private final Callable<Value> source;
  private final Limits limits;
  private final Clock clock;
  private CompletableFuture<String> answer = CompletableFuture.completedFuture("");
  private Optional<Value> last = Optional.empty();
  private Optional<Backoff> failures = Optional.empty();
  private long lastAskedMs;
  private long nextTryMs = Long.MIN_VALUE;

  /**
   * @param name of the source, for messages
   * @param source may block. A {@link ClientException} is passed on; other failures are temporary.
   */
  public ChangingSecret(String name, Callable<Value> source, Limits limits, Clock clock) {
    this.name = name;
    this.source = source;
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public synchronized CompletableFuture<String> get() {
    long nowMs = clock.nowMs();
    Optional<Value> valid = last.filter(value -> nowMs - lastAskedMs < value.validMs());
    if (valid.isPresent() && nowMs - lastAskedMs < valid.get().keepMs()) {
      return CompletableFuture.completedFuture(valid.get().text());
    }
    if (answer.isDone() && nowMs >= nextTryMs) {
      ask(nowMs);
    }
    if (valid.isEmpty()) {
      return answer;
    }
    String old = valid.get().text();
    long leftMs = valid.get().validMs() - (nowMs - lastAskedMs);
    return answer
        .exceptionally(failure -> old)
        .completeOnTimeout(old, Math.min(PATIENCE_MS, leftMs / 2), MILLISECONDS);
  }

  private void ask(long nowMs) {
    CompletableFuture<String> asked = new CompletableFuture<>();
    answer = asked;
    var _ =
        ClientThreads.callWithin(threads, limits.timeoutMs(), source)
            .whenComplete(
                (value, failure) -> {
                  if (failure == null) {
                    onValue(value, nowMs);
                    asked.complete(value.text());
                  } else {
                    asked.completeExceptionally(onFailure(failure));
                  }
                });
  }

  private synchronized void onValue(Value value, long askedMs) {
    last = Optional.of(value);
    lastAskedMs = askedMs;
    failures = Optional.empty();
  }

  private synchronized ClientException onFailure(Throwable cause) {
    String why =
        cause instanceof TimeoutException
            ? "no answer in " + limits.timeoutMs() + " ms"
            : cause instanceof ClientException ? cause.getMessage() : cause.toString();
    if (failures.isEmpty()) {
      failures = Optional.of(limits.retries().begin(new Random()));
      last.ifPresent(old -> LOG.warn("{}: {}. Its last answer serves while valid.", name, why));
    }
    nextTryMs = clock.nowMs() + failures.get().nextMs();
    Kind kind = cause instanceof ClientException typed ? typed.kind() : Kind.UNREACHABLE;
    return new ClientException(
        kind, name + ": " + why, cause instanceof TimeoutException ? Detail.SILENCE : Detail.NONE);
  }

  @Override
  public synchronized void onRefused(String value) {
    last = last.filter(kept -> !kept.text().equals(value));
  }
}
