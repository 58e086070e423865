package io.gofka.tools.doctor;

/** The subjects of findings, in the order in which they are checked. */
public enum Check {
  NAME("Name"),
  PORT("Port"),
  TLS("TLS"),
  LOGIN("Login"),
  ADVERTISED_ADDRESSES("Advertised addresses"),
  TOPIC("Topic"),
  GROUP("Group"),

  NODES("Nodes"),
  REPLICAS("Replicas"),
  RACKS("Racks"),
  MIN_INSYNC_REPLICAS("min.insync.replicas"),
  RETENTION("Retention"),
  DISKS("Disks"),
  SET_ASIDE("Set aside"),
  DAMAGE("Damage"),
  CERTIFICATES("Certificates"),
  CLOCKS("Clocks"),
  TRANSACTIONS("Transactions"),
  VERSIONS("Versions"),
  ACCESS("Access"),
  PROTECTION("Protection"),
  CONNECT("Kafka Connect");

  private final String title;

  Check(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  /** Whether each cluster gets this check. Kafka Connect is checked only if workers are named. */
  public boolean isOfEveryCluster() {
    return isOfCluster() && this != CONNECT;
  }

  public boolean isOfCluster() {
    return compareTo(NODES) >= 0;
  }
}
