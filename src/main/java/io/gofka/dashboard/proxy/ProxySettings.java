package io.gofka.dashboard.proxy;

/**
 * What a node's configuration says about the REST Proxy.
 *
 * @param maxBytes of a request's body
 * @param maxRecords in a request
 * @param confluentKeys whether JSON keys are stored in the form of {@link ConfluentJson}
 */
public record ProxySettings(int maxBytes, int maxRecords, boolean confluentKeys) {
  public static final String MAX_BYTES = "http.rest_proxy_max_bytes";
  public static final String MAX_RECORDS = "http.rest_proxy_max_records";
  public static final String CONFLUENT_KEYS = "http.rest_proxy_confluent_keys";

  /**
   * Fluent Bit sends a whole chunk in a request. A chunk has about 2 MB of MessagePack: up to
   * 115,000 short lines, which are 8 MB as JSON.
   */
  public static final int DEFAULT_MAX_BYTES = 16 << 20;

  public static final int DEFAULT_MAX_RECORDS = 200_000;

  public static final ProxySettings DEFAULT =
      new ProxySettings(DEFAULT_MAX_BYTES, DEFAULT_MAX_RECORDS, true);
}
