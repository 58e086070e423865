package io.gofka.cluster.rpc;

import io.gofka.broker.network.BoringSsl;
import io.gofka.cluster.internals.TlsOnRequest;
import io.gofka.common.Loggers;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsMaterial;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;

/**
 * BoringSSL for the connections that carry replicated records. For any thread.
 *
 * <p>BoringSSL accepts fewer kinds of keys than the JDK. So a leader uses it only for a follower
 * that asks for it, and the follower repeats a failed handshake with the JDK. The JDK's trust
 * manager checks the certificates in both cases.
 */
final class ReplicationTls {
  private static final Logger LOG = Loggers.of(ReplicationTls.class);

  /** A follower offers this application protocol beside HTTP/2. No server selects it. */
  private static final String REQUEST = "gofka-boringssl";

  /** The garbage collector frees the native memory of both contexts. */
  private record Contexts(TlsMaterial material, SslContext server, SslContext client) {}

  private final FileTls files;
  private final String provider;
  private volatile Optional<Contexts> contexts = Optional.empty();

  /** Blocks. {@code provider} is the value of {@code ssl.provider}, or empty. */
  ReplicationTls(FileTls files, String provider) {
    this.files = files;
    this.provider = provider;
    choose();
    files.onChange(this::choose);
  }

  private void choose() {
    TlsMaterial material = files.current();
    try {
      SslContext server = BoringSsl.context(material, provider, ReplicationTls::server);
      SslContext client = BoringSsl.context(material, provider, this::client);
      contexts = Optional.of(new Contexts(material, server, client));
      LOG.info("Replication encrypts with BoringSSL, if both nodes have RSA, P-256 or P-384 keys.");
    } catch (TlsException reason) {
      contexts = Optional.empty();
      LOG.info("Replication encrypts with the JDK: {}.", reason.getMessage());
    }
  }

  private static SslContextBuilder server(Identity own) {
    return SslContextBuilder.forServer(own.key(), own.chain())
        .sslProvider(SslProvider.OPENSSL)
        .clientAuth(ClientAuth.REQUIRE)
        .applicationProtocolConfig(offering(ApplicationProtocolNames.HTTP_2));
  }

  private SslContextBuilder client(Identity own) {
    return SslContextBuilder.forClient()
        .keyManager(own.key(), own.chain())
        .sslProvider(SslProvider.OPENSSL)
        .endpointIdentificationAlgorithm(files.settings().verifiesHostNames() ? "HTTPS" : null)
        .applicationProtocolConfig(offering(ApplicationProtocolNames.HTTP_2, REQUEST));
  }

  private static ApplicationProtocolConfig offering(String... protocols) {
    return new ApplicationProtocolConfig(
        Protocol.ALPN,
        SelectorFailureBehavior.NO_ADVERTISE,
        SelectedListenerFailureBehavior.ACCEPT,
        protocols);
  }

  /** Empty also while the contexts for changed files are being made. */
  private Optional<Contexts> current() {
    return contexts.filter(made -> made.material().equals(files.current()));
  }

  SslHandler serverHandler(SSLEngine ofJdk, Executor handshakes) {
    return current()
        .<SslHandler>map(made -> new TlsOnRequest(ofJdk, handshakes, REQUEST, made.server()))
        .orElseGet(() -> new SslHandler(ofJdk, handshakes));
  }

  SslHandler clientHandler(SSLEngine ofJdk, Executor handshakes) {
    String host = ofJdk.getPeerHost();
    int port = ofJdk.getPeerPort();
    return current()
        .map(made -> made.client().newHandler(ByteBufAllocator.DEFAULT, host, port, handshakes))
        .orElseGet(() -> new SslHandler(ofJdk, handshakes));
  }
}
