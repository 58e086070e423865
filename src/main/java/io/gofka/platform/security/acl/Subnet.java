package io.gofka.platform.security.acl;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of addresses in CIDR notation, such as {@code 10.0.0.0/8}.
 *
 * @param prefix the leading bits that its addresses share
 * @param addressBytes 4 for IPv4, 16 for IPv6
 * @param hostBits the number of bits behind the prefix
 */
public record Subnet(BigInteger prefix, int addressBytes, int hostBits) {
  private static final Pattern CIDR = Pattern.compile("([0-9a-fA-F.:]+)/([0-9]{1,3})");

  /** Empty for other text. Looks up no name. */
  public static Optional<Subnet> parse(String text) {
    Matcher parts = CIDR.matcher(text);
    byte[] address =
        parts.matches() ? NetUtil.createByteArrayFromIpAddressString(parts.group(1)) : null;
    if (address == null || isMappedIpv4(address)) {
      return Optional.empty();
    }
    int hostBits = Byte.SIZE * address.length - Integer.parseInt(parts.group(2));
    return hostBits < 0
        ? Optional.empty()
        : Optional.of(new Subnet(prefixOf(address, hostBits), address.length, hostBits));
  }

  /** Java reports such clients by their IPv4 address, so the range would match nobody. */
  private static boolean isMappedIpv4(byte[] address) {
    return prefixOf(address, Integer.SIZE).equals(BigInteger.valueOf(0xffff));
  }

  boolean contains(InetAddress client) {
    byte[] address = client.getAddress();
    return address.length == addressBytes && prefixOf(address, hostBits).equals(prefix);
  }

  private static BigInteger prefixOf(byte[] address, int hostBits) {
    return new BigInteger(1, address).shiftRight(hostBits);
  }
}
