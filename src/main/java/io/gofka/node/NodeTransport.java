package io.gofka.node;

import io.gofka.common.internals.VertxWorkers;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.spi.transport.Transport;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;

/**
 * The usual transport of Vert.x, with {@link NodeThreads}, and with servers that close {@link
 * LateConnections}.
 */
record NodeTransport(Transport usual, NodeThreads threads) implements Transport {
  /** A Vert.x instance with this transport: native if the system has one, otherwise NIO. */
  static Vertx makeVertx(VertxOptions options, Optional<Connections> connections) {
    var ofSystem = io.vertx.core.transport.Transport.nativeTransport();
    var usual =
        ofSystem != null && ofSystem.available() ? ofSystem : io.vertx.core.transport.Transport.NIO;
    NodeThreads threads = new NodeThreads(connections);
    return VertxWorkers.createVertx(
        options, new NodeTransport(usual.implementation(), threads), threads);
  }

  @Override
  public EventLoopGroup eventLoopGroup(
      int type, int count, ThreadFactory threadFactory, int ioRatio) {
    return threads.createLoops(count, threadFactory, ioHandlerFactory());
  }

  @Override
  public boolean supportsDomainSockets() {
    return usual.supportsDomainSockets();
  }

  @Override
  public boolean supportFileRegion() {
    return usual.supportFileRegion();
  }

  @Override
  public boolean isAvailable() {
    return usual.isAvailable();
  }

  @Override
  public Throwable unavailabilityCause() {
    return usual.unavailabilityCause();
  }

  @Override
  public java.net.SocketAddress convert(SocketAddress address) {
    return usual.convert(address);
  }

  @Override
  public SocketAddress convert(java.net.SocketAddress address) {
    return usual.convert(address);
  }

  @Override
  public IoHandlerFactory ioHandlerFactory() {
    return usual.ioHandlerFactory();
  }

  @Override
  @SuppressWarnings("deprecation") // The interface needs it.
  public DatagramChannel datagramChannel(InternetProtocolFamily family) {
    return usual.datagramChannel(family);
  }

  @Override
  public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
    return usual.datagramChannelFactory();
  }

  @Override
  public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
    return usual.channelFactory(domainSocket);
  }

  @Override
  public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
    return usual.serverChannelFactory(domainSocket);
  }

  @Override
  public void configure(DatagramChannel channel, DatagramSocketOptions options) {
    usual.configure(channel, options);
  }

  @Override
  public void configure(TcpConfig config, boolean domainSocket, Bootstrap bootstrap) {
    usual.configure(config, domainSocket, bootstrap);
  }

  @Override
  public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
    usual.configure(config, domainSocket, bootstrap);
    bootstrap.handler(new LateConnections(bootstrap.config().childGroup()));
  }
}
