package io.gofka.node;

import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;

import io.gofka.broker.api.cluster.HttpAddresses;
import io.gofka.chaos.ChaosExtension;
import io.gofka.chaos.demo.Processes;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import io.gofka.dashboard.Dashboard;
import io.gofka.dashboard.DashboardSettings;
import io.gofka.dashboard.DashboardVerticle;
import io.gofka.dashboard.PageSecurity;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.dashboard.registry.RegistrySettings;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.node.config.ConnectKeys;
import io.gofka.node.config.HttpEndpoint;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.PageClientKeys;
import io.gofka.node.config.RegistryKeys;
import io.gofka.node.config.RestProxyKeys;
import io.gofka.node.description.DescriptionVerticle;
import io.gofka.node.login.ProviderShell;
import io.gofka.node.metrics.HttpSettings;
import io.gofka.node.metrics.InitialSync;
import io.gofka.node.metrics.MetricsVerticle;
import io.gofka.node.metrics.RegistryPortVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.port.PortWait;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.schema.Registry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Starts the HTTP server of a node, which has the dashboard, metrics, health checks and the schema
 * registry. Without that server, the node still reports to the dashboards of other nodes.
 */
final class NodeHttp {
  private static final Logger LOG = Loggers.of(NodeHttp.class);

  private final Vertx vertx;
  private final Bus bus;
  private final Stages stages;
  private final NodeConfig config;
  private final HttpEndpoint http;
  private final LogShards shards;
  private final Optional<RpcSettings> otherNodes;
  private final Optional<Processes> processes;
  private final Authorizer authorizer;
  private final AuditLog audit;
  private final Admission admission = new Admission();
  private volatile Optional<FileTls> tls = Optional.empty();
  private volatile Dashboard dashboard;
  private volatile Optional<Server> opened = Optional.empty();

  private record Server(MetricsVerticle verticle, EventLoops.Deployed deployed) {}

  NodeHttp(
      Vertx vertx,
      Bus bus,
      Stages stages,
      NodeConfig config,
      LogShards shards,
      Optional<RpcSettings> otherNodes,
      Optional<Processes> processes,
      Authorizer authorizer,
      AuditLog audit) {
    this.authorizer = authorizer;
    this.audit = audit;
    this.vertx = vertx;
    this.bus = bus;
    this.stages = stages;
    this.config = config;
    this.http = config.http();
    this.shards = shards;
    this.otherNodes = otherNodes;
    this.processes = processes;
  }

  /**
   * Opens the port, for health checks while the node starts. If {@code http.port} is set, a port in
   * use stops the start; if not, the next free port is used.
   */
  Future<Void> open() {
    return config.get(NodeKeys.HTTP_TLS)
            && (!http.ports().isEmpty() || config.find(RegistryKeys.PORT).isPresent())
        ? vertx
            .executeBlocking(this::loadTls)
            .compose(
                loaded -> {
                  tls = Optional.of(loaded.watch(vertx));
                  return openAnyPort();
                })
        : openAnyPort();
  }

  private FileTls loadTls() {
    ListenerConfig own = config.kafka().listener("HTTP");
    TlsSettings settings = new TlsSettings(own::text, own::source);
    if (!settings.hasKey()) {
      throw new StartException(
          "http.tls needs a key and its certificate: name their file in kafka.ssl.keystore.location. 'gofka certs demo' makes some to start with.");
    }
    try {
      return FileTls.load(settings, "The HTTP server");
    } catch (TlsException unusable) {
      throw new StartException(
          "http.tls: the HTTP server can't use TLS: " + unusable.getMessage() + ".");
    }
  }

  private Future<Void> openAnyPort() {
    List<Integer> ports = http.ports();
    return ports.isEmpty()
        ? Future.succeededFuture()
        : open(ports)
            .recover(
                cause -> {
                  if (http.isPortSet()) {
                    return Future.failedFuture(cause);
                  }
                  LOG.warn("The HTTP server is off: {}", cause.getMessage());
                  return Future.succeededFuture();
                });
  }

  /**
   * @param ports of which the first free one is used
   */
  Future<Void> open(List<Integer> ports) {
    int port = ports.get(0);
    Future<Void> started =
        ports.size() > 1
            ? start(port)
            : new PortWait(vertx, http.address(), port).open(() -> start(port));
    return started.recover(
        cause ->
            ports.size() > 1 && PortWait.isInUse(cause)
                ? open(ports.subList(1, ports.size()))
                : Future.failedFuture(http.asStartException(port, cause)));
  }

  private Future<Void> start(int port) {
    MetricsVerticle server =
        new MetricsVerticle(
            bus,
            admission,
            allowsCommands() || takesSchemas()
                ? new HttpSettings(http.address(), port, DashboardSettings.MAX_MESSAGE_BYTES)
                : new HttpSettings(http.address(), port));
    server.useTls(this::withTls);
    if (!config.get(NodeKeys.HTTP_METRICS_BY_PROXY)) {
      server.refuseProxies(config.find(NodeKeys.HTTP_HOSTS).orElse(List.of()));
    }
    if (config.get(NodeKeys.HTTP_METRICS_LOGIN)) {
      server.requireLogin((request, answer) -> dashboard.requireLogin(request, answer));
    }
    return stages
        .loops()
        .startOnPageLoop(server)
        .onSuccess(deployed -> opened = Optional.of(new Server(server, deployed)))
        .mapEmpty();
  }

  /** Empty without {@code http.tls}. */
  Optional<FileTls> tls() {
    return tls;
  }

  private HttpServerOptions withTls(HttpServerOptions options) {
    tls.ifPresent(
        files ->
            files.applyTo(
                options.setSsl(true).setKeyCertOptions(files.keyCertOptions()).getSslOptions()));
    return options;
  }

  Future<Void> openRegistryPort(int port) {
    HttpServerOptions options = MetricsVerticle.options(new HttpSettings(http.address(), port));
    return new PortWait(vertx, http.address(), port)
        .open(
            () ->
                stages.page(
                    new RegistryPortVerticle(
                        admission,
                        withTls(options),
                        request -> dashboard.handleForRegistry(request, ""))))
        .recover(
            cause ->
                Future.failedFuture(http.asStartException(RegistryKeys.PORT.name(), port, cause)));
  }

  /**
   * The rest of the node has started; completes with the address of the dashboard if there is one.
   *
   * @param sync empty when there are no other brokers to be in sync with
   * @param registry empty on a node that is no broker
   */
  Future<Optional<URI>> serve(
      Optional<InitialSync> sync, Optional<Registry> registry, Clock clock) {
    dashboard =
        new Dashboard(
            vertx,
            bus,
            shards,
            admission,
            settings(),
            security(clock),
            new RegistrySettings(registry, RegistryKeys.other(config), takesSchemas()),
            () -> new ChaosExtension(config.get(NodeKeys.CHAOS_ENABLED), processes));
    return stages
        .page(new DashboardVerticle(bus, dashboard, otherNodes))
        .compose(started -> describeNode(sync, clock))
        .compose(
            started ->
                config
                    .find(RegistryKeys.PORT)
                    .map(this::openRegistryPort)
                    .orElseGet(Future::succeededFuture))
        .compose(
            started ->
                opened.isEmpty()
                    ? Future.succeededFuture(Optional.empty())
                    : serve(opened.get(), sync));
  }

  private Future<Void> describeNode(Optional<InitialSync> sync, Clock clock) {
    OptionalInt port = opened.stream().mapToInt(server -> server.verticle.actualPort()).findFirst();
    var known =
        new DescriptionVerticle.Http(port, allowsCommands(), dashboard::loginRule, parts(sync));
    return stages.page(new DescriptionVerticle(bus, config, clock, known, otherNodes));
  }

  private MetricsVerticle.Parts parts(Optional<InitialSync> sync) {
    return new MetricsVerticle.Parts(
        config.server().isBroker() ? shards.count() : 0,
        sync,
        dashboard::handleIfForRegistry,
        config.get(NodeKeys.VISUALIZER_ENABLED) ? Optional.of(dashboard) : Optional.empty(),
        dashboard::lags,
        dashboard::connectors,
        this::brokerSettings);
  }

  private Optional<BrokerConfig> brokerSettings(ClusterImage image) {
    return Optional.ofNullable(image.nodeIds().get(config.server().nodeId()))
        .filter(id -> config.server().isBroker())
        .map(id -> new EffectiveConfigs(config.kafka(), id).broker(image));
  }

  private Future<Optional<URI>> serve(Server server, Optional<InitialSync> sync) {
    stages.begin().add(server.deployed); // So it stops first.
    if (config.get(NodeKeys.VISUALIZER_ENABLED) || config.get(NodeKeys.HTTP_METRICS_LOGIN)) {
      warnOfRefusedLogins();
    }
    MetricsVerticle.Parts parts = parts(sync);
    return server
        .verticle
        .serve(parts)
        .compose(serving -> tellRegistry(server.verticle.actualPort()))
        .map(serving -> parts.dashboard().map(enabled -> page(server.verticle.actualPort())));
  }

  private Future<Void> tellRegistry(int port) {
    Function<HttpAddresses.AskRegistry, Future<URI>> url =
        asked -> Future.succeededFuture(uri(http.address(), port).resolve("registry"));
    return config.server().isBroker()
        ? stages.loops().callOnControlLoop(() -> bus.serve(HttpAddresses.REGISTRY, url))
        : Future.succeededFuture();
  }

  private boolean hasSingleSignOn() {
    return config.find(PageClientKeys.ID).isPresent();
  }

  private Optional<Boolean> loginSetting() {
    return config.get(NodeKeys.HTTP_METRICS_LOGIN) || hasSingleSignOn()
        ? Optional.of(true)
        : config.find(NodeKeys.HTTP_LOGIN);
  }

  /** As far as the configuration tells. */
  private boolean needsLogin() {
    return loginSetting().orElse(false) || LoginRule.isRequiredBy(config.kafka());
  }

  private void warnOfRefusedLogins() {
    if (needsLogin()
        && !http.isLoopback()
        && !config.get(NodeKeys.HTTP_TLS)
        && !config.get(NodeKeys.HTTP_BEHIND_PROXY)) {
      LOG.warn(
          "{} a login, which is refused over plain HTTP from other machines. Set http.tls, or"
              + " http.behind_proxy if a proxy does TLS (docs/security.md)",
          config.get(NodeKeys.HTTP_METRICS_LOGIN)
              ? "Dashboard, metrics and health checks need"
              : "The dashboard needs");
    }
  }

  /** With a login, each user's permissions decide, unless the setting says no. */
  private boolean allowsCommands() {
    return http.allowsCommands() || (http.commands().isEmpty() && needsLogin());
  }

  private boolean takesSchemas() {
    return config.find(RegistryKeys.CHANGES).orElseGet(this::allowsCommands);
  }

  private PageSecurity security(Clock clock) {
    Set<Principal> chaosUsers = new HashSet<>(config.kafka().get(SUPER_USERS));
    config
        .find(NodeKeys.CHAOS_USERS)
        .orElse(List.of())
        .forEach(name -> chaosUsers.add(new Principal("User", name)));
    return new PageSecurity(
        config.kafka(),
        config.server().isBroker(),
        loginSetting(),
        config.get(NodeKeys.HTTP_BEHIND_PROXY),
        chaosUsers,
        authorizer,
        audit,
        hasSingleSignOn() && opened.isPresent() && config.get(NodeKeys.VISUALIZER_ENABLED)
            ? Optional.of(ProviderShell.of(vertx, config, clock))
            : Optional.empty());
  }

  private DashboardSettings settings() {
    Set<String> hosts = new HashSet<>(config.find(NodeKeys.HTTP_HOSTS).orElse(List.of()));
    hosts.add(http.address());
    hosts.add(config.server().address());
    return new DashboardSettings(
        config.server().nodeId(),
        allowsCommands(),
        config.get(NodeKeys.CHAOS_ENABLED),
        hosts,
        config.find(NodeKeys.HTTP_PATH).orElse(""),
        RestProxyKeys.read(config),
        ConnectKeys.workers(config));
  }

  /** As people on this machine can open it. */
  private URI page(int port) {
    return uri(http.address().matches("0\\.0\\.0\\.0|[0:]+") ? "127.0.0.1" : http.address(), port);
  }

  private URI uri(String host, int port) {
    return URI.create(
        (tls.isPresent() ? "https://" : "http://")
            + (host.contains(":") ? "[" + host + "]" : host)
            + ":"
            + port
            + "/");
  }
}
