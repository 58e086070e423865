package io.gofka.dashboard;

import io.gofka.dashboard.proxy.ProxySettings;
import io.gofka.tools.connect.ConnectAddress;
import java.util.Optional;
import java.util.Set;

/**
 * What a node's configuration says about its dashboard.
 *
 * @param selfNodeId name of this node
 * @param commands whether viewers may see the content of records and send commands
 * @param chaos whether they may cause faults on purpose
 * @param hosts names by which browsers may open the page, beside localhost and addresses in numbers
 * @param path below which the page is served too, such as {@code /kafka}; empty for none
 * @param connect the workers of Kafka Connect
 */
public record DashboardSettings(
    String selfNodeId,
    boolean commands,
    boolean chaos,
    Set<String> hosts,
    String path,
    ProxySettings restProxy,
    Optional<ConnectAddress> connect) {
  /**
   * Size of a command, over the socket or the HTTP API: a record of the usual largest size fits in.
   */
  public static final int MAX_MESSAGE_BYTES = 2 * 1024 * 1024;

  public DashboardSettings {
    hosts = Set.copyOf(hosts);
  }
}
