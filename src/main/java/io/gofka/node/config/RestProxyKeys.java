package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofNumber;
import static io.gofka.node.config.NodeKeyForms.ofSwitch;

import io.gofka.dashboard.proxy.ProxySettings;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;

/** The settings for producing over HTTP. They belong to {@link NodeKeys#ALL}. */
public final class RestProxyKeys {
  private static final int MOST_BYTES = 64 << 20;
  private static final int MOST_RECORDS = 500_000;

  static final KeySection KEYS = new KeySection("REST Proxy");

  private static final ConfigKey<Integer> MAX_BYTES =
      KEYS.add(
          ofNumber(ProxySettings.MAX_BYTES, "" + ProxySettings.DEFAULT_MAX_BYTES, 1, MOST_BYTES),
          "Size of the largest body that the REST Proxy takes. A request must also fit into the"
              + " node's memory for HTTP.");

  private static final ConfigKey<Integer> MAX_RECORDS =
      KEYS.add(
          ofNumber(
              ProxySettings.MAX_RECORDS, "" + ProxySettings.DEFAULT_MAX_RECORDS, 1, MOST_RECORDS),
          "Number of records that a request to the REST Proxy may have.");

  private static final ConfigKey<Boolean> CONFLUENT_KEYS =
      KEYS.add(
          ofSwitch(ProxySettings.CONFLUENT_KEYS, "true"),
          "Whether the REST Proxy stores JSON keys as Confluent's REST Proxy does: without spaces,"
              + " and with its spelling of numbers and escapes. So a key's partition doesn't depend on the"
              + " sender's JSON library. Otherwise a key is stored byte for byte. Give all nodes the same value.");

  private RestProxyKeys() {}

  public static ProxySettings read(NodeConfig config) {
    return new ProxySettings(
        config.get(MAX_BYTES), config.get(MAX_RECORDS), config.get(CONFLUENT_KEYS));
  }
}
