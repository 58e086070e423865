package io.gofka.client.connection;

import io.gofka.common.Backoff;
import java.util.random.RandomGenerator;

/**
 * Limits of a client, with Kafka's names for them.
 *
 * @param clientId {@code client.id}: shown in the brokers' logs and used for quotas
 * @param connectTimeoutMs {@code socket.connection.setup.timeout.ms}: time to open a connection
 * @param requestTimeoutMs {@code request.timeout.ms}: time from sending a request to its answer
 * @param maxInFlight {@code max.in.flight.requests.per.connection}: maximum number of sent requests
 *     of one connection without an answer
 * @param maxWaiting maximum number of requests of one connection that wait to be sent
 * @param maxResponseBytes maximum size of a response
 * @param reconnects {@code reconnect.backoff.ms} and {@code reconnect.backoff.max.ms}
 * @param backoff {@code retry.backoff.ms} and {@code retry.backoff.max.ms}
 * @param metadataMaxAgeMs {@code metadata.max.age.ms}: the leaders of partitions are asked for
 *     again after this time, even if nothing has failed
 * @param rebootstrapMs {@code metadata.recovery.rebootstrap.trigger.ms}: after this time without an
 *     answer of the known nodes, only the configured addresses are tried
 * @param maxIdleMs {@code connections.max.idle.ms}: connections without any request for this time
 *     are closed
 */
public record ClientSettings(
    String clientId,
    int connectTimeoutMs,
    int requestTimeoutMs,
    int maxInFlight,
    int maxWaiting,
    int maxResponseBytes,
    Pauses reconnects,
    RetryBackoff backoff,
    int metadataMaxAgeMs,
    int rebootstrapMs,
    int maxIdleMs,
    ClientSecurity security) {
  /** Pauses between attempts: each is twice as long as the one before, with a random part. */
  public record Pauses(int shortestMs, int longestMs) {
    public Pauses {
      atLeast(0, shortestMs, "shortestMs");
      atLeast(shortestMs, longestMs, "longestMs");
    }

    /** For the attempts of one request or connection. */
    public Backoff begin(RandomGenerator random) {
      return new Backoff(shortestMs, longestMs, random);
    }
  }

  private static final ClientSettings DEFAULTS =
      new ClientSettings("gofka", 10_000, 30_000, 5, 1_000, 100 * 1024 * 1024);

  public ClientSettings {
    atLeast(1, connectTimeoutMs, "connectTimeoutMs");
    atLeast(1, requestTimeoutMs, "requestTimeoutMs");
    atLeast(1, maxInFlight, "maxInFlight");
    atLeast(0, maxWaiting, "maxWaiting");
    atLeast(1, maxResponseBytes, "maxResponseBytes");
    atLeast(1, metadataMaxAgeMs, "metadataMaxAgeMs");
    atLeast(0, rebootstrapMs, "rebootstrapMs");
    atLeast(1, maxIdleMs, "maxIdleMs");
  }

  private static void atLeast(int lowest, int value, String name) {
    if (value < lowest) {
      throw new IllegalArgumentException(name + " is at least " + lowest + ", not " + value);
    }
  }

  /** With Kafka's defaults for the rest. */
  public ClientSettings(
      String clientId,
      int connectTimeoutMs,
      int requestTimeoutMs,
      int maxInFlight,
      int maxWaiting,
      int maxResponseBytes) {
    this(
        clientId,
        connectTimeoutMs,
        requestTimeoutMs,
        maxInFlight,
        maxWaiting,
        maxResponseBytes,
        new Pauses(50, 1_000),
        RetryBackoff.UNSET,
        300_000,
        300_000,
        540_000,
        ClientSecurity.NONE);
  }

  /** The pauses between the attempts of a lookup, such as a request for metadata. */
  public Pauses retries() {
    Pauses defaults = RetryBackoff.KAFKA_DEFAULTS;
    return backoff.or(defaults.shortestMs(), defaults.longestMs());
  }

  public static ClientSettings defaults() {
    return DEFAULTS;
  }
}
