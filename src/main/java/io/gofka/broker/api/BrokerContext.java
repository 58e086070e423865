package io.gofka.broker.api;

import io.gofka.broker.api.audit.RequestAudit;
import io.gofka.broker.api.cluster.EndpointType;
import io.gofka.common.ApiException;
import io.gofka.common.internals.Contexts;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.quota.ClientQuotas;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * What the handlers of one data loop work with.
 *
 * @param brokerId numeric id of this node
 * @param image the image this loop has heard of last
 * @param config what holds for this broker under that image
 * @param endpointType whom clients of these handlers have come to
 * @param authorizer who may do what; handlers ask it through {@link #may} and {@link #require}
 * @param audit is told what clients are refused
 * @param quotas shared by all data loops of the node
 * @param traffic of this loop
 * @param standing whether the broker still leads what the image says
 */
public record BrokerContext(
    Vertx vertx,
    Bus bus,
    int brokerId,
    LogShards shards,
    Supplier<ClusterImage> image,
    Supplier<BrokerConfig> config,
    EndpointType endpointType,
    Authorizer authorizer,
    RequestAudit audit,
    ClientQuotas quotas,
    TopicTraffic traffic,
    Supplier<Standing> standing) {
  /** An event loop that is blocked for longer doesn't delay the answers of others. */
  private static final int MAX_DELIVERY_MS = 1_000;

  /** For a broker's own listeners, where everybody may do everything. */
  public BrokerContext(
      Vertx vertx,
      Bus bus,
      int brokerId,
      LogShards shards,
      Supplier<ClusterImage> image,
      Supplier<BrokerConfig> config) {
    this(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        EndpointType.BROKERS,
        Authorizer.ALLOW_ALL,
        RequestAudit.NONE,
        ClientQuotas.none(),
        new TopicTraffic(),
        () -> Standing.LEASED);
  }

  /**
   * Asks the active controller in the name of the client that has sent a request. The answer comes
   * when every event loop of this node has an image that shows what was done, so that the client
   * sees it on all its connections. The answer belongs to the handler.
   *
   * @param timeoutMs REQUEST_TIMED_OUT after that; what was decided by then may still be committed
   */
  public <Q, R> Future<R> askController(
      Command<Q, R> command, Q asked, int timeoutMs, RequestContext client) {
    return ForwardingVerticle.ask(
            bus, new CommandRequest<>(command, asked, client.principal(), timeoutMs))
        .compose(answer -> imageDelivered().map(answer));
  }

  /**
   * Completes when every event loop has the image that this one has. A loop reads its sockets
   * before it takes in a new image that arrives at the same time.
   */
  public Future<Void> imageDelivered() {
    return Contexts.timeout(bus.delivered(ImageAddresses.METADATA_CHANGED), MAX_DELIVERY_MS)
        .otherwiseEmpty();
  }

  /** The same node behind a listener for controllers. */
  public BrokerContext forControllers() {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        EndpointType.CONTROLLERS,
        authorizer,
        audit,
        quotas,
        traffic,
        standing);
  }

  /** The same node with these quotas. */
  public BrokerContext withQuotas(ClientQuotas other) {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        endpointType,
        authorizer,
        audit,
        other,
        traffic,
        standing);
  }

  /** The same node, where somebody else says who may do what. */
  public BrokerContext withAuthorizer(Authorizer other) {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        endpointType,
        other,
        audit,
        quotas,
        traffic,
        standing);
  }

  /** The same node with an audit log. */
  public BrokerContext withAudit(RequestAudit other) {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        endpointType,
        authorizer,
        other,
        quotas,
        traffic,
        standing);
  }

  /** The same loop with counters that others read. */
  public BrokerContext withTraffic(TopicTraffic other) {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        endpointType,
        authorizer,
        audit,
        quotas,
        other,
        standing);
  }

  /** The same broker in a cluster, where other brokers can take over its partitions. */
  public BrokerContext withStanding(Supplier<Standing> other) {
    return new BrokerContext(
        vertx,
        bus,
        brokerId,
        shards,
        image,
        config,
        endpointType,
        authorizer,
        audit,
        quotas,
        traffic,
        other);
  }

  /**
   * Whether a client may do this with a resource. To be asked before anything is looked up, so that
   * a refusal doesn't tell whether the resource exists. A refusal goes to the audit log.
   */
  public boolean may(RequestContext client, Operation operation, ResourceType type, String name) {
    if (mayQuietly(client, operation, type, name)) {
      return true;
    }
    audit.denied(client, operation, type, name);
    return false;
  }

  /**
   * The same where a "no" is no refusal: when a list is filtered, or another permission would do.
   */
  public boolean mayQuietly(
      RequestContext client, Operation operation, ResourceType type, String name) {
    return authorizer.may(
        client.principal(), client.connection().remote().getAddress(), operation, type, name);
  }

  /** Whether there can be a resource of this type with which a client may do this. */
  public boolean maySomewhere(RequestContext client, Operation operation, ResourceType type) {
    return authorizer.maySomewhere(
        client.principal(), client.connection().remote().getAddress(), operation, type);
  }

  /**
   * Does nothing if a client may do this with a resource.
   *
   * @throws ApiException with the error code that the type of the resource has for a refusal
   */
  public void require(RequestContext client, Operation operation, ResourceType type, String name) {
    if (!may(client, operation, type, name)) {
      throw new ApiException(
          type.refusal(),
          String.format(
              Locale.ROOT,
              "%s failed: %s may not %s %s %s",
              authorizationOf(type),
              client.principal(),
              operation,
              type,
              name));
    }
  }

  /** The same for the cluster as a whole. */
  public void requireOnCluster(RequestContext client, Operation operation) {
    require(client, operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  private static String authorizationOf(ResourceType type) {
    return switch (type) {
      case TOPIC -> "Topic authorization";
      case GROUP -> "Group authorization";
      case CLUSTER -> "Cluster authorization";
      case TRANSACTIONAL_ID -> "Transactional Id authorization";
      case DELEGATION_TOKEN, USER -> "Authorization";
    };
  }
}
