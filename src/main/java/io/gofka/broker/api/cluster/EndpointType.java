package io.gofka.broker.api.cluster;

/** Whether a Kafka listener belongs to a broker or to a controller (KIP-919). */
public enum EndpointType {
  /** For clients. */
  BROKERS(1),
  /** For Kafka's tools, with {@code --bootstrap-controller}. */
  CONTROLLERS(2);

  private final byte code;

  EndpointType(int code) {
    this.code = (byte) code;
  }

  /** The number in DescribeCluster. */
  public byte code() {
    return code;
  }
}
