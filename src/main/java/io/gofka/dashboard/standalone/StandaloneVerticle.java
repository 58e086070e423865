package io.gofka.dashboard.standalone;

import io.gofka.client.Gofka;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.Areas;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.DashboardSettings;
import io.gofka.dashboard.Me;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.remote.PolledCluster;
import io.gofka.dashboard.web.SecretPath;
import io.gofka.dashboard.web.Site;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.tools.connect.ConnectAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves the dashboard of any Kafka cluster at the loopback address. It needs a Vert.x of its own,
 * because the bridge has a fixed address on the event bus.
 */
public final class StandaloneVerticle extends BusVerticle {
  private static final String HOST = "127.0.0.1";

  /** The URL of a page holds its whole search. */
  private static final int MAX_REQUEST_LINE_BYTES = 16 * 1024;

  /** Browsers also send the cookies of all other servers on this machine. */
  private static final int MAX_HEADER_BYTES = 64 * 1024;

  /** Not the commands that send records: a page may send hundreds of them in a row. */
  private static final Pattern ADMINISTRATION =
      Pattern.compile("(topic|broker|group|transaction|acl|user)\\..+");

  private static final String REMEDY =
      "This dashboard is read-only. To allow changes, start gofka dashboard again with --commands.";

  /** Views and calls that only a node can answer, in areas that otherwise need no node. */
  private static final Set<String> NEEDING_A_NODE =
      Set.of("raft", "security.may", "record-times", "record.batch", "record.markers");

  /** Calls whose answers come from the polls. */
  private static final Set<String> WITH_GAPS = Set.of("me", "topics", "topic");

  /**
   * The caller closes the clients.
   *
   * @param client for commands and searches
   * @param pollClient has its own connections, so that polls and searches don't delay each other
   * @param port 0 for a free port
   * @param commands whether the page may change the cluster
   */
  public record Settings(
      Gofka client,
      Gofka pollClient,
      Optional<Registry> registry,
      Optional<ConnectAddress> connect,
      int port,
      boolean commands) {}

  private final Settings settings;
  private final SecretPath secret = new SecretPath();
  private final Admission admission = new Admission();
  private PolledCluster cluster;
  private ConnectShell connect;
  private List<Area> areas = List.of();
  private HttpServer server;

  public StandaloneVerticle(Vertx vertx, Settings settings) {
    super(new Bus(vertx));
    this.settings = settings;
  }

  /** Fails if the cluster doesn't tell its metadata, or if the port is in use. */
  @Override
  public Future<?> start() {
    cluster = new PolledCluster(vertx, settings.pollClient());
    connect = new ConnectShell(vertx, settings.connect(), true);

    server = admission.guard(vertx.createHttpServer(serverOptions()), secret.guard(router()));
    return server.listen(settings.port(), HOST).compose(listening -> cluster.start());
  }

  /** The URL of the first page, with the token. Known after the start. */
  public String url() {
    return "http://" + HOST + ":" + server.actualPort() + secret.path() + "/";
  }

  @Override
  public Future<?> stop() {
    return Future.join(areas.stream().map(Area::close).toList())
        .eventually(connect::close)
        .eventually(cluster::close)
        .eventually(super::stop);
  }

  private static HttpServerOptions serverOptions() {
    return new HttpServerOptions()
        .setMaxInitialLineLength(MAX_REQUEST_LINE_BYTES)
        .setMaxHeaderSize(MAX_HEADER_BYTES)
        .setHttp2ClearTextEnabled(false)
        .setPerMessageWebSocketCompressionSupported(false)
        .setMaxWebSocketFrameSize(DashboardSettings.MAX_MESSAGE_BYTES)
        .setMaxWebSocketMessageSize(DashboardSettings.MAX_MESSAGE_BYTES);
  }

  private Router router() {
    LoginsShell logins = LoginsShell.none();
    Rights rights = new Rights(true, settings.commands(), REMEDY);
    Gaps gaps = new Gaps(cluster, lacking());
    areas = Areas.withoutNode(areaContext(logins));
    List<ViewType> views =
        areas.stream()
            .flatMap(area -> area.views().stream())
            .filter(view -> !NEEDING_A_NODE.contains(view.name()))
            .map(gaps::addTo)
            .toList();
    List<Call> calls =
        Stream.concat(
                areas.stream()
                    .flatMap(area -> area.calls().stream())
                    .map(call -> call.name().equals("clock") ? call : waitingForPolls(call))
                    .map(this::pollingAfterwards),
                Stream.of(Me.call(cluster.selfNodeId(), rights, false)))
            .filter(call -> !NEEDING_A_NODE.contains(call.name()))
            .map(call -> WITH_GAPS.contains(call.name()) ? gaps.addTo(call) : call)
            .toList();
    return Site.router(
        vertx,
        admission,
        new FeedsShell(vertx, views, cluster::watched),
        views,
        new CallsShell(calls, logins.audit()),
        rights,
        Set.of(),
        secret.path(),
        logins,
        Optional.empty());
  }

  private Set<Feature> lacking() {
    Set<Feature> lacking = EnumSet.allOf(Feature.class);
    settings.registry().ifPresent(known -> lacking.remove(Feature.SCHEMAS));
    return lacking;
  }

  /** Nothing listens on the bus: only the sources of reports and {@link #NEEDING_A_NODE} use it. */
  private DashboardContext areaContext(LoginsShell logins) {
    Registry registry = settings.registry().orElseGet(StandaloneVerticle::missingRegistry);
    return new DashboardContext(
        vertx,
        bus,
        new LogShards(1),
        cluster,
        new GroupLags(cluster),
        caller -> Future.succeededFuture(settings.client()),
        caller -> Optional.empty(),
        caller -> registry,
        logins,
        any -> OnPurpose.NOTHING,
        connect);
  }

  private static Registry missingRegistry() {
    return new RemoteRegistry(
        (method, uri, body) ->
            Future.failedFuture(
                new RegistryException(RegistryException.UNREACHABLE, Feature.SCHEMAS.why())));
  }

  /** Nothing is polled while no page is open, so a call then has to wait for the polls. */
  private Call waitingForPolls(Call call) {
    return call.answering(
        asked ->
            cluster.gap(Gap.Part.METADATA).equals(Optional.of(Gap.PENDING))
                ? cluster.refresh().compose(current -> call.answer().apply(asked))
                : call.answer().apply(asked));
  }

  /** The next page must find the result of a command, such as a new topic. */
  private Call pollingAfterwards(Call call) {
    return call.access() == Access.COMMAND && ADMINISTRATION.matcher(call.name()).matches()
        ? call.answering(
            asked -> call.answer().apply(asked).compose(answer -> cluster.refresh().map(answer)))
        : call;
  }
}
