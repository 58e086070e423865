package io.gofka.dashboard;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.coordinator.group.message.ListOffsetsInUse.OffsetsInUse;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.figures.TrafficHistoryShell;
import io.gofka.dashboard.area.group.TopicLag;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.cluster.ClusterMemory;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.MetricsLogin;
import io.gofka.dashboard.login.sso.SingleSignOnShell;
import io.gofka.dashboard.registry.Registries;
import io.gofka.dashboard.registry.RegistrySettings;
import io.gofka.dashboard.web.RegistryRoutes;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.security.sasl.LoginAddresses;
import io.gofka.tools.connect.Overview;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Answers the requests of browsers. The first one loads the dashboard. */
public final class Dashboard implements Handler<HttpServerRequest> {
  private static final Logger LOG = Loggers.of(Dashboard.class);

  private static final String REGISTRY = "/registry";
  private static final String BRIDGE_CLASS = "io.vertx.ext.web.handler.sockjs.SockJSHandler";
  private static final String JSON_CLASS = "io.vertx.core.json.jackson.DatabindCodec";

  private final Vertx vertx;
  private final TrafficHistoryShell traffic;
  private final Bus bus;
  private final LogShards shards;
  private final Admission admission;
  private final DashboardSettings settings;
  private final Supplier<Extension> extension;
  private final ClusterMemory memory = new ClusterMemory();
  private Supplier<NodeLinks> links = () -> NodeLinks.NONE;
  private final PageSecurity security;
  private final RegistrySettings registrySettings;
  private Optional<SingleSignOnShell> singleSignOn = Optional.empty();
  private LoginsShell logins;
  private Registries registries;
  private ConnectShell connect;
  private Future<DashboardShell> loaded;
  private Future<RegistryRoutes> registryRoutes;
  private Future<Handler<HttpServerRequest>> page;

  /**
   * @param shards the log shards of this node
   * @param admission guards the servers whose requests the dashboard gets
   * @param extension is asked when the dashboard loads, so that a node's start loads none of it
   */
  public Dashboard(
      Vertx vertx,
      Bus bus,
      LogShards shards,
      Admission admission,
      DashboardSettings settings,
      PageSecurity security,
      RegistrySettings registrySettings,
      Supplier<Extension> extension) {
    this.security = security;
    this.registrySettings = registrySettings;
    this.vertx = vertx;
    this.bus = bus;
    this.shards = shards;
    this.admission = admission;
    this.settings = settings;
    this.extension = extension;
    this.traffic = new TrafficHistoryShell(vertx, bus);
  }

  /** To be called before the first request: how to reach the dashboards of other nodes. */
  void connect(Supplier<NodeLinks> toOtherNodes) {
    links = toOtherNodes;
  }

  /** To be called after {@link #connect} and before the first request. */
  Future<?> openSingleSignOn() {
    if (security.provider().isEmpty()) {
      return Future.succeededFuture();
    }
    singleSignOn =
        Optional.of(
            new SingleSignOnShell(
                vertx,
                bus,
                settings.selfNodeId(),
                links.get(),
                memory::image,
                security.provider().get(),
                security.audit()));
    return singleSignOn.get().open();
  }

  /** Answers another node's call about a session. A node without single sign-on has no session. */
  Future<Buffer> answerAboutSession(PassedCall call) {
    return singleSignOn.isPresent()
        ? singleSignOn.get().answer(call)
        : Future.succeededFuture(Buffer.buffer());
  }

  /** What the node remembers of the cluster before somebody looks. */
  ClusterMemory memory() {
    return memory;
  }

  String selfNodeId() {
    return settings.selfNodeId();
  }

  /** A broker notes its traffic before somebody looks. */
  void noteTraffic() {
    if (security.isBroker()) {
      traffic.start();
    }
  }

  @Override
  public void handle(HttpServerRequest request) {
    if (page != null && page.succeeded()) {
      page.result().handle(request);
      return;
    }
    if (page == null) {
      // In this order, the event loop serves others between making the shell and its routes.
      page = load().compose(shell -> classes(BRIDGE_CLASS).map(done -> shell.router(admission)));
    }
    page.onComplete(
        dashboard -> dashboard.handle(request),
        cause -> request.response().setStatusCode(503).end("the dashboard did not start\n"));
  }

  /**
   * Answers a request below {@code /registry}, also behind {@code http.path}, and tells whether it
   * is one. A dashboard whose {@code http.path} is such a path keeps it.
   */
  public boolean handleIfForRegistry(HttpServerRequest request) {
    String root = (isBelow(request.path(), settings.path()) ? settings.path() : "") + REGISTRY;
    if (isBelow(request.path(), root)) {
      handleForRegistry(request, root);
      return true;
    }
    return false;
  }

  private static boolean isBelow(String path, String root) {
    return (path + "/").startsWith(root + "/");
  }

  /** The first request loads the routes of the schema registry, but not the dashboard. */
  public void handleForRegistry(HttpServerRequest request, String root) {
    String query = request.query() == null ? "" : "?" + request.query();
    registryRoutes()
        .onComplete(
            routes -> routes.answer(request, request.path().substring(root.length()) + query),
            cause -> request.response().setStatusCode(503).end("the registry did not start\n"));
  }

  /**
   * Runs {@code answer} if a request for metrics or health has a login, and refuses it otherwise.
   */
  public void requireLogin(HttpServerRequest request, Runnable answer) {
    new MetricsLogin(logins()).accept(request, answer);
  }

  /** How far the groups of this broker are behind. The first group loads the dashboard. */
  public Future<List<TopicLag>> lags(List<OffsetsInUse> groups) {
    return groups.isEmpty() && loaded == null
        ? Future.succeededFuture(List.of())
        : load().compose(shell -> shell.ownLags().measure(groups));
  }

  /** The connectors for the metrics, without loading the dashboard. Empty without workers. */
  public Future<Optional<Overview>> connectors() {
    return settings.connect().isEmpty()
        ? Future.succeededFuture(Optional.empty())
        : connect().overviewForScrape();
  }

  private ConnectShell connect() {
    if (connect == null) {
      connect = new ConnectShell(vertx, settings.connect(), settings.commands());
    }
    return connect;
  }

  /** Whether the HTTP server needs a login now. */
  public LoginRule loginRule() {
    return logins().rule();
  }

  private LoginsShell logins() {
    if (logins == null) {
      LoginRule rule =
          new LoginRule(
              security.kafka(),
              settings.selfNodeId(),
              security.isBroker(),
              security.login(),
              memory::image);
      logins =
          new LoginsShell(
              rule,
              security.behindProxy(),
              new Permissions(
                  rule.restrict(security.authorizer()),
                  () -> memory.image().acls(),
                  security.chaosUsers()),
              check -> bus.request(LoginAddresses.CHECK_PASSWORD, check),
              step -> bus.request(LoginAddresses.SASL_STEP, step),
              singleSignOn,
              security.audit(),
              Clock.SYSTEM);
    }
    return logins;
  }

  /** Answers a request to the schema registry that another node passes on. */
  Future<Buffer> answerForRegistry(Buffer passed) {
    return registryRoutes().compose(loaded -> registries().answer(passed));
  }

  private Future<RegistryRoutes> registryRoutes() {
    if (registryRoutes == null) {
      registryRoutes =
          classes(JSON_CLASS)
              .compose(done -> classes("io.gofka.schema.rest.RestApi"))
              .map(
                  done ->
                      new RegistryRoutes(
                          vertx, admission, settings.hosts(), logins(), registries()));
    }
    return registryRoutes;
  }

  private Registries registries() {
    if (registries == null) {
      registries =
          new Registries(
              vertx,
              registrySettings,
              settings.commands(),
              security.audit(),
              () -> load().map(DashboardShell::cluster));
    }
    return registries;
  }

  /** The dashboard without its page. */
  Future<DashboardShell> load() {
    if (loaded == null) {
      loaded =
          classes(JSON_CLASS)
              .compose(done -> classes("io.gofka.dashboard.cluster.RecordJson"))
              .map(
                  done ->
                      new DashboardShell(
                              vertx,
                              bus,
                              shards,
                              settings,
                              links.get(),
                              memory,
                              extension.get(),
                              logins(),
                              registries(),
                              connect())
                          .start(traffic))
              .onFailure(cause -> LOG.error("The dashboard did not start because of a bug", cause));
    }
    return loaded;
  }

  /** Loading the classes takes long enough to delay others on this event loop. */
  private Future<Void> classes(String needingMost) {
    Promise<Void> promise = Promise.promise();
    vertx.executeBlocking(() -> Class.forName(needingMost)).<Void>mapEmpty().onComplete(promise);
    return promise.future();
  }

  /** Releases everything; the node stops. */
  Future<Void> close() {
    if (connect != null) {
      connect.close();
    }
    if (registries != null) {
      registries.close();
    }
    Future<Void> closed =
        singleSignOn.isPresent() ? singleSignOn.get().close() : Future.succeededFuture();
    return loaded == null
        ? closed
        : Future.join(closed, loaded.compose(DashboardShell::close))
            .<Void>mapEmpty()
            .otherwiseEmpty();
  }
}
