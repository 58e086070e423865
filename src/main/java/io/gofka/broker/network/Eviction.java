package io.gofka.broker.network;

/** Why a broker disconnects its producers and consumers, so that they look for other leaders. */
public enum Eviction {
  UNCONFIRMED(
      "neither the controllers nor the other replicas answer, so the client should look for a new leader"),
  REPLACED("other brokers have taken over this broker's partitions"),
  /** Also disconnects the other clients that wait for the disk. */
  STALLED_DISK("the broker is fenced, because its disk is stalled");

  private final String why;

  Eviction(String why) {
    this.why = why;
  }

  String why() {
    return why;
  }
}
