package io.gofka.broker.network;

import java.util.List;

/**
 * Asks for figures of the connections on one data loop. Answered with {@link Traffic}.
 *
 * @param connections whether to list them
 */
public record MeasureTraffic(Errors errors, boolean connections) {
  /** Whether to count the responses that report an error. */
  public enum Errors {
    /** From now on, until nobody has asked for it for some seconds. */
    COUNT,
    /** No more. */
    STOP,
    /** As before. */
    AS_BEFORE
  }

  /**
   * All requests of one kind since the start of the node.
   *
   * @param api its name in Kafka
   * @param count of answered requests
   * @param receivedBytes of the requests
   * @param sentBytes of the responses
   * @param errors responses that report an error, while they are counted
   * @param latencies from the arrival of the request to its answer
   */
  public record Requests(
      String api,
      long count,
      long receivedBytes,
      long sentBytes,
      long errors,
      Latencies latencies) {}

  /**
   * An open connection.
   *
   * @param number unique in the process
   * @param clientId of the last request, empty if there was none
   * @param software of the client with its version, empty when it didn't tell
   * @param address of the client
   * @param sinceMs wall clock
   */
  public record Connected(
      long number,
      String clientId,
      String software,
      String address,
      long sinceMs,
      long receivedBytes,
      long sentBytes) {}

  /**
   * @param requests by kind, without those that never came
   * @param open number of connections
   * @param connections empty unless they were asked for
   */
  public record Traffic(List<Requests> requests, int open, List<Connected> connections) {
    public Traffic {
      requests = List.copyOf(requests);
      connections = List.copyOf(connections);
    }
  }
}
