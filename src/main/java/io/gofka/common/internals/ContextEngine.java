package io.gofka.common.internals;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Lets an HTTP client of Vert.x use a given {@link SSLContext}. Vert.x by itself ignores the JVM's
 * default context, and with it {@code javax.net.ssl.keyStore}, which Kafka follows.
 */
public final class ContextEngine extends SSLEngineOptions {
  private final SSLContext context;

  public ContextEngine(SSLContext context) {
    this.context = context;
  }

  @Override
  public SSLEngineOptions copy() {
    return new ContextEngine(context);
  }

  @Override
  public SslContextFactory sslContextFactory() {
    return this::checkingHostNames;
  }

  private SslContext checkingHostNames() {
    SSLParameters defaults = context.getDefaultSSLParameters();
    return new DelegatingSslContext(
        new JdkSslContext(
            context,
            /* isClient= */ true,
            List.of(defaults.getCipherSuites()),
            IdentityCipherSuiteFilter.INSTANCE,
            ApplicationProtocolConfig.DISABLED,
            ClientAuth.NONE,
            defaults.getProtocols(),
            /* startTls= */ false)) {
      @Override
      protected void initEngine(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
      }
    };
  }
}
