package io.gofka.cluster.rpc;

import io.gofka.cluster.internals.TlsHandlers;
import io.gofka.cluster.internals.TlsOrPlaintext;
import io.gofka.common.TlsFailure;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.SSLEngineOptions;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * TLS between nodes, with a certificate on both sides. One instance serves all connections of a
 * node, on any thread; new connections use what the files contain at that time.
 *
 * <p>While TLS isn't required, a node accepts plaintext too, and connects in plaintext where TLS
 * fails. Such a node works with every other node, so two rolling restarts turn TLS on or off.
 */
public final class NodeTls {
  private static final String FOR_SERVERS = "1.3.6.1.5.5.7.3.1";
  private static final String SETTING = "server.cluster.tls";
  private static final String REMEDY_FOR_PLAINTEXT =
      ", which this node requires: give all nodes server.cluster.tls, and set"
          + " server.cluster.tls.required: false until they have it";

  private final TlsSettings settings;
  private final boolean required;
  private final String provider;
  private FileTls files;

  /** Set by {@link #load}, if TLS is required. */
  private volatile ReplicationTls replication;

  /**
   * @param provider the value of {@code ssl.provider}, or empty
   */
  public NodeTls(TlsSettings settings, boolean required, String provider) {
    this.provider = provider;
    this.settings = settings;
    this.required = required;
  }

  boolean isRequired() {
    return required;
  }

  /**
   * Reads the files, unless that has been done. Blocks, so the start of a node calls it first.
   *
   * @throws TlsException when they can't be used
   */
  public synchronized FileTls load() {
    if (files == null) {
      files = FileTls.load(settings, "TLS between nodes");
      replication = required ? new ReplicationTls(files, provider) : null;
    }
    return files;
  }

  /** Follows the files until the calling verticle ends. */
  void watch(Vertx vertx) {
    var _ = load().watch(vertx);
  }

  HttpServerOptions applyTo(HttpServerOptions options) {
    options
        .setSsl(true)
        .setUseAlpn(true)
        .setAlpnVersions(List.of(HttpVersion.HTTP_2))
        .setClientAuth(ClientAuth.REQUIRED)
        .setSslEngineOptions(onWorkers(new TlsHandlers(this::serverHandler)))
        .setSslHandshakeTimeout(Limits.HANDSHAKE_TIMEOUT_MS)
        .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
    load().applyTo(options.getSslOptions());
    return options;
  }

  HttpClientOptions applyTo(HttpClientOptions options) {
    options
        .setSsl(true)
        .setUseAlpn(true)
        .setVerifyHost(settings.verifiesHostNames())
        .setSslEngineOptions(onWorkers(new JdkSSLEngineOptions()));
    load().applyTo(options.getSslOptions());
    return options;
  }

  /** Only if TLS is required; see {@link ReplicationTls}. */
  HttpClientOptions applyBoringSslTo(HttpClientOptions options) {
    return applyTo(options)
        .setSslEngineOptions(onWorkers(new TlsHandlers(replication::clientHandler)));
  }

  private SslHandler serverHandler(SSLEngine ofJdk, Executor handshakes) {
    return required
        ? replication.serverHandler(ofJdk, handshakes)
        : new TlsOrPlaintext(ofJdk, handshakes);
  }

  /** The arithmetic of a handshake must not delay heartbeats. */
  private static SSLEngineOptions onWorkers(SSLEngineOptions engine) {
    return engine.setUseWorkerThread(true);
  }

  /** The handshake of a resumed session has checked no certificate. */
  boolean stillTrustsClient(HttpConnection connection) {
    if (!connection.isSsl()) {
      return !required;
    }
    try {
      return load().trustsClient(connection.peerCertificates());
    } catch (SSLPeerUnverifiedException unknown) {
      return false;
    }
  }

  /**
   * Whether the client's certificate may also be that of a server, as every node's must. So a
   * certificate that the same CA has issued only for a Kafka client doesn't make its owner a node.
   */
  static boolean isOfNode(HttpConnection connection) {
    try {
      List<String> uses =
          ((X509Certificate) connection.peerCertificates().get(0)).getExtendedKeyUsage();
      return uses == null || uses.contains(FOR_SERVERS);
    } catch (SSLPeerUnverifiedException | CertificateParsingException unknown) {
      return false;
    }
  }

  /** Why a handshake has failed, about the other side as "it"; empty for other failures. */
  Optional<String> problem(Throwable failure) {
    Optional<String> refusal = TlsFailure.refusal(failure);
    if (refusal.isPresent()) {
      return refusal.map(why -> why + "; see " + SETTING);
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof NotSslRecordException) {
        return Optional.of("it doesn't use TLS" + (required ? REMEDY_FOR_PLAINTEXT : ""));
      }
      // Newer JDKs put the alert's name before the message.
      if (cause instanceof SSLException
          && String.valueOf(cause.getMessage()).matches(".*Empty.*certificate chain.*")) {
        return Optional.of("it has no certificate of a CA that is trusted here; see " + SETTING);
      }
    }
    return Optional.empty();
  }
}
