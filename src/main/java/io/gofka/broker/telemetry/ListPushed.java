package io.gofka.broker.telemetry;

import java.util.List;

/** Asks for the metrics that clients have pushed to this broker. */
public record ListPushed() {
  /**
   * @param pushes accepted since the start
   * @param refusals pushes that were answered with an error
   * @param droppedSeries values that were left out because of a limit
   */
  public record Pushed(List<Client> clients, long pushes, long refusals, long droppedSeries) {}

  /** The latest push of one client. */
  public record Client(ClientTraits traits, List<Series> series) {}
}
