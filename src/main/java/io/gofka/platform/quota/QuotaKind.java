package io.gofka.platform.quota;

import java.util.Arrays;
import java.util.Optional;

/** What a quota limits. All are per second and per node. */
public enum QuotaKind {
  /** Bytes of Produce requests. */
  PRODUCE("producer_byte_rate", Long.MAX_VALUE),
  /** Bytes of Fetch responses. */
  FETCH("consumer_byte_rate", Long.MAX_VALUE),
  /** Time of request handlers, in percent of one thread. */
  REQUEST("request_percentage", 0),
  /** Partitions created or deleted (KIP-599). */
  MUTATION("controller_mutation_rate", 0),
  /** New connections from one address (KIP-612). */
  CONNECTION("connection_creation_rate", Integer.MAX_VALUE);

  /** The types of names that a quota is set for. */
  public static final String USER = "user";

  public static final String CLIENT_ID = "client-id";
  public static final String IP = "ip";

  private final String key;
  private final long largestWholeNumber;

  QuotaKind(String key, long largestWholeNumber) {
    this.key = key;
    this.largestWholeNumber = largestWholeNumber;
  }

  /** Its name in AlterClientQuotas. */
  public String key() {
    return key;
  }

  public static Optional<QuotaKind> ofKey(String key) {
    return Arrays.stream(values()).filter(kind -> kind.key.equals(key)).findFirst();
  }

  /** Why this value is not allowed; empty if it is. */
  public Optional<String> problem(double value) {
    if (!Double.isFinite(value) || value <= 0) {
      return Optional.of(key + " must be a number greater than 0, not " + value);
    }
    boolean whole = value > 0.5 && Math.abs(value - Math.rint(value)) <= 1e-6;
    if (largestWholeNumber > 0 && (!whole || value > (double) largestWholeNumber)) {
      return Optional.of(
          key + " must be a whole number up to " + largestWholeNumber + ", not " + value);
    }
    return Optional.empty();
  }
}
