package io.gofka.tools.connect;

/**
 * A configured worker.
 *
 * @param version of Kafka; empty if the worker doesn't answer
 * @param clusterId of the Kafka cluster that the worker uses; empty if unknown
 * @param note sentences about any other condition than {@code HEALTHY}
 */
public record Worker(
    String url, Condition condition, String version, String clusterId, String note) {
  public enum Condition {
    HEALTHY,
    /** It answers, but its release has no health check. */
    OLDER,
    /** It is down, slow, starting or rebalancing, or refuses the login. */
    UNAVAILABLE
  }

  public boolean isAvailable() {
    return condition != Condition.UNAVAILABLE;
  }

  /**
   * @param id the host and port by which Connect names a worker
   */
  boolean hasId(String id) {
    return (url + "/").contains("://" + id + "/");
  }
}
