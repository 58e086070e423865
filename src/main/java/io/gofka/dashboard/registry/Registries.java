package io.gofka.dashboard.registry;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.schema.Registry;
import io.gofka.schema.rest.BodyUse;
import io.gofka.schema.rest.RemoteRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives each caller the registry as it may use it. Created on the loop of the HTTP server. */
public final class Registries {
  /** Name of the call between nodes that {@link #answer} takes. */
  public static final String PASSED_CALL = "registry.request";

  private final Context loop;
  private final Registry own;
  private final Optional<RemoteRegistry> other;
  private final boolean commands;
  private final boolean changes;
  private final AuditLog audit;

  /**
   * @param commands whether the page carries out commands
   */
  public Registries(
      Vertx vertx,
      RegistrySettings settings,
      boolean commands,
      AuditLog audit,
      Supplier<Future<? extends Cluster>> cluster) {
    this.loop = vertx.getOrCreateContext();
    this.own = settings.own().orElseGet(() -> new RemoteRegistry(new BrokerTransport(cluster)));
    this.other = settings.other().map(address -> new RemoteRegistry(vertx, address));
    this.commands = commands;
    this.changes = settings.changes();
    this.audit = audit;
  }

  /** The cluster's own. */
  public Registry forRestApi(Caller caller) {
    return permittedOwn(caller);
  }

  /** Checks the rights for a request to the REST API before its body is read. */
  public Future<Void> check(Caller caller, BodyUse use) {
    return permittedOwn(caller).check(use);
  }

  private PermittedRegistry permittedOwn(Caller caller) {
    return new PermittedRegistry(loop, own, new SubjectRights(caller, changes), audit);
  }

  /** The one that a setting names, or else the cluster's own. */
  public Registry forPage(Caller caller) {
    Registry used = other.isPresent() ? other.get() : own;
    return new PermittedRegistry(loop, used, new SubjectRights(caller, commands), audit);
  }

  /** Answers a node that is no broker. */
  public Future<Buffer> answer(Buffer passed) {
    return BrokerTransport.answer(loop.owner(), own, passed);
  }

  public void close() {
    other.ifPresent(RemoteRegistry::close);
  }
}
