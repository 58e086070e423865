package io.gofka.cluster.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.internal.serialization.SerializationClassNameFilter;
import com.hazelcast.spi.properties.ClusterProperty;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.net.InetAddress;
import java.util.EventListener;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the configuration, and starts no member. */
class HazelcastConfigTest {
  private final Config config = config();

  @Test
  void hazelcastNeitherReportsToItsMakerNorLooksForACloud() {
    // This value wins over system properties and the environment.
    assertEquals("false", config.getProperties().get(ClusterProperty.PHONE_HOME_ENABLED.getName()));
    assertTrue(
        config.getAdvancedNetworkConfig().isEnabled(), "Hazelcast ignores the join settings");
    JoinConfig join = config.getAdvancedNetworkConfig().getJoin();
    assertFalse(join.getAutoDetectionConfig().isEnabled());
    assertInstanceOf(
        NamesService.class,
        join.getDiscoveryConfig().getDiscoveryServiceProvider().newDiscoveryService(null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.hazelcast.shaded.org.json.JSONException",
        "io.gofka.common.ApiException",
        "javax.naming.NamingException"
      })
  void classThatDiscoveryDoesNotNeedIsNotDeserialized(String name) {
    var filter =
        new SerializationClassNameFilter(
            config.getSerializationConfig().getJavaSerializationFilterConfig());

    filter.filter("com.hazelcast.core.HazelcastException");
    assertThrows(SecurityException.class, () -> filter.filter(name));
  }

  private static Config config() {
    var address = new HostPort("127.0.0.1", 1);
    var self = new FoundNode("a", Set.of(Role.BROKER), address);
    var places = new Places(self, 1, List.of(address), Optional.empty(), address, "blue");

    return HazelcastConfig.of(places, InetAddress.getLoopbackAddress(), new EventListener() {});
  }
}
