package io.gofka.tools.doctor.connection;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Cluster;
import io.gofka.common.Clock;
import io.gofka.common.ConnectionFailure;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Words;
import io.gofka.common.tls.FileTls;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.CertificateEnd;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Follows one address through name, port, TLS and login. Used once. */
final class AddressCheck {
  /** The first version of Metadata that can do without creating topics. */
  static final int METADATA_WITHOUT_CREATION = 4;

  private final HostPort address;
  private final Tools tools;
  private final ClientSecurity security;
  private final ExecutorService threads;
  private final Duration patience;
  private final List<Finding> findings = new ArrayList<>();
  private boolean isLoopback;

  AddressCheck(HostPort address, Tools tools, ClientSecurity security, ExecutorService threads) {
    this.address = address;
    this.tools = tools;
    this.security = security;
    this.threads = threads;
    this.patience = tools.patience();
  }

  /**
   * @param versions names the cluster and the broker that are expected, if there are any
   */
  Route follow(ApiVersionsRequest versions) throws InterruptedException {
    try {
      List<InetAddress> ips = lookUp();
      isLoopback = ips.stream().allMatch(InetAddress::isLoopbackAddress);
      Route.Node node = connect(ips, versions);
      return new Route(address, findings, isLoopback, Optional.of(node));
    } catch (Obstacle obstacle) {
      findings.removeIf(passed -> passed.check() == obstacle.finding().check());
      findings.add(obstacle.finding());
      return new Route(address, findings, isLoopback, Optional.empty());
    }
  }

  private List<InetAddress> lookUp() throws Obstacle, InterruptedException {
    String host = address.host();
    try {
      List<InetAddress> ips =
          threads
              .submit(() -> List.of(InetAddress.getAllByName(host)))
              .get(patience.toMillis(), TimeUnit.MILLISECONDS);
      String found = Words.list(ips.stream().map(InetAddress::getHostAddress).toList());
      String text = found.equals(host) ? " is an IP address." : " resolves to " + found + ".";
      findings.add(Finding.ok(Check.NAME, host + text));
      return ips;
    } catch (ExecutionException | TimeoutException unknown) {
      throw new Obstacle(
          Check.NAME,
          Cause.UNKNOWN_HOST,
          "The name %s doesn't resolve on this machine%s."
              .formatted(host, unknown instanceof TimeoutException ? ": DNS doesn't answer" : ""),
          "Check the spelling. The name of a container or of a Kubernetes service resolves only"
              + " inside its own network.");
    }
  }

  /** A name may have several addresses, such as localhost, of which the server uses only some. */
  private Route.Node connect(List<InetAddress> ips, ApiVersionsRequest versions)
      throws Obstacle, InterruptedException {
    IOException failure = null;
    long endMs = Clock.SYSTEM.nowMs() + 2 * patience.toMillis();
    for (InetAddress ip : ips) {
      try (PortProbes probes = new PortProbes(address, ip, patience)) {
        Socket socket = probes.connect();
        findings.add(Finding.ok(Check.PORT, address + " accepts connections."));
        onGreeted(new GreetingCheck(address, tls(), probes, threads, patience).run(socket));
        return logIn(probes, versions);
      } catch (IOException notConnected) {
        failure =
            failure == null || ConnectionFailure.isRefused(notConnected) ? notConnected : failure;
      }
      if (Clock.SYSTEM.nowMs() >= endMs) {
        break;
      }
    }
    throw notConnected(failure);
  }

  private Obstacle notConnected(IOException failure) {
    if (ConnectionFailure.isRefused(failure)) {
      return new Obstacle(
          Check.PORT,
          Cause.PORT_CLOSED,
          "Nothing listens at " + address + ".",
          "Check that the broker runs, and compare the port with its setting listeners. A listener"
              + " at 127.0.0.1 serves only its own machine, and a container must publish the port."
              + (isLoopback ? " Inside a container, localhost is that container." : ""));
    }
    return new Obstacle(
        Check.PORT,
        Cause.PORT_UNREACHABLE,
        "%s can't be reached: %s."
            .formatted(
                address,
                failure instanceof SocketTimeoutException
                    ? "no answer within " + patience.toSeconds() + " s"
                    : ConnectionFailure.reason(failure)),
        "Check that the machine runs, and that routes and firewalls let this port through.");
  }

  private Optional<FileTls> tls() {
    return security.tls().map(tls -> ((ClientTls.Stores) tls).load());
  }

  /** A certificate that is valid now doesn't stop a client, however soon it expires. */
  private void onGreeted(List<X509Certificate> chain) {
    Optional<Instant> end =
        chain.stream().map(each -> each.getNotAfter().toInstant()).min(Comparator.naturalOrder());
    if (end.isEmpty()) {
      findings.add(Finding.ok(Check.TLS, "Neither the client nor the listener uses TLS."));
      return;
    }
    String trusted =
        "The certificate of %s is trusted, and valid until %s."
            .formatted(chain.get(0).getSubjectX500Principal(), Words.time(end.get()));
    findings.add(
        CertificateEnd.judge(
                Check.TLS,
                address.toString(),
                end.get(),
                Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()))
            .map(soon -> soon.withStatus(Finding.Status.WARNING))
            .orElse(Finding.ok(Check.TLS, trusted)));
  }

  private Route.Node logIn(PortProbes probes, ApiVersionsRequest versions) throws Obstacle {
    try {
      Route.Node node =
          tools
              .atAddress(address, patience.multipliedBy(2), cluster -> ask(cluster, versions))
              .await()
              .indefinitely();
      String text =
          security
              .login()
              .map(
                  login ->
                      "The listener accepts the login of "
                          + login.user()
                          + (login.isKerberos() ? " by GSSAPI." : "."))
              .orElse("The listener needs no SASL login.");
      findings.add(Finding.ok(Check.LOGIN, text));
      return node;
    } catch (GofkaException | CompletionException failure) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      throw new LoginCauses(address, security).explain(cause, offeredMechanisms(probes));
    }
  }

  private Optional<List<String>> offeredMechanisms(PortProbes probes) {
    try {
      return Optional.of(probes.offeredMechanisms(tls()));
    } catch (IOException unanswered) {
      return Optional.empty();
    }
  }

  /** Since version 5 of ApiVersions, a broker tells whether it is the expected one (KIP-1242). */
  private static Future<Route.Node> ask(Cluster cluster, ApiVersionsRequest versions) {
    var metadata =
        new Call<>(
            ApiKey.METADATA,
            version ->
                new MetadataRequest().allowAutoTopicCreation(version < METADATA_WITHOUT_CREATION),
            MetadataResponse.class);
    return cluster
        .askOnce(metadata)
        .compose(known -> cluster.askOnce(Call.of(versions)).map(apis -> node(known, apis)));
  }

  private static Route.Node node(MetadataResponse metadata, ApiVersionsResponse apis) {
    return new Route.Node(
        metadata,
        apis.errorCode() != ErrorCode.REBOOTSTRAP_REQUIRED.code(),
        apis.apiKeys().stream().anyMatch(api -> api.apiKey() == ApiKey.DESCRIBE_MIRRORS.id()));
  }
}
