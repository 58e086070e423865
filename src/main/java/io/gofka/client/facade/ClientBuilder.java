package io.gofka.client.facade;

import io.gofka.client.Gofka;
import io.gofka.client.Instrumentation;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientThreads;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Login;
import io.gofka.client.observe.Meters;
import io.gofka.client.observe.Observer;
import io.gofka.client.observe.Tracer;
import io.gofka.client.security.Secrets;
import io.gofka.client.value.OwnTypes;
import io.gofka.common.HostPort;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Reads the settings of a client, and opens it. */
public final class ClientBuilder implements Gofka.Builder {
  private final String bootstrap;
  private final Map<String, Object> properties = new HashMap<>();
  private Optional<Vertx> vertx = Optional.empty();
  private ClientSecurity security = ClientSecurity.NONE;
  private Optional<Supplier<? extends Executor>> executor = Optional.empty();
  private Meters meters = Meters.NONE;
  private Tracer tracer = Tracer.NONE;
  private boolean leaderOnly;
  private int closeMs = Lifecycle.CLOSE_MS;

  public ClientBuilder(String bootstrap) {
    this.bootstrap = Objects.requireNonNull(bootstrap, "bootstrap");
  }

  @Override
  public Gofka.Builder vertx(Vertx own) {
    vertx = Optional.of(own);
    return this;
  }

  @Override
  public Gofka.Builder callerExecutor(Supplier<? extends Executor> ofCaller) {
    executor = Optional.of(Objects.requireNonNull(ofCaller, "ofCaller"));
    return this;
  }

  @Override
  public Gofka.Builder tls(ClientSSLOptions options) {
    return with(security.withTls(options));
  }

  @Override
  public Gofka.Builder tls(SSLContext context) {
    Objects.requireNonNull(context, "context");
    return tls(() -> context);
  }

  @Override
  public Gofka.Builder tls(Supplier<SSLContext> contexts) {
    Objects.requireNonNull(contexts, "contexts");
    return with(security.withTls(new ClientTls.Contexts(contexts, true)));
  }

  @Override
  public Gofka.Builder tls(KeyManager[] keys, TrustManager[] trust) {
    return tls(
        () -> {
          try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return context;
          } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException(unusable);
          }
        });
  }

  @Override
  public Gofka.Builder login(String user, String password) {
    return with(security.withLogin(new Login(user, password)));
  }

  @Override
  public Gofka.Builder login(String user, Uni<String> password) {
    Login login = new Login(user, Secrets.password(password), Optional.empty(), false, Map.of());
    return with(security.withLogin(login));
  }

  @Override
  public Gofka.Builder bearerToken(Uni<String> token) {
    return with(security.withLogin(Login.bearer(Secrets.token(token), Map.of())));
  }

  /** Instead of {@link #tls} and {@link #login}, for a caller that has checked them itself. */
  public ClientBuilder security(ClientSecurity all) {
    if (all.login().isPresent() && all.tls().isEmpty()) {
      properties.put("security.protocol", "SASL_PLAINTEXT");
    }
    return with(all);
  }

  private ClientBuilder with(ClientSecurity all) {
    security = all;
    return this;
  }

  @Override
  public Gofka.Builder properties(Map<String, ?> kafkaProperties) {
    properties.putAll(kafkaProperties);
    return this;
  }

  @Override
  public Gofka.Builder instrument(Instrumentation instrumentation) {
    if (Objects.requireNonNull(instrumentation, "instrumentation") instanceof Meters given) {
      meters = given;
    } else if (instrumentation instanceof Tracer given) {
      tracer = given;
    } else {
      throw OwnTypes.refuse("Instrumentation", "MicrometerMetrics or OpenTelemetryTracing");
    }
    return this;
  }

  /**
   * Records count as sent as soon as the leader has them, as with Kafka's {@code acks=1}: when it
   * fails, some can be lost. Only for showing that.
   */
  public ClientBuilder leaderOnly() {
    leaderOnly = true;
    return this;
  }

  /**
   * How long {@link Gofka#close()} may take, instead of 30 seconds. For clusters inside a test,
   * whose records don't outlive them.
   */
  public ClientBuilder closeWithin(Duration limit) {
    closeMs = Math.toIntExact(limit.toMillis());
    return this;
  }

  /** Whether {@link #properties} takes a property with this name. */
  public static boolean accepts(String name) {
    return ClientProperties.sections().values().stream()
        .flatMap(List::stream)
        .anyMatch(property -> property.name().equals(name));
  }

  /** Whether the refusal of this property tells a program what to call instead. */
  public static boolean hasApiInPlaceOf(String name, String value) {
    return !OtherProperties.isAlwaysSo(name, value)
        && OtherProperties.instead(name).filter(it -> it.contains("(")).isPresent();
  }

  /**
   * Checks the properties given so far, for a caller that is about to replace some.
   *
   * @throws IllegalArgumentException when one is wrong
   */
  public ClientBuilder checkProperties() {
    GivenProperties given = new GivenProperties(properties, security);
    var _ = ClientProperties.read(given);
    given.refuseMistakes();
    return this;
  }

  /** Only the connections of a client, on a loop of the caller, who closes them. */
  public Cluster cluster(ClientLoop loop) {
    GivenProperties given = withoutBootstrap();
    List<HostPort> addresses = addresses(given);
    ClientConfig config = ClientProperties.read(given);
    given.refuseMistakes();
    return new Cluster(loop, addresses, config.connections());
  }

  private GivenProperties withoutBootstrap() {
    GivenProperties given = new GivenProperties(properties, security);
    given.values().computeIfPresent("bootstrap.servers", (name, v) -> isBootstrap(v) ? null : v);
    return given;
  }

  @Override
  public Gofka connect() {
    GivenProperties given = withoutBootstrap();
    List<HostPort> addresses = addresses(given);
    ClientConfig all = ClientProperties.read(given);
    ClientConfig config = leaderOnly ? all.withLeaderOnly() : all;
    given.refuseMistakes();
    Context current = Vertx.currentContext();
    Optional<Vertx> shared = vertx.or(() -> Optional.ofNullable(current).map(Context::owner));
    return new GofkaClient(
        addresses,
        shared.orElseGet(ClientThreads::ownVertx),
        shared.isEmpty(),
        executor,
        new Observer(meters, tracer, config.connections().clientId()),
        config,
        Set.copyOf(given.values().keySet()),
        closeMs);
  }

  /** Whether this text or list, as Kafka's clients take it, repeats the builder's addresses. */
  private boolean isBootstrap(Object servers) {
    Collection<?> parts = servers instanceof Collection<?> list ? list : List.of(servers);
    return split(parts).equals(split(List.of(bootstrap)));
  }

  private static Set<String> split(Collection<?> texts) {
    return texts.stream()
        .flatMap(text -> Stream.of(String.valueOf(text).split(",", -1)))
        .map(String::strip)
        .collect(Collectors.toSet());
  }

  private List<HostPort> addresses(GivenProperties given) {
    List<HostPort> addresses = new ArrayList<>();
    for (String address : bootstrap.split(",", -1)) {
      try {
        addresses.add(HostPort.parse(address));
      } catch (IllegalArgumentException wrong) {
        given.mistake("the address '" + address + "'", "must be host:port");
      }
    }
    return addresses;
  }
}
