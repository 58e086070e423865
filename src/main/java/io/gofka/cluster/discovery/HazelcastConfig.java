package io.gofka.cluster.discovery;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.MemberAddressProviderConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperty;
import java.net.InetAddress;
import java.util.EventListener;
import java.util.Map;

/**
 * Configures Hazelcast for nothing but finding nodes. It stores no data, reports nothing to its
 * maker, looks for no cloud, and accepts connections of other members only.
 */
final class HazelcastConfig {
  /** Hazelcast itself logs nothing: {@link HazelcastShell} gets its warnings as events. */
  static final String LOGGING = "none";

  /** Everything that has a number of threads or partitions, at its minimum. */
  private static final Map<HazelcastProperty, Object> SMALL =
      Map.ofEntries(
          Map.entry(ClusterProperty.PARTITION_COUNT, 1),
          Map.entry(ClusterProperty.IO_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.PARTITION_OPERATION_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.GENERIC_OPERATION_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.PRIORITY_GENERIC_OPERATION_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.RESPONSE_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.EVENT_THREAD_COUNT, 1),
          Map.entry(ClusterProperty.EVENT_QUEUE_CAPACITY, 1_000));

  private static final Map<HazelcastProperty, Object> OFF =
      Map.ofEntries(
          Map.entry(ClusterProperty.PHONE_HOME_ENABLED, false),
          Map.entry(ClusterProperty.SHUTDOWNHOOK_ENABLED, false),
          Map.entry(ClusterProperty.ENABLE_JMX, false),
          Map.entry(ClusterProperty.METRICS_JMX_ENABLED, false),
          Map.entry(ClusterProperty.HEALTH_MONITORING_LEVEL, "OFF"),
          Map.entry(ClusterProperty.SLOW_OPERATION_DETECTOR_ENABLED, false),
          Map.entry(ClusterProperty.SOCKET_BIND_ANY, false),
          Map.entry(ClusterProperty.SOCKET_SERVER_BIND_ANY, false),
          Map.entry(ClusterProperty.SOCKET_CLIENT_BIND_ANY, false));

  /** In seconds. */
  private static final Map<HazelcastProperty, Object> QUICK =
      Map.ofEntries(
          Map.entry(ClusterProperty.WAIT_SECONDS_BEFORE_JOIN, 0),
          Map.entry(ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS, 2),
          Map.entry(ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS, 3),
          Map.entry(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS, 2),
          Map.entry(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS, 15));

  private static final int CONNECT_TIMEOUT_SECONDS = 2;

  private HazelcastConfig() {}

  /**
   * @param bind address of this machine at which others reach it
   * @param listener for events of the cluster
   */
  static Config of(Places places, InetAddress bind, EventListener listener) {
    Config config = new Config();
    config.setClusterName(places.group());
    config.setLiteMember(true); // It never owns data.
    config.setProperty(ClusterProperty.LOGGING_TYPE.getName(), LOGGING);
    config.setProperty(
        ClusterProperty.PREFER_IPv4_STACK.getName(),
        Boolean.toString(bind instanceof java.net.Inet4Address));
    SMALL.forEach((key, value) -> config.setProperty(key.getName(), value.toString()));
    OFF.forEach((key, value) -> config.setProperty(key.getName(), value.toString()));
    QUICK.forEach((key, value) -> config.setProperty(key.getName(), value.toString()));
    config.getMetricsConfig().setEnabled(false);
    config.getJetConfig().setEnabled(false);
    config.getIntegrityCheckerConfig().setEnabled(false);
    config.getInstanceTrackingConfig().setEnabled(false);
    config.getManagementCenterConfig().setScriptingEnabled(false).setConsoleEnabled(false);
    config.getSerializationConfig().setJavaSerializationFilterConfig(noForeignClasses());
    MemberAttributes.signed(places.self(), places.secret())
        .forEach(config.getMemberAttributeConfig()::setAttribute);
    config.addListenerConfig(new ListenerConfig(listener));
    connect(config, places, bind);
    return config;
  }

  /** Of Java's own serialization, only exceptions are needed, and what they consist of. */
  private static JavaSerializationFilterConfig noForeignClasses() {
    JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
    filter.setDefaultsDisabled(true);
    filter.setBlacklist(new ClassFilter().addPrefixes("com.hazelcast.shaded."));
    filter.setWhitelist(
        new ClassFilter()
            .addPackages("java.io", "java.lang", "java.net", "java.util", "java.util.concurrent")
            .addPrefixes("com.hazelcast.", "["));
    return filter;
  }

  private static void connect(Config config, Places places, InetAddress bind) {
    AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
    // With this kind of endpoint, the port speaks no protocol but that between members.
    ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig();
    endpoint.setPort(places.port()).setPortAutoIncrement(false);
    // Otherwise a member whose machine is down would delay the start for minutes.
    endpoint.setSocketConnectTimeoutSeconds(CONNECT_TIMEOUT_SECONDS);
    network.setMemberEndpointConfig(endpoint);
    network.setMemberAddressProviderConfig(
        new MemberAddressProviderConfig()
            .setEnabled(true)
            .setImplementation(new OneAddress(bind, places.port())));
    JoinConfig join = network.getJoin();
    join.getAutoDetectionConfig().setEnabled(false);
    join.getTcpIpConfig().setEnabled(false).setConnectionTimeoutSeconds(1); // For names, too.
    join.getMulticastConfig().setEnabled(places.isMulticast());
    join.getDiscoveryConfig().setDiscoveryServiceProvider(settings -> new NamesService(places));
    if (places.isMulticast()) {
      join.getMulticastConfig()
          .setMulticastGroup(places.multicast().host())
          .setMulticastPort(places.multicast().port())
          .setMulticastTimeoutSeconds(1)
          .setLoopbackModeEnabled(true);
      config.setProperty(ClusterProperty.MULTICAST_SOCKET_SET_INTERFACE.getName(), "true");
      if (bind.isLoopbackAddress()) {
        join.getMulticastConfig().setMulticastTimeToLive(0);
      }
    } else {
      config.setProperty(ClusterProperty.DISCOVERY_SPI_ENABLED.getName(), "true");
    }
  }
}
