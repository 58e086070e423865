package io.gofka.broker.api.cluster;

import static io.gofka.platform.config.BrokerAclKeys.GOFKA_METADATA_EXPORT_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.ExportMetadataRequest;
import io.gofka.protocol.message.ExportMetadataResponse;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * ExportMetadata, Gofka's own key 20010, version 0. It needs Alter on the cluster, because the
 * metadata contains credentials. Without an authorizer, only a client at a loopback address gets
 * metadata with secrets, and not at a listener behind a proxy. The broker answers from its own
 * image, so it also does without a quorum.
 */
public final class ExportMetadataHandler implements ApiHandler<ExportMetadataRequest> {
  private final BrokerContext broker;

  public ExportMetadataHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ExportMetadataRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    ClusterImage image = broker.image().get();
    if (!broker.authorizer().isEnabled()) {
      remedyUnlessLocal(context.connection()).ifPresent(remedy -> requireNoSecrets(image, remedy));
    }
    var export = new MetadataExport(image, Clock.SYSTEM.timestampMs());
    return broker
        .vertx()
        .executeBlocking(() -> RecoveryFiles.encode(export))
        .map(file -> Reply.of(new ExportMetadataResponse().content(Unpooled.wrappedBuffer(file))));
  }

  private Optional<String> remedyUnlessLocal(RequestContext.Connection connection) {
    if (!connection.isDirectLoopback()) {
      return Optional.of(
          "Run `gofka metadata export` on a broker's machine, with a loopback address such as 127.0.0.1 in --bootstrap");
    }
    // Without an authorizer, every client can alter the listeners, also give a port another name.
    BrokerConfig atStart = broker.config().get().withDynamic(Map.of(), Map.of());
    String name =
        atStart.get(LISTENERS).stream()
            .filter(listener -> listener.port() == connection.local().getPort())
            .map(Listener::name)
            .findFirst()
            .orElse(connection.listener());
    boolean isLocal =
        atStart
            .find(GOFKA_METADATA_EXPORT_LISTENERS)
            .map(names -> names.stream().anyMatch(name::equalsIgnoreCase))
            .orElseGet(() -> !isBehindProxy(atStart, name));
    return isLocal
        ? Optional.empty()
        : Optional.of(
            "Clients of the listener %s may come through a proxy. Use a loopback listener without a proxy, and name it in %s"
                .formatted(name, GOFKA_METADATA_EXPORT_LISTENERS.name()));
  }

  /** Only a proxy can lead from another advertised host to a loopback address. */
  private static boolean isBehindProxy(BrokerConfig config, String name) {
    return addresses(config.get(LISTENERS), name).anyMatch(HostPort::isLoopback)
        && addresses(config.find(ADVERTISED_LISTENERS).orElse(List.of()), name)
            .anyMatch(address -> !address.isLoopback());
  }

  private static Stream<HostPort> addresses(List<Listener> listeners, String name) {
    return listeners.stream()
        .filter(listener -> listener.name().equals(name) && !listener.anyInterface())
        .map(listener -> new HostPort(listener.host(), 0));
  }

  private static void requireNoSecrets(ClusterImage image, String remedy) {
    List<String> secrets = new ArrayList<>();
    if (!ScramCredentialImage.users(image).isEmpty()) {
      secrets.add("SCRAM credentials");
    }
    if (image.mirrors().byName().values().stream()
        .anyMatch(mirror -> !mirror.clientProperties().isEmpty())) {
      secrets.add("a mirror's client properties");
    }
    if (!secrets.isEmpty()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          ("The export is refused: the metadata contains %s, and the cluster has no authorizer."
                  + " %s. Or set authorizer.class.name, and export as a user with Alter on the cluster.")
              .formatted(String.join(" and ", secrets), remedy));
    }
  }
}
