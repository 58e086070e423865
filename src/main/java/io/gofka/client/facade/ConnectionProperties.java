package io.gofka.client.facade;

import static io.gofka.client.facade.Property.duration;
import static io.gofka.client.facade.Property.number;
import static io.gofka.client.facade.Property.text;

import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.RetryBackoff;
import java.util.List;
import java.util.OptionalInt;

/** The properties behind {@link ClientSettings}. */
final class ConnectionProperties {
  private static final ClientSettings DEFAULTS = ClientSettings.defaults();

  private static final Property<String> CLIENT_ID =
      text(
          "client.id",
          DEFAULTS.clientId(),
          "Name of the program, for the brokers' logs, metrics and quotas.");
  private static final Property<Integer> REQUEST_TIMEOUT =
      duration(
          "request.timeout.ms",
          1,
          DEFAULTS.requestTimeoutMs(),
          "Time from sending a request to its answer. After it, the client connects again.");
  private static final Property<Integer> CONNECT_TIMEOUT =
      duration(
          "socket.connection.setup.timeout.ms",
          1,
          DEFAULTS.connectTimeoutMs(),
          "Time to open a connection to a broker.");
  private static final Property<Integer> MAX_IN_FLIGHT =
      number(
          "max.in.flight.requests.per.connection",
          1,
          5,
          DEFAULTS.maxInFlight(),
          "Number of requests that a broker gets before it has answered the first of them.");
  private static final Property<Integer> MAX_IDLE =
      duration(
          "connections.max.idle.ms",
          1,
          DEFAULTS.maxIdleMs(),
          "Connections that had no request for this time are closed.");
  private static final Property<Integer> RETRY_PAUSE =
      duration(
          "retry.backoff.ms",
          0,
          DEFAULTS.retries().shortestMs(),
          "Pause before a failed request is repeated; for most requests, twice as long each time."
              + " Unless it is set, fetches, groups, transactions and admin calls begin with 10 to 50 ms.");
  private static final Property<Integer> LONGEST_RETRY_PAUSE =
      duration(
          "retry.backoff.max.ms",
          0,
          DEFAULTS.retries().longestMs(),
          "The longest pause between the attempts of a request.");
  private static final Property<Integer> RECONNECT_PAUSE =
      duration(
          "reconnect.backoff.ms",
          0,
          DEFAULTS.reconnects().shortestMs(),
          "Pause before the client connects again to a broker that it couldn't reach; twice as long"
              + " each time.");
  private static final Property<Integer> LONGEST_RECONNECT_PAUSE =
      duration(
          "reconnect.backoff.max.ms",
          0,
          DEFAULTS.reconnects().longestMs(),
          "The longest pause between the attempts to connect to a broker.");
  private static final Property<Integer> METADATA_MAX_AGE =
      duration(
          "metadata.max.age.ms",
          1,
          DEFAULTS.metadataMaxAgeMs(),
          "After this time the client asks again for the leaders of partitions, even if nothing has"
              + " failed.");
  private static final Property<Integer> REBOOTSTRAP =
      duration(
          "metadata.recovery.rebootstrap.trigger.ms",
          0,
          DEFAULTS.rebootstrapMs(),
          "When no known broker has answered for this time, the client begins again with the"
              + " addresses that it was given.");

  static final List<Property<?>> ALL =
      List.of(
          CLIENT_ID,
          REQUEST_TIMEOUT,
          CONNECT_TIMEOUT,
          MAX_IN_FLIGHT,
          MAX_IDLE,
          RETRY_PAUSE,
          LONGEST_RETRY_PAUSE,
          RECONNECT_PAUSE,
          LONGEST_RECONNECT_PAUSE,
          METADATA_MAX_AGE,
          REBOOTSTRAP);

  private ConnectionProperties() {}

  /**
   * @param fetchMaxBytes the largest response that is asked for
   */
  static ClientSettings read(GivenProperties given, int fetchMaxBytes) {
    return new ClientSettings(
        given.read(CLIENT_ID),
        given.read(CONNECT_TIMEOUT),
        given.read(REQUEST_TIMEOUT),
        given.read(MAX_IN_FLIGHT),
        DEFAULTS.maxWaiting(),
        // A broker exceeds the limit by one batch, if that is the only way to go on.
        (int)
            Math.max(DEFAULTS.maxResponseBytes(), Math.min(2L * fetchMaxBytes, Integer.MAX_VALUE)),
        pauses(given.read(RECONNECT_PAUSE), given.read(LONGEST_RECONNECT_PAUSE)),
        new RetryBackoff(ifSet(given, RETRY_PAUSE), ifSet(given, LONGEST_RETRY_PAUSE)),
        given.read(METADATA_MAX_AGE),
        given.read(REBOOTSTRAP),
        given.read(MAX_IDLE),
        SecurityProperties.read(given));
  }

  private static OptionalInt ifSet(GivenProperties given, Property<Integer> property) {
    return given.values().containsKey(property.name())
        ? OptionalInt.of(given.read(property))
        : OptionalInt.empty();
  }

  /** As in Kafka, the longest pause wins when the first one is longer. */
  private static Pauses pauses(int firstMs, int longestMs) {
    return new Pauses(Math.min(firstMs, longestMs), longestMs);
  }
}
