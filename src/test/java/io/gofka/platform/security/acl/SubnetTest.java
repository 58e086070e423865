package io.gofka.platform.security.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Seeds;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {
  @ParameterizedTest
  @ValueSource(ints = {4, 16})
  void containsTheSameAddressesAsInKafka(int bytes) throws UnknownHostException {
    var random = new SplittableRandom(Seeds.single(1));
    byte[] address = new byte[bytes];
    for (int i = 0; i < 2_000; i++) {
      random.nextBytes(address);
      String subnet =
          InetAddress.getByAddress(address).getHostAddress() + "/" + random.nextInt(8 * bytes + 1);
      address[random.nextInt(bytes)] ^= (byte) (1 << random.nextInt(8));
      InetAddress client = InetAddress.getByAddress(address);

      assertEquals(
          CidrUtils.isInRange(client.getHostAddress(), subnet),
          Subnet.parse(subnet).orElseThrow().contains(client),
          client + " in " + subnet);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.0/33",
        "::/129",
        "10.0.0/8",
        "10.0.0.256/8",
        "face/8",
        "10.0.0.0/",
        "/8",
        "::ffff:10.0.0.0/104"
      })
  void otherTextIsNoSubnet(String text) {
    assertEquals(Optional.empty(), Subnet.parse(text));
  }
}
