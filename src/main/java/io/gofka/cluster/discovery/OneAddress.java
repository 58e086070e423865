package io.gofka.cluster.discovery;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.MemberAddressProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Tells Hazelcast to listen at one address, and to give the same one to other members. */
final class OneAddress implements MemberAddressProvider {
  private final InetSocketAddress address;

  OneAddress(InetAddress host, int port) {
    this.address = new InetSocketAddress(host, port);
  }

  @Override
  public InetSocketAddress getBindAddress() {
    return address;
  }

  @Override
  public InetSocketAddress getBindAddress(EndpointQualifier qualifier) {
    return address;
  }

  @Override
  public InetSocketAddress getPublicAddress() {
    return address;
  }

  @Override
  public InetSocketAddress getPublicAddress(EndpointQualifier qualifier) {
    return address;
  }
}
