package io.gofka.client.connection;

import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsMaterial;
import io.gofka.common.tls.TlsSettings;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.TrustOptions;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Where the keys and the trusted certificates of a client come from. */
public sealed interface ClientTls {
  /** For the HTTP clients of the command line. */
  default Optional<TrustOptions> trust() {
    return Optional.empty();
  }

  /** Vert.x reads them once, and does the handshake. */
  record Options(ClientSSLOptions options) implements ClientTls {}

  /** They are asked for at each new connection. */
  sealed interface Changing extends ClientTls {
    /** May block. */
    SSLEngine engine(String host);
  }

  /** From the user's code. */
  record Contexts(Supplier<SSLContext> contexts, boolean verifiesHostNames) implements Changing {
    @Override
    public SSLEngine engine(String host) {
      return clientEngine(contexts.get(), host, verifiesHostNames);
    }
  }

  /** For settings that change. The supplier may block. */
  record Latest(Supplier<Stores> stores) implements Changing {
    @Override
    public SSLEngine engine(String host) {
      return stores.get().engine(host);
    }
  }

  /** By Kafka's {@code ssl.*} settings. */
  final class Stores implements Changing {
    private final TlsSettings settings;
    private FileTls files;

    public Stores(TlsSettings settings) {
      this.settings = settings;
    }

    /** Blocks, and throws, as {@link FileTls#load} does. */
    public synchronized FileTls load() {
      if (files == null) {
        files = FileTls.load(settings, "The client");
      }
      return files;
    }

    @Override
    public Optional<TrustOptions> trust() {
      return Optional.of(load().trustOptions());
    }

    @Override
    public SSLEngine engine(String host) {
      TlsMaterial material = load().latest();
      SSLEngine engine = clientEngine(material.context(), host, settings.verifiesHostNames());
      engine.setEnabledProtocols(material.protocols().toArray(String[]::new));
      engine.setEnabledCipherSuites(material.cipherSuites().toArray(String[]::new));
      return engine;
    }
  }

  private static SSLEngine clientEngine(SSLContext context, String host, boolean verifiesHost) {
    // Without a port, Java resumes no session, which would keep a replaced certificate in use.
    SSLEngine engine = context.createSSLEngine(host, -1);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(verifiesHost ? "HTTPS" : null);
    engine.setSSLParameters(parameters);
    return engine;
  }
}
