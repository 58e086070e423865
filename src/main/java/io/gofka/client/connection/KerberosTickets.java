package io.gofka.client.connection;

import io.gofka.client.connection.ChangingSecret.Limits;
import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.kerberos.KerberosOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The Kerberos tickets of a client. As a secret, it gives the client's principal, once there is a
 * valid ticket-granting ticket.
 *
 * <p>Late in that ticket's life, a keytab gets a new ticket. A ticket cache is read again then, and
 * its ticket is renewed in memory. While the KDC is away, the last ticket serves until it expires.
 */
public final class KerberosTickets implements Secret {
  private static final Logger LOG = Loggers.of(KerberosTickets.class);

  /** For one question to the KDC. Brokers allow 30 seconds for a whole login. */
  static final long TIMEOUT_MS = 12_000;

  static final String CHECK_KDC = "check that the KDC runs, and its address in krb5.conf";

  /**
   * When a ticket is renewed.
   *
   * @param windowFactor the part of its life after which that happens
   * @param jitter the largest part that is added at random
   * @param minPauseMs between two attempts, while the ticket is valid
   */
  public record Renewal(double windowFactor, double jitter, long minPauseMs) {
    /**
     * @param random from 0 to 1
     * @return wall-clock time, as the two others
     */
    long dueMs(long startMs, long endMs, double random) {
      double part = windowFactor + jitter * random;
      // An expired ticket can't be renewed.
      return startMs + (long) ((endMs - startMs) * Math.min(part, 0.99));
    }
  }

  private final KerberosOptions options;
  private final String service;
  private final Renewal renewal;
  private final Consumer<Path> fileCheck;
  private final Clock clock;
  private final ChangingSecret principal;
  private final double random = ThreadLocalRandom.current().nextDouble();
  private volatile Optional<KerberosCredentials> held = Optional.empty();
  private volatile boolean isDiscarded;

  /**
   * @param service the first component of the brokers' principals
   * @param fileCheck gets the keytab and the ticket cache that the options name before they are
   *     read, and refuses a file with an IllegalArgumentException; may block
   */
  public KerberosTickets(
      KerberosOptions options,
      String service,
      Renewal renewal,
      Consumer<Path> fileCheck,
      Clock clock) {
    this.options = options;
    this.service = service;
    this.renewal = renewal;
    this.fileCheck = fileCheck;
    this.clock = clock;
    Limits limits = new Limits(TIMEOUT_MS, new Pauses(500, 10_000));
    this.principal = new ChangingSecret("Kerberos", this::obtain, limits, clock);
  }

  @Override
  public CompletableFuture<String> get() {
    // The principal's expiry goes by the monotonic clock, which stops while the machine sleeps.
    held.filter(KerberosCredentials::hasExpired).ifPresent(this::discard);
    CompletableFuture<String> answer = new CompletableFuture<>();
    var _ =
        principal
            .get()
            .whenComplete(
                (name, failure) -> {
                  if (failure == null) {
                    answer.complete(name);
                  } else {
                    answer.completeExceptionally(withRemedy(failure));
                  }
                });
    return answer;
  }

  /** The JDK waits longer for a silent KDC than a login does, so it gives no reason. */
  private static Throwable withRemedy(Throwable failure) {
    return failure instanceof ClientException typed && typed.isSilence()
        ? new ClientException(Kind.UNREACHABLE, failure.getMessage() + "; " + CHECK_KDC)
        : failure;
  }

  /** The next login gets a new ticket-granting ticket, unless that has happened meanwhile. */
  synchronized void discard(KerberosCredentials useless) {
    if (held.filter(it -> it.ticket().equals(useless.ticket())).isPresent()) {
      isDiscarded = true;
      principal.onRefused(useless.principal());
    }
  }

  String service() {
    return service;
  }

  /** Only after {@link #get} has succeeded. */
  KerberosCredentials credentials() {
    return held.orElseThrow();
  }

  /** The time after which {@link #get} should be called again. */
  long renewInMs() {
    long leftMs = held.map(it -> dueMs(it) - clock.timestampMs()).orElse(0L);
    return leftMs > 0 ? leftMs : renewal.minPauseMs();
  }

  private long dueMs(KerberosCredentials credentials) {
    return renewal.dueMs(credentials.startTimestampMs(), credentials.endTimestampMs(), random);
  }

  /** A ticket that has come too late for its login serves the next login. */
  private Value obtain() {
    KerberosCredentials next =
        held.filter(it -> !isDiscarded && clock.timestampMs() < dueMs(it)).orElseGet(this::replace);
    return new Value(next.principal(), renewInMs(), next.endTimestampMs() - clock.timestampMs());
  }

  private KerberosCredentials replace() {
    try {
      options.keytab().ifPresent(fileCheck);
      options.ticketCache().ifPresent(fileCheck);
    } catch (IllegalArgumentException refused) {
      throw new ClientException(Kind.LOGIN_REFUSED, refused.getMessage());
    }
    KerberosCredentials next =
        options.usesTicketCache() ? maybeRenew(newest()) : KerberosCredentials.obtain(options);
    synchronized (this) {
      held = Optional.of(next);
      isDiscarded = false;
    }
    return next;
  }

  /** The ticket in memory outlives the ticket in the cache once it has been renewed. */
  private KerberosCredentials newest() {
    Optional<KerberosCredentials> own = held.filter(it -> !it.hasExpired());
    try {
      KerberosCredentials found = KerberosCredentials.obtain(options);
      return own.filter(it -> !isDiscarded && it.principal().equals(found.principal()))
          .filter(it -> it.endTimestampMs() >= found.endTimestampMs())
          .orElse(found);
    } catch (ClientException none) {
      return own.orElseThrow(() -> none);
    }
  }

  private KerberosCredentials maybeRenew(KerberosCredentials credentials) {
    if (clock.timestampMs() < dueMs(credentials) || !credentials.canBeRenewed()) {
      return credentials;
    }
    try {
      return credentials.renewed();
    } catch (ClientException failure) {
      LOG.warn(
          "The Kerberos ticket of {} can't be renewed, and serves while it is valid: {}",
          credentials.principal(),
          failure.getMessage());
      return credentials;
    }
  }
}
