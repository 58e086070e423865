package io.gofka.node.login;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.TokenDemand;
import io.gofka.common.tls.FileTls;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.login.sso.LoginAttempt;
import io.gofka.dashboard.login.sso.PageAddress;
import io.gofka.dashboard.login.sso.Provider;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.PageClientKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.SaslConfig;
import io.gofka.platform.security.oauth.IdTokenRules;
import io.gofka.platform.security.oauth.SigningKeys;
import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2AuthorizationURL;
import io.vertx.ext.auth.oauth2.OAuth2FlowType;
import io.vertx.ext.auth.oauth2.Oauth2Credentials;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The dashboard's client at the issuer of tokens. Vert.x's OAuth2 module makes the addresses and
 * requests. The module gets no keys: tokens are checked by the rules of the node's first listener
 * that takes tokens, so that a user has the same principal everywhere.
 *
 * <p>Confined to the loop of the HTTP server.
 */
public final class ProviderShell implements Provider {
  private static final Logger LOG = Loggers.of(ProviderShell.class);

  private static final String ACCESS_TOKEN = "access_token";
  private static final String ID_TOKEN = "id_token";
  private static final String REFRESH_TOKEN = "refresh_token";
  private static final List<String> TOKENS = List.of(ID_TOKEN, ACCESS_TOKEN, REFRESH_TOKEN);

  private record Client(OAuth2Auth oauth, ProviderEndpoints endpoints, long discoveredMs) {}

  private final Vertx vertx;
  private final NodeConfig config;
  private final Clock clock;
  private final SaslConfig listener;
  private final SaslConfig.Bearer settings;
  private final String issuer;
  private final String clientId;
  private final Optional<String> secret;
  private Optional<FileTls> tls = Optional.empty();
  private Optional<IssuerShell> keys = Optional.empty();
  private Optional<Client> client = Optional.empty();
  private Future<Client> discovery = Future.succeededFuture();

  private ProviderShell(Vertx vertx, NodeConfig config, Clock clock) {
    this.vertx = vertx;
    this.config = config;
    this.clock = clock;
    this.listener = listenerWithTokens(config.kafka());
    this.settings = listener.tokenSettings();
    this.issuer = settings.issuer().orElse("");
    this.clientId = config.get(PageClientKeys.ID);
    this.secret = config.find(PageClientKeys.SECRET);
  }

  /**
   * @throws StartException when the settings don't say which tokens count
   */
  public static Provider of(Vertx vertx, NodeConfig config, Clock clock) {
    ProviderShell provider = new ProviderShell(vertx, config, clock);
    if (!provider.issuer.matches("https?://\\S+")
        || (provider.settings.audiences().isEmpty() && !provider.settings.anyAudience())) {
      throw new StartException(
          PageClientKeys.ID.name()
              + " needs login.oauth.issuer, the provider's URL, and login.oauth.audience, the"
              + " audience of the access tokens for this cluster.");
    }
    if (provider.settings.demands().contains(TokenDemand.GROUPS_CLAIM)
        && provider.settings.groupsClaim().isEmpty()) {
      throw new StartException(
          "login.oauth.groups_required needs login.oauth.groups_claim, the claim that tokens must have.");
    }
    return provider;
  }

  /** The settings for the page's tokens. Without such a listener, those for all listeners count. */
  public static SaslConfig listenerWithTokens(BrokerConfig kafka) {
    return kafka.get(LISTENERS).stream()
        .map(each -> kafka.listener(each.name()))
        .filter(each -> each.securityProtocol().sasl())
        .map(SaslConfig::new)
        .filter(sasl -> sasl.bearer().isPresent())
        .findFirst()
        .orElseGet(() -> new SaslConfig(kafka.listener("HTTP")));
  }

  @Override
  public Future<?> open() {
    return vertx
        .executeBlocking(IssuerTls.of(config.login(), listener)::load, false)
        .onSuccess(
            loaded -> {
              tls = loaded.map(files -> files.watch(vertx));
              keys = Optional.of(IssuerShell.open(vertx, settings, tls, clock));
              // So that the log shows a wrong provider before a user comes.
              withClient(Future::succeededFuture)
                  .onFailure(cause -> LOG.warn("Single sign-on fails. {}", cause.getMessage()));
            });
  }

  @Override
  public void close() {
    keys.ifPresent(IssuerShell::close);
    tls.ifPresent(FileTls::close);
    client.ifPresent(last -> last.oauth.close());
  }

  @Override
  public String issuer() {
    return issuer;
  }

  @Override
  public Future<String> loginUrl(LoginAttempt attempt) {
    OAuth2AuthorizationURL url =
        new OAuth2AuthorizationURL()
            .setRedirectUri(attempt.page().callback())
            .setScopes(config.get(PageClientKeys.SCOPE))
            .setState(attempt.state())
            .setCodeChallenge(attempt.codeChallenge())
            .setCodeChallengeMethod("S256")
            .putAdditionalParameter("nonce", attempt.nonce());
    return withClient(found -> Future.succeededFuture(oneQuery(found.oauth.authorizeURL(url))));
  }

  /** Vert.x appends a question mark also to an endpoint that has a query. */
  private static String oneQuery(String url) {
    int last = url.lastIndexOf('?');
    return url.indexOf('?') == last ? url : url.substring(0, last) + '&' + url.substring(last + 1);
  }

  @Override
  public Future<Grant> redeem(LoginAttempt attempt, String code) {
    Oauth2Credentials credentials =
        new Oauth2Credentials()
            .setFlow(OAuth2FlowType.AUTH_CODE)
            .setCode(code)
            .setCodeVerifier(attempt.codeVerifier())
            .setRedirectUri(attempt.page().callback());
    IdTokenRules rules = new IdTokenRules(issuer, clientId, attempt.nonce(), settings.skewMs());
    return withClient(found -> found.oauth.authenticate(credentials), code, attempt.codeVerifier())
        .compose(
            tokens ->
                check(
                        tokens,
                        ID_TOKEN,
                        (token, known) -> rules.check(token, known, clock.timestampMs()))
                    .compose(identified -> grant(tokens)));
  }

  @Override
  public Future<Grant> renew(String refreshToken) {
    return withClient(found -> found.oauth.refresh(holder(refreshToken)), refreshToken)
        .compose(this::grant);
  }

  @Override
  public void revoke(String refreshToken) {
    withClient(
            found ->
                found.endpoints.revocation().isPresent()
                    ? found.oauth.revoke(holder(refreshToken), REFRESH_TOKEN)
                    : Future.succeededFuture(),
            refreshToken)
        .onFailure(cause -> LOG.info("A refresh token was not revoked. {}", cause.getMessage()));
  }

  private static User holder(String refreshToken) {
    return User.create(JsonObject.of(REFRESH_TOKEN, refreshToken));
  }

  /** Names the client, because {@code id_token_hint} would give the browser a token. */
  @Override
  public Future<Optional<String>> logoutUrl(PageAddress page) {
    JsonObject query =
        JsonObject.of("client_id", clientId, "post_logout_redirect_uri", page.home());
    return config.get(PageClientKeys.PROVIDER_LOGOUT)
        ? client()
            .map(found -> found.oauth.endSessionURL(User.create(new JsonObject()), query))
            .otherwiseEmpty()
            .map(url -> Optional.ofNullable(url).map(ProviderShell::oneQuery))
        : Future.succeededFuture(Optional.empty());
  }

  private Future<Grant> grant(User tokens) {
    return check(
            tokens,
            ACCESS_TOKEN,
            (token, known) -> keys.orElseThrow().rules().check(token, known, clock.timestampMs()))
        .map(
            accepted ->
                new Grant(
                    accepted.principal(),
                    accepted.expiresMs() - settings.skewMs() - clock.timestampMs(),
                    settings.skewMs(),
                    token(tokens, REFRESH_TOKEN)));
  }

  private interface Rules {
    LoginResult check(String token, SigningKeys keys);
  }

  private Future<Accepted> check(User tokens, String field, Rules rules) {
    Optional<String> tooLong =
        TOKENS.stream()
            .filter(name -> token(tokens, name).orElse("").length() > listener.maxReceiveBytes())
            .findFirst();
    if (tooLong.isPresent()) {
      return refusal(tooLong.get(), "it is longer than sasl.server.max.receive.size");
    }
    Optional<String> token = token(tokens, field);
    if (token.isEmpty()) {
      return refusal(field, "the provider has sent none");
    }
    return keys.orElseThrow()
        .check(known -> vertx.executeBlocking(() -> rules.check(token.get(), known), false))
        .recover(cause -> Future.failedFuture(ProviderFailures.of(issuer, cause, List.of())))
        .compose(
            result ->
                result instanceof Accepted accepted
                    ? Future.succeededFuture(accepted)
                    : refusal(field, ((LoginResult.Refused) result).forClient()));
  }

  private static Future<Accepted> refusal(String field, String reason) {
    return Future.failedFuture(
        new Refused(
            Refused.Kind.NOT_LOGGED_IN,
            "The provider's " + field + " is refused: " + reason + "."));
  }

  private static Optional<String> token(User tokens, String field) {
    return tokens.principal().getValue(field) instanceof String token && !token.isEmpty()
        ? Optional.of(token)
        : Optional.empty();
  }

  /**
   * @param sent secrets that no message may show
   */
  private <T> Future<T> withClient(Function<Client, Future<T>> request, String... sent) {
    List<String> secrets = Stream.concat(Stream.of(sent), secret.stream()).toList();
    return client()
        .compose(
            found -> request.apply(found).timeout(KeyDownload.TIMEOUT_MS, TimeUnit.MILLISECONDS))
        .recover(cause -> Future.failedFuture(ProviderFailures.of(issuer, cause, secrets)));
  }

  /** The endpoints are read as often as the keys. Known endpoints stay in use meanwhile. */
  private Future<Client> client() {
    boolean isDue =
        client.map(last -> clock.nowMs() - last.discoveredMs >= settings.refreshMs()).orElse(true);
    if (isDue && discovery.isComplete()) {
      discovery = discover().onSuccess(this::replaceClient);
    }
    return client.map(Future::succeededFuture).orElse(discovery);
  }

  /** Requests of the earlier client go on. */
  private void replaceClient(Client found) {
    client.ifPresent(earlier -> earlier.oauth.close());
    client = Optional.of(found);
  }

  private Future<Client> discover() {
    return new KeyDownload(vertx, settings, tls, KeyDownload.TIMEOUT_MS)
        .description()
        .map(description -> ProviderEndpoints.of(issuer, description))
        .compose(endpoints -> vertx.executeBlocking(() -> create(endpoints), false));
  }

  /** Blocks: it reads the trust store, and loads the module's classes. */
  private Client create(ProviderEndpoints endpoints) {
    HttpClientOptions http =
        IssuerTls.clientOptions(tls)
            .setConnectTimeout((int) KeyDownload.TIMEOUT_MS)
            .setIdleTimeout((int) KeyDownload.TIMEOUT_MS)
            .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    JWTOptions skew = new JWTOptions().setLeeway((int) (settings.skewMs() / 1_000));
    long maxBytes = KeyDownload.MAX_BYTES + (long) TOKENS.size() * listener.maxReceiveBytes();
    OAuth2Auth oauth =
        OAuth2Auth.create(
            new BoundedHttp(vertx, maxBytes, KeyDownload.TIMEOUT_MS),
            endpoints.options(clientId, secret).setHttpClientOptions(http).setJWTOptions(skew));
    return new Client(oauth, endpoints, clock.nowMs());
  }
}
