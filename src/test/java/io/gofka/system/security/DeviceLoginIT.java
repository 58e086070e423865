package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.oauth.ScriptedIssuer;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.IdentityProvider;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka login} at a real provider with a private CA, and the commands that follow it. */
@Needs(Need.IDENTITY_PROVIDER)
@InLongRuns
class DeviceLoginIT {
  private static final String RENEWAL = "refresh_token";

  private final List<ForkedProcess> commands = new ArrayList<>();
  private final Map<String, String> nodeEnvironment = new HashMap<>();
  private IdentityProvider provider;
  private GofkaProcess node;

  @TempDir Path home;

  @AfterEach
  void stop() {
    commands.forEach(ForkedProcess::close);
    try (var stoppedLast = provider;
        var stoppedFirst = node) {
      if (stoppedLast != null && stoppedFirst != null) {
        commands.forEach(command -> assertNoToken(command.out() + command.err()));
        assertNoToken(node.log());
      }
    }
  }

  private void assertNoToken(String text) {
    provider.issuedTokens().forEach(token -> assertFalse(text.contains(token), text));
  }

  /** No user of the node has a password. */
  private void startNodeAndProvider() {
    provider = IdentityProvider.startWithPrivateCa();
    nodeEnvironment.put("HTTP_HOSTS", "page.example");
    nodeEnvironment.put("LOGIN_OAUTH_ISSUER", provider.issuer());
    nodeEnvironment.put("LOGIN_OAUTH_AUDIENCE", IdentityProvider.AUDIENCE);
    nodeEnvironment.put("LOGIN_OAUTH_TRUSTSTORE", provider.caFile().toString());
    node =
        new GofkaProcess(
            BrokerSettings.named("device-login")
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
                .with("authorizer.class.name", "StandardAuthorizer")
                .with("super.users", "User:alice")
                .with("sasl.oauthbearer.clock.skew.seconds", "3600"),
            nodeEnvironment);
    node.start();
    addProfile("prod", " --issuer-ca " + provider.caFile());
  }

  /** A late request then loses its connection, which fails a command that asks only once. */
  private void shortenSessionsAtNextStart() {
    nodeEnvironment.put("KAFKA_CONNECTIONS_MAX_REAUTH_MS", "1000");
  }

  private void addProfile(String name, String more) {
    out(
        "profiles add %s -b SASL_PLAINTEXT://%s --issuer %s --issuer-client-id %s%s"
            .formatted(
                name, node.bootstrap(), provider.issuer(), IdentityProvider.DEVICE_CLIENT, more));
  }

  private ForkedProcess start(String words, String... jvmOptions) {
    ForkedProcess command =
        ForkedProcess.start(
            GofkaProcess.shortLived("200m", List.of(jvmOptions), words.split(" ", -1)),
            Map.of("XDG_CONFIG_HOME", home.toString(), "GOFKA_PROFILE", "prod"),
            null);
    commands.add(command);
    return command;
  }

  private static ForkedProcess.Result ended(int exitCode, ForkedProcess command) {
    ForkedProcess.Result result = command.await(LIMIT);
    assertEquals(exitCode, result.exitCode(), result.all());
    return result;
  }

  private String out(String words) {
    return ended(0, start(words)).out();
  }

  private void assertFails(String words, String told) {
    String error = ended(1, start(words)).err();
    assertTrue(error.contains(told), error);
  }

  private static String urlShownBy(ForkedProcess login) {
    Await.until(login::err, () -> login.err().contains("Ctrl-C") || !login.isAlive());
    assertTrue(login.err().startsWith("Open "), login.err());
    return login.err().lines().findFirst().orElseThrow().substring("Open ".length());
  }

  private void logIn(String user) {
    ForkedProcess login = start("login");
    provider.approveDevice(urlShownBy(login), user);
    assertEquals("Logged in as " + user + " with profile 'prod'.", ended(0, login).out().strip());
  }

  private Path tokenFile() {
    return home.resolve("gofka/profiles/prod.tokens");
  }

  private JsonObject tokens() throws IOException {
    return new JsonObject(Files.readString(tokenFile()));
  }

  private void expireToken() throws IOException {
    Files.writeString(tokenFile(), tokens().put("requestedMs", 0).encode());
  }

  @Test
  void oneLoginServesAllCommandsUntilTheLogout() throws Exception {
    startNodeAndProvider();
    assertFails("topics", "you are not logged in; run '");
    logIn("alice");

    out("topics create orders --timeout 600");
    Path schema = Files.writeString(home.resolve("order.avsc"), "\"string\"");
    out("schemas register --timeout 600 orders-value " + schema);
    String page = Browser.pageOf(node);
    assertTrue(out("chaos list --profile prod --page " + page).contains("leader-kill"));
    assertTrue(out("profiles").contains("alice"));

    commandsAtOnceRenewOnlyOnce();
    consumerOutlivesItsTokens();

    String saved = tokens().encode();
    assertEquals("Profile 'prod' is logged out.", out("logout").strip());
    assertFails("schemas", "you are not logged in");
    Files.move(Files.writeString(Files.createTempFile(home, "copy", ""), saved), tokenFile());
    expireToken();
    assertFails("topics", "the issuer has ended the login");
  }

  private void commandsAtOnceRenewOnlyOnce() throws IOException {
    expireToken();
    Path lock = tokenFile().resolveSibling("prod.tokens.lock").toRealPath();
    List<ForkedProcess> waiting;
    try (FileChannel channel = FileChannel.open(lock, WRITE)) {
      var _ = channel.lock();
      waiting = Stream.generate(() -> start("topics --names --timeout 3600")).limit(3).toList();
      for (ForkedProcess command : waiting) {
        Await.until(command::err, () -> hasOpen(command, lock));
      }
    }
    waiting.forEach(command -> assertTrue(ended(0, command).out().contains("orders")));
    assertEquals(List.of(1, 0), List.of(provider.grants(RENEWAL), provider.refusals(RENEWAL)));
  }

  private static boolean hasOpen(ForkedProcess command, Path file) throws IOException {
    for (Path descriptor : entries(command, "fd")) {
      if (Files.readSymbolicLink(descriptor).equals(file)) {
        return true;
      }
    }
    return false;
  }

  private static List<Path> entries(ForkedProcess command, String folder) throws IOException {
    try (Stream<Path> all = Files.list(Path.of("/proc/" + command.pid(), folder))) {
      return all.toList();
    }
  }

  private void consumerOutlivesItsTokens() throws IOException {
    node.stop();
    shortenSessionsAtNextStart();
    node.start();
    provider.setTokenSeconds(2);
    expireToken();
    int before = provider.grants(RENEWAL);
    ForkedProcess consumer =
        start("consume orders --from earliest --follow --limit 1 --timeout 600");
    Await.until(consumer::err, () -> provider.grants(RENEWAL) >= before + 3);

    out("produce --timeout 600 orders " + Files.writeString(home.resolve("line"), "pears\n"));

    assertEquals("pears", ended(0, consumer).out().strip());
    assertEquals(0, provider.refusals(RENEWAL));
  }

  @Test
  void failuresAreToldInASentence() throws Exception {
    startNodeAndProvider();
    addProfile("untrusting", "");
    assertFails("login --profile untrusting", "trusted here; name the CA with --issuer-ca");

    ForkedProcess denied = start("login");
    provider.denyDevice(urlShownBy(denied));
    assertTrue(ended(1, denied).err().endsWith("the login was denied at the issuer.\n"));

    ForkedProcess cancelled = start("login");
    urlShownBy(cancelled);
    cancelled.terminate();
    ended(143, cancelled);
    assertFalse(Files.exists(tokenFile()));

    logIn("bob");
    assertFails("topics create orders", "lacks a permission");
    expireToken();
    provider.setDown(true);
    assertFails("topics --timeout 10", "/token answers with the status 503");
    provider.setDown(false);
    provider.block("bob");
    assertFails(
        "schemas --registry-login --registry " + Browser.pageOf(node) + "/registry",
        "There is no token for the schema registry: profile 'prod': the issuer has ended the login");

    Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 page.example\n");
    String page = Browser.pageOf(node).replace("127.0.0.1", "page.example");
    var plain = start("chaos list --profile prod --page " + page, "-Djdk.net.hosts.file=" + hosts);
    assertTrue(ended(1, plain).err().contains("A token is not sent over plain HTTP"), plain::err);
  }

  @Test
  void plainPageWithoutALoginServesACommandThatHasAToken() throws IOException {
    Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 page.example\n");
    Path token = Files.writeString(home.resolve("token"), "a.b.c");
    var variables = Map.of("HTTP_HOSTS", "page.example", "CHAOS_ENABLED", "true");
    try (var open = new GofkaProcess(BrokerSettings.named("open-page"), variables)) {
      open.start();
      out("profiles add prod -b SASL_PLAINTEXT://" + open.bootstrap() + " --token-file " + token);
      String page = Browser.pageOf(open).replace("127.0.0.1", "page.example");
      ended(0, start("chaos list --page " + page, "-Djdk.net.hosts.file=" + hosts));
    }
  }

  @Test
  void groupMemberEndsWithTheReasonWhenItsLoginHasEnded() throws Exception {
    shortenSessionsAtNextStart();
    startNodeAndProvider();
    provider.setTokenSeconds(2);
    logIn("alice");
    out("topics create orders");
    out("produce orders " + Files.writeString(home.resolve("line"), "pears\n"));
    ForkedProcess consumer = start("consume orders --group billing --from earliest");
    Await.until(consumer::err, () -> consumer.out().contains("pears"));

    provider.block("alice");

    ForkedProcess.Result end = consumer.await(Hang.LONG_LIMIT);
    assertEquals(1, end.exitCode(), end.all());
    assertTrue(end.err().contains("login --profile prod"), end.err());
    assertFalse(end.err().contains("UNSUPPORTED_VERSION"), end.err());
  }

  @Test
  void bundleHasNoTokenAndARemovedProfileLeavesNothing() throws Exception {
    startNodeAndProvider();
    logIn("alice");
    Path bundle = home.resolve("bundle.zip");

    start("doctor --bundle " + bundle).await(LIMIT);

    StringBuilder text = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(bundle))) {
      while (zip.getNextEntry() != null) {
        text.append(new String(zip.readAllBytes(), UTF_8));
      }
    }
    assertTrue(text.toString().contains(provider.issuer()), text::toString);
    assertNoToken(text.toString());
    String refresh = tokens().getString("refreshToken");
    out("profiles remove prod");
    try (Stream<Path> left = Files.list(tokenFile().getParent())) {
      assertEquals(List.of(), left.toList());
    }
    var renewal =
        Map.of(
            "grant_type", RENEWAL, RENEWAL, refresh, "client_id", IdentityProvider.DEVICE_CLIENT);
    assertEquals(400, provider.visitor().postForm(provider.tokenEndpoint(), renewal).statusCode());
  }

  @Test
  void commandThatIsEndedDuringARenewalSavesTheNewTokensFirst() throws Exception {
    try (ScriptedIssuer issuer = new ScriptedIssuer()) {
      out(
          "profiles add prod -b SASL_SSL://127.0.0.1:%d --page %s --issuer %2$s --issuer-client-id cli"
              .formatted(Ports.free(), issuer.url()));
      assertTrue(ended(0, start("login --json")).err().contains("\"code\":\"ABCD\""));
      expireToken();
      issuer.requests.clear();
      issuer.gate = new CompletableFuture<>();
      ForkedProcess command = start("chaos list");
      Await.until(command::err, () -> !issuer.requests.isEmpty());

      command.terminate();
      Await.until("its end begins", () -> !command.isAlive() || runsShutdownHook(command));
      issuer.gate.complete(null);

      command.await(LIMIT);
      assertEquals("refresh-2", tokens().getString("refreshToken"));
    }
  }

  private static boolean runsShutdownHook(ForkedProcess command) throws IOException {
    for (Path thread : entries(command, "task")) {
      if (Files.readString(thread.resolve("comm")).startsWith("gofka-last")) {
        return true;
      }
    }
    return false;
  }

  @Test
  void commandWithAnotherLoginLoadsNoClassOfTheDeviceFlow() throws Exception {
    Path password = Files.writeString(home.resolve("password"), "pw");
    Path loaded = home.resolve("loaded");
    out(
        "profiles add prod -b 127.0.0.1:%d --user ann --password-file %s"
            .formatted(Ports.free(), password));

    ended(1, start("schemas --timeout 1", "-Xlog:class+load:file=" + loaded));

    String classes = Files.readString(loaded);
    assertTrue(classes.contains("io.gofka.cli.login.Profiles"));
    assertEquals(List.of(), classes.lines().filter(it -> it.contains("cli.oauth")).toList());
  }
}
