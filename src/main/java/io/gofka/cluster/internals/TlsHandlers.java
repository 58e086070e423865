package io.gofka.cluster.internals;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Lets the caller make the TLS handler for each connection of a Vert.x server or client. */
public final class TlsHandlers extends JdkSSLEngineOptions {
  /** Makes the handler of one connection. */
  public interface Factory {
    /**
     * @param ofJdk the engine that Vert.x would use, which knows the other side's address
     * @param handshakes runs the arithmetic of the handshake
     */
    SslHandler newHandler(SSLEngine ofJdk, Executor handshakes);
  }

  private final Factory factory;

  public TlsHandlers(Factory factory) {
    this.factory = factory;
  }

  @Override
  public JdkSSLEngineOptions copy() {
    return new TlsHandlers(factory).setUseWorkerThread(getUseWorkerThread());
  }

  @Override
  public SslContextFactory sslContextFactory() {
    return new DefaultSslContextFactory(SslProvider.JDK, false) {
      @Override
      public SslContext create() throws SSLException {
        return new ContextWithFactory(super.create());
      }
    };
  }

  private final class ContextWithFactory extends DelegatingSslContext {
    ContextWithFactory(SslContext tls) {
      super(tls);
    }

    @Override
    protected void initEngine(SSLEngine engine) {}

    @Override
    public SslHandler newHandler(
        ByteBufAllocator allocator, String peerHost, int peerPort, Executor handshakes) {
      return factory.newHandler(newEngine(allocator, peerHost, peerPort), handshakes);
    }
  }
}
