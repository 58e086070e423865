package io.gofka.node;

import io.gofka.broker.api.cluster.ClientEndpoint;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.RelayedRequest;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.node.ClusterFileNotes.Scope;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.message.NoteDeclarationsCommand;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.apply.Applier;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.plan.Change;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Applies {@code server.cluster_file} on a thread of its own. Its client uses no listener: all
 * requests reach this broker's handlers over the event bus, with every right.
 *
 * <p>A node that is alone starts only if the file is applied. In a cluster, a failure may come from
 * brokers that have yet to start, which may be waiting for this one. So the start goes on after the
 * first attempt, and further attempts follow.
 */
final class ClusterFileVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(ClusterFileVerticle.class);

  private static final long FIRST_PAUSE_MS = 500;
  private static final long MAX_PAUSE_MS = 10_000;

  /** Later, a change would surprise. A broker that starts later applies the file itself. */
  private static final long RETRY_FOR_MS = 600_000;

  private final NodeConfig config;
  private final ClusterFile file;
  private final int brokerId;
  private final Registry registry;
  private final boolean upgrades;
  private final Thread worker = new Thread(this::work, "cluster-file");
  private final Promise<Void> attempted = Promise.promise();
  private final Promise<Void> ended = Promise.promise();
  private volatile boolean stopping;

  private ClusterFileVerticle(
      Bus bus,
      NodeConfig config,
      ClusterFile file,
      int brokerId,
      Registry registry,
      boolean upgrades) {
    super(bus);
    this.config = config;
    this.file = file;
    this.brokerId = brokerId;
    this.registry = registry;
    this.upgrades = upgrades;
  }

  /**
   * @throws StartException with all mistakes of the file
   */
  static ClusterFile read(NodeConfig config) throws StartException {
    try {
      return ClusterFileReader.read(config.get(NodeKeys.CLUSTER_FILE));
    } catch (ClusterFileException mistakes) {
      throw new StartException("The cluster file has mistakes:\n" + mistakes.getMessage());
    }
  }

  /**
   * Completes after the first attempt. The broker's handlers must answer relayed requests.
   *
   * @param upgrades see {@link Scope#NEW_AT_UPGRADE}
   */
  static Future<Void> apply(
      NodeContext node, ClusterFile file, int brokerId, Registry registry, boolean upgrades) {
    var verticle =
        new ClusterFileVerticle(node.bus(), node.config(), file, brokerId, registry, upgrades);
    return node.stages().control(verticle).compose(started -> verticle.attempted.future());
  }

  /** Lets the next start know of the upgrade, if this start ends before it has noted the file. */
  static Future<Void> noteUpgrade(NodeContext node, int brokerId) {
    return ForwardingVerticle.ask(
            node.bus(),
            Commands.NOTE_DECLARATIONS,
            new NoteDeclarationsCommand().brokerId(brokerId).upgrades(true),
            Principal.ofClusterFile(node.config().server().nodeId()))
        .otherwiseEmpty();
  }

  @Override
  public Future<?> start() {
    worker.setDaemon(true);
    worker.start();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    stopping = true;
    worker.interrupt();
    return ended.future().compose(done -> super.stop());
  }

  private void work() {
    try (Gofka client = connect()) {
      try {
        attempts(new Applier(Tools.of(client), () -> Optional.of(registry), file), notes());
      } finally {
        Thread.interrupted(); // The client closes in order.
      }
    } catch (InterruptedException | RuntimeException failure) {
      if (!stopping && !(failure instanceof StartException)) {
        LOG.error("The cluster file {} is not applied", file.name(), failure);
      }
      context.runOnContext(now -> attempted.tryFail(failure));
    } finally {
      context.runOnContext(now -> ended.complete());
    }
  }

  private ClusterFileNotes notes() {
    Scope usual = upgrades ? Scope.NEW_AT_UPGRADE : Scope.NEW;
    Principal principal = Principal.ofClusterFile(config.server().nodeId());
    return new ClusterFileNotes(
        brokerId,
        file.text(),
        config.get(NodeKeys.CLUSTER_FILE_RESTORES) ? Scope.ALL : usual,
        () ->
            await(
                () ->
                    bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())),
        command ->
            await(
                () -> ForwardingVerticle.ask(bus, Commands.NOTE_DECLARATIONS, command, principal)));
  }

  private <T> T await(Supplier<Future<T>> request) {
    return Uni.createFrom()
        .completionStage(onLoop(request).toCompletionStage())
        .await()
        .indefinitely();
  }

  private <T> Future<T> onLoop(Supplier<Future<T>> request) {
    Promise<T> response = Promise.promise();
    context.runOnContext(now -> request.get().onComplete(response));
    return response.future();
  }

  private Gofka connect() {
    return new ClientBuilder(ClientEndpoint.withoutListener(brokerId).toString())
        .security(ClientSecurity.through(Optional.of(this::relay)))
        .connect();
  }

  /** Every broker answers administrative requests, so this broker stands in for the others. */
  private Future<Buffer> relay(HostPort broker, Buffer request) {
    Buffer relayed =
        new RelayedRequest(
                Principal.ofClusterFile(config.server().nodeId()),
                InetAddress.getLoopbackAddress(),
                ClientEndpoint.NO_LISTENER,
                request)
            .bytes();
    return onLoop(() -> bus.request(NetworkAddresses.RELAYED_REQUEST, relayed));
  }

  private void attempts(Applier applier, ClusterFileNotes notes) throws InterruptedException {
    long deadlineMs = Clock.SYSTEM.nowMs() + RETRY_FOR_MS;
    Backoff pauses = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS, new Random());
    String logged = "";
    while (true) {
      Optional<String> failure = attempt(applier, notes);
      if (failure.isPresent() && !config.opensNodePort()) {
        throw new StartException("The cluster file can't be applied:\n" + failure.get());
      }
      context.runOnContext(now -> attempted.tryComplete());
      if (failure.isEmpty() || stopping) {
        return;
      }
      if (Clock.SYSTEM.nowMs() > deadlineMs) {
        LOG.error(
            "The cluster file is not applied; correct this, and run 'gofka apply': {}",
            failure.get());
        return;
      }
      if (!failure.get().equals(logged)) {
        logged = failure.get();
        LOG.warn("The cluster file can't be applied yet, and is tried again: {}", logged);
      }
      Thread.sleep(pauses.nextMs());
    }
  }

  /** Returns why it has failed. */
  private Optional<String> attempt(Applier applier, ClusterFileNotes notes) {
    try {
      applier
          .applyUnattended(notes, config.references()::value, this::log)
          .forEach(rest -> LOG.warn("{}", rest));
      LOG.info("The cluster file {} is applied", file.name());
      return Optional.empty();
    } catch (ClusterFileException | GofkaException | RegistryException | ApiException failure) {
      return Optional.of(failure.getMessage());
    }
  }

  private void log(Change change) {
    LOG.info(
        "{}: {} {}",
        file.name(),
        change.action().name().toLowerCase(Locale.ROOT),
        change.summary());
  }
}
