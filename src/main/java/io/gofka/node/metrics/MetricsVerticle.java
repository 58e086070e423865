package io.gofka.node.metrics;

import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.coordinator.group.message.ListOffsetsInUse.OffsetsInUse;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.area.group.TopicLag;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.log.message.MeasureLogs;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.tools.connect.Overview;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/**
 * Answers {@code GET /metrics}, {@code /health/live}, {@code /health/ready} and {@code
 * /health/before-stop}.
 *
 * <p>It opens its port before the rest of the node starts: a node may have to wait for other
 * controllers, or to recover its logs, and is alive all the while. {@link #serve} adds the rest.
 */
public final class MetricsVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(MetricsVerticle.class);

  /** Time without data after which a connection is closed. Hidden pages send some once a minute. */
  private static final int IDLE_SECONDS = 100;

  /** Long enough for the names of a topic and a group, and a text to search for. */
  private static final int MAX_REQUEST_LINE_BYTES = 16 * 1024;

  /** Browsers also send the cookies that other programs on the same host have set. */
  private static final int MAX_HEADER_BYTES = 32 * 1024;

  private static final String STARTING = "the node is starting\n";

  /**
   * What there is to see of a node that has started.
   *
   * @param shards number of log shards
   * @param sync empty when there are no other brokers to be in sync with
   * @param registry answers a request if it is for the schema registry, and tells whether it is
   * @param dashboard answers all other requests; empty without a dashboard
   * @param lags measures how far the groups of this broker are behind
   * @param settings gives the settings that are in force; empty unless the node is a broker
   */
  public record Parts(
      int shards,
      Optional<InitialSync> sync,
      Predicate<HttpServerRequest> registry,
      Optional<Handler<HttpServerRequest>> dashboard,
      Function<List<OffsetsInUse>, Future<List<TopicLag>>> lags,
      Supplier<Future<Optional<Overview>>> connectors,
      Function<ClusterImage, Optional<BrokerConfig>> settings) {}

  private final Admission admission;
  private final HttpSettings settings;
  private final ReadinessShell readiness;
  private Optional<Parts> parts = Optional.empty();
  private HttpServer server;
  private int lastScrapeChars;
  private Optional<UnaryOperator<HttpServerOptions>> tls = Optional.empty();
  private Optional<BiConsumer<HttpServerRequest, Runnable>> login = Optional.empty();
  private Optional<Proxies> refused = Optional.empty();

  public MetricsVerticle(Bus bus, Admission admission, HttpSettings settings) {
    super(bus);
    this.admission = admission;
    this.settings = settings;
    this.readiness =
        new ReadinessShell(bus, () -> scrape().measures(MeasureLogs.WITHOUT_PARTITIONS));
  }

  /** To be called before the start: serves HTTPS with the keys that this puts into the options. */
  public void useTls(UnaryOperator<HttpServerOptions> keys) {
    tls = Optional.of(keys);
  }

  /**
   * To be called before the start: metrics and health checks need a login. While the node starts,
   * no password can be checked, and the answers say only that it starts.
   *
   * @param check runs the answer of a request that has a login, and refuses others
   */
  public void requireLogin(BiConsumer<HttpServerRequest, Runnable> check) {
    login = Optional.of(check);
  }

  /**
   * To be called before the start: metrics and health checks don't answer through a proxy.
   *
   * @param hosts the proxies' names
   */
  public void refuseProxies(List<String> hosts) {
    refused = Optional.of(new Proxies(hosts));
  }

  private static void notFound(HttpServerRequest request) {
    end(
        request,
        404,
        "not found; there are /metrics, /health/live, /health/ready and /health/before-stop\n");
  }

  @Override
  public Future<?> start() {
    HttpServerOptions options = options(settings);
    server =
        admission.guard(
            vertx.createHttpServer(tls.map(keys -> keys.apply(options)).orElse(options)),
            this::answer);
    return readiness
        .listen(handlers)
        .compose(listening -> server.listen())
        .onSuccess(
            listening ->
                LOG.info(
                    "Metrics at {}://{}:{}/metrics",
                    options.isSsl() ? "https" : "http",
                    settings.address(),
                    listening.actualPort()));
  }

  /** Of each HTTP server of a node, without TLS. */
  public static HttpServerOptions options(HttpSettings settings) {
    return new HttpServerOptions()
        .setHost(settings.address())
        .setPort(settings.port())
        .setIdleTimeout(IDLE_SECONDS)
        .setIdleTimeoutUnit(TimeUnit.SECONDS)
        .setMaxInitialLineLength(MAX_REQUEST_LINE_BYTES)
        .setMaxHeaderSize(MAX_HEADER_BYTES)
        .setHttp2ClearTextEnabled(false)
        .setPerMessageWebSocketCompressionSupported(false)
        .setMaxWebSocketFrameSize(settings.maxMessageBytes())
        .setMaxWebSocketMessageSize(settings.maxMessageBytes());
  }

  /** The node's start is complete. */
  public Future<Void> serve(Parts started) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        v -> {
          parts = Optional.of(started);
          readiness.onStarted(started.sync()).onComplete(done);
        });
    return done.future();
  }

  @Override
  public Future<?> stop() {
    return server.close().eventually(super::stop);
  }

  /** The port that the server listens at. */
  public int actualPort() {
    return server.actualPort();
  }

  private void answer(HttpServerRequest request) {
    if (refused.isPresent() && isOurs(request.path()) && refused.get().haveSent(request)) {
      end(
          request,
          403,
          "http.metrics_by_proxy is false; ask the node directly, by its own address\n");
    } else if (login.isEmpty() || !isOurs(request.path())) {
      route(request);
    } else if (parts.isPresent()) {
      login.get().accept(request, () -> route(request));
    } else {
      end(request, request.path().equals("/health/live") ? 200 : 503, STARTING);
    }
  }

  private void route(HttpServerRequest request) {
    switch (request.path()) {
      case "/metrics" -> read(request, this::metrics);
      case "/health/live" -> read(request, asked -> end(asked, 200, "live\n"));
      case "/health/ready" -> read(request, this::ready);
      case "/health/before-stop" -> read(request, this::beforeStop);
      default -> {
        if (isOurs(request.path())) {
          read(request, MetricsVerticle::notFound);
        } else if (parts.isEmpty()) {
          end(request, 503, STARTING);
        } else if (!parts.get().registry().test(request)) {
          parts
              .get()
              .dashboard()
              .ifPresentOrElse(
                  dashboard -> dashboard.handle(request),
                  () -> read(request, MetricsVerticle::notFound));
        }
      }
    }
  }

  /** For a check with a mistaken address, the dashboard's page would look like a healthy node. */
  private static boolean isOurs(String path) {
    return path.startsWith("/health") || path.startsWith("/metrics");
  }

  private static void read(HttpServerRequest request, Handler<HttpServerRequest> handler) {
    if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
      request.response().putHeader("Allow", "GET, HEAD");
      end(request, 405, "only GET and HEAD are allowed\n");
    } else {
      handler.handle(request);
    }
  }

  private void metrics(HttpServerRequest request) {
    if (parts.isEmpty()) {
      end(request, 503, STARTING);
      return;
    }
    Caller scraper = scraper(request);
    admission
        .admit(request, scraper, RequestKind.QUESTION, (none, claim) -> scrapeText(claim))
        .map(text -> Buffer.buffer(request.method().equals(HttpMethod.HEAD) ? "" : text))
        .map(text -> admission.requireRoom(request, scraper, text))
        .onSuccess(
            text -> {
              request.response().putHeader("Content-Type", MetricsText.CONTENT_TYPE);
              admission.write(request, scraper, text, request.response()::end);
            })
        .onFailure(
            cause -> {
              if (cause instanceof Refused busy) {
                Admission.announce(request, busy);
                end(request, busy.kind().status(), busy.getMessage() + '\n');
              } else {
                end(request, 503, "a part of the node doesn't answer: " + cause + '\n');
              }
            });
  }

  /** Has a share of its own, so that other requests from its host don't hide the metrics. */
  private static Caller scraper(HttpServerRequest request) {
    InetAddress host = LoginsShell.host(request);
    return new Caller(new Principal("Scraper", host.getHostAddress()), host, Permissions.ALL);
  }

  private Future<String> scrapeText(Claim claim) {
    claim.grow(2L * lastScrapeChars);
    return scrape().text().onSuccess(text -> lastScrapeChars = text.length());
  }

  private ScrapeShell scrape() {
    return new ScrapeShell(context, bus, parts.orElseThrow());
  }

  private void ready(HttpServerRequest request) {
    readiness
        .obstacle(new DiskStallShell(vertx, bus))
        .onSuccess(why -> end(request, why.isEmpty() ? 200 : 503, why.orElse("ready") + '\n'));
  }

  private void beforeStop(HttpServerRequest request) {
    new BeforeStopRoute(vertx, bus)
        .answer(request)
        .onSuccess(answer -> end(request, answer.status(), answer.text() + '\n'));
  }

  private static void end(HttpServerRequest request, int status, String text) {
    HttpServerResponse response = request.response().setStatusCode(status);
    if (!response.headers().contains("Content-Type")) {
      response.putHeader("Content-Type", "text/plain; charset=utf-8");
    }
    response
        .end(request.method().equals(HttpMethod.HEAD) ? "" : text)
        .onFailure(
            cause -> LOG.debug("{} has closed its connection", request.remoteAddress(), cause));
  }
}
