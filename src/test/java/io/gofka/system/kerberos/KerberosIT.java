package io.gofka.system.kerberos;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.kerberos.Kdc.jaas;
import static io.gofka.system.kerberos.Kdc.login;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.KerberosTickets;
import io.gofka.client.connection.Login;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.security.KerberosProperties;
import io.gofka.common.Clock;
import io.gofka.node.login.TestIssuer;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's Java client, kcat, Gofka's client and the command line log in at one node. */
@Needs({Need.KERBEROS, Need.KCAT})
class KerberosIT {
  private static final String SERVICE = "kafka/localhost";

  private static final int PORT = Ports.free();

  /**
   * Of a listener whose sessions are short, and which takes every principal of its keytab. On a
   * busy machine, a session may expire before its renewal; the client then connects again.
   */
  private static final int SHORT_PORT = Ports.free();

  private static Kdc kdc;
  private static Path nodeKeytab;
  private static Path annKeytab;
  private static Broker node;

  @BeforeAll
  static void start() {
    kdc = new Kdc();
    nodeKeytab = kdc.add(SERVICE);
    annKeytab = kdc.add("Ann");
    kdc.kinit("Ann", annKeytab);
    Path jaas =
        kdc.write(
            "node.jaas",
            """
            KafkaServer {
              %s
              org.apache.kafka.common.security.plain.PlainLoginModule required user_bob="one";
            };
            short.KafkaServer { %s useKeyTab=true keyTab="%s" principal="*"; };
            """
                .formatted(jaas(SERVICE, nodeKeytab), Kdc.MODULE, nodeKeytab));
    String listeners = "USUAL://HOST:%d,SHORT://HOST:%d".formatted(PORT, SHORT_PORT);
    node =
        new GofkaProcess(
            BrokerSettings.named("kerberos")
                .withJvmOption(kdc.jvmOption())
                .withJvmOption("-Djava.security.auth.login.config=" + jaas)
                .with("listeners", listeners.replace("HOST", "127.0.0.1"))
                .with("advertised.listeners", listeners.replace("HOST", "localhost"))
                .with("listener.security.protocol.map", "USUAL:SASL_PLAINTEXT,SHORT:SASL_PLAINTEXT")
                .with("inter.broker.listener.name", "USUAL")
                .with("listener.name.short.gssapi.connections.max.reauth.ms", "1000")
                .with("sasl.kerberos.service.name", "kafka")
                .with("sasl.kerberos.principal.to.local.rules", "RULE:[1:$1]/L"));
    node.start();
  }

  @AfterAll
  static void stop() {
    try {
      node.close();
    } finally {
      kdc.close();
    }
  }

  private static Map<String, String> ann() {
    return login(jaas("Ann", annKeytab));
  }

  private static Map<String, String> with(Map<String, String> some, Map<String, String> more) {
    Map<String, String> all = new HashMap<>(some);
    all.putAll(more);
    return all;
  }

  private static Gofka client(int port, Map<String, String> login) {
    return Gofka.builder("localhost:" + port).properties(login).connect();
  }

  private static Gofka client(int port, Login login) {
    return new ClientBuilder("localhost:" + port)
        .security(ClientSecurity.NONE.withLogin(login))
        .connect();
  }

  private static Admin kafkaAdmin(int port, Map<String, String> login) {
    return Admin.create(
        new HashMap<>(with(login, Map.of("bootstrap.servers", "localhost:" + port))));
  }

  private static void assertServed(Gofka client) {
    assertEquals(1, await(client.admin().brokers()).size());
  }

  private static void assertDenied(String told, Map<String, String> login) {
    assertDenied(told, client(PORT, login));
  }

  private static void assertDenied(String told, Gofka client) {
    try (client) {
      var denied =
          assertThrows(GofkaException.AccessDenied.class, () -> await(client.admin().brokers()));
      assertTrue(denied.getMessage().contains(told), denied::getMessage);
    }
  }

  private static void awaitLog(String pattern) {
    Await.until(
        () -> pattern + " in " + node.log(),
        () -> node.log().lines().anyMatch(line -> line.matches(".*" + pattern + ".*")));
  }

  private static ForkedProcess kcat(Kdc of, Path in, String arguments) {
    String command =
        "kcat -b localhost:%d -m %d -X broker.address.family=v4 -X security.protocol=SASL_PLAINTEXT"
            + " -X sasl.kerberos.principal=Ann@SHOP.TEST -X sasl.kerberos.min.time.before.relogin=0 %s";
    return ForkedProcess.start(
        List.of(command.formatted(PORT, LIMIT.toSeconds(), arguments).split(" ")),
        of.environment(),
        in);
  }

  private static ForkedProcess.Result gofka(Kdc of, String words, String... jvmOptions) {
    List<String> options = new ArrayList<>(List.of(jvmOptions));
    options.add(of.jvmOption());
    Map<String, String> variables =
        Map.of(
            "GOFKA_BOOTSTRAP",
            "localhost:" + PORT,
            "XDG_CONFIG_HOME",
            "" + kdc.config().getParent());
    return ended(
        ForkedProcess.start(
            GofkaProcess.shortLived("200m", options, words.split(" ")),
            with(of.environment(), variables),
            null));
  }

  private static ForkedProcess.Result ended(ForkedProcess process) {
    try (process) {
      return process.await(LIMIT);
    }
  }

  private static String output(ForkedProcess.Result result) {
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private static void assertTold(String told, ForkedProcess.Result result) {
    assertNotEquals(0, result.exitCode(), result::all);
    assertTrue(result.all().contains(told), result::all);
  }

  @Test
  void allClientsWorkAsTheUserThatTheRulesGive() throws Exception {
    try (Admin admin = kafkaAdmin(PORT, ann())) {
      get(admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all());
    }
    awaitLog("principal=\"User:ann\" .* action=\"CreateTopics\" target=\"orders\"");
    output(ended(kcat(kdc, kdc.write("line", "from kcat\n"), "-P -t orders")));

    try (Gofka client = client(PORT, ann())) {
      Topic<String, String> orders = Topic.ofStrings("orders");
      assertEquals("from kcat", await(client.read(orders, Position.earliest()).toUni()).value());
    }
    assertTrue(output(gofka(kdc, "topics --sasl-mechanism GSSAPI")).contains("orders"));
  }

  @Test
  @InLongRuns
  void clientsLogInAgainOnTheSameConnection() throws Exception {
    try (Admin admin = kafkaAdmin(SHORT_PORT, ann());
        Gofka client = client(SHORT_PORT, ann())) {
      Await.until(
          "Kafka's client has logged in again twice",
          () -> {
            assertServed(client);
            get(admin.listTopics().names());
            return metric(admin, "successful-reauthentication-total") >= 2;
          });
      assertEquals(0, metric(admin, "failed-reauthentication-total"));
    }
  }

  private static double metric(Admin admin, String name) {
    return admin.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals(name))
        .mapToDouble(metric -> (double) metric.metricValue())
        .sum();
  }

  @Test
  @InLongRuns
  void bareMessagesLogInOnce() throws Exception {
    byte[] first;
    try (BareLogin honest = new BareLogin(PORT)) {
      first = honest.logIn("Ann", annKeytab, null);
      assertTrue(honest.isServed());
    }
    for (byte[] message : List.of(first, new byte[] {0x60, -1, -1}, new byte[70_000])) {
      try (BareLogin other = new BareLogin(PORT)) {
        other.send(message);
        assertTrue(other.isClosedWithoutAnswer());
      }
    }
    awaitLog("its Kerberos message has been used before");
    awaitLog("no valid Kerberos login for kafka/localhost@SHOP.TEST");
  }

  /** librdkafka on Windows ends the name with a NUL. */
  @ParameterizedTest
  @CsvSource({"admin@SHOP.TEST,other-id", "Ann@SHOP.TEST#,id-with-nul"})
  @InLongRuns
  void userIsTheTicketsPrincipalWhateverTheAuthorizationId(String id, String topic)
      throws Exception {
    try (BareLogin login = new BareLogin(PORT)) {
      login.logIn("Ann", annKeytab, id.replace('#', '\0'));
      login.createTopic(topic);
    }
    awaitLog("principal=\"User:ann\" .* action=\"CreateTopics\" target=\"" + topic + "\"");
  }

  @Test
  @Needs(Need.KAFKA_PYTHON)
  @InLongRuns
  void kafkaPythonLogsInWithTheServiceAsItsAuthorizationId() {
    String program =
        """
        from kafka.admin import KafkaAdminClient, NewTopic
        KafkaAdminClient(
            bootstrap_servers="127.0.0.1:%d", security_protocol="SASL_PLAINTEXT",
            sasl_mechanism="GSSAPI", sasl_kerberos_domain_name="localhost",
            request_timeout_ms=%d, api_version_auto_timeout_ms=%<d,
        ).create_topics([NewTopic("from-python", 1, 1)])
        """
            .formatted(PORT, LIMIT.toMillis());
    output(
        ended(ForkedProcess.start(List.of(Need.PYTHON, "-c", program), kdc.environment(), null)));
    awaitLog("principal=\"User:ann\" .* action=\"CreateTopics\" target=\"from-python\"");
  }

  @Test
  @InLongRuns
  void clientIsToldItsWrongNameOrKey() {
    Path outdated = kdc.add("cy");
    kdc.newKey("cy", "current.keytab");
    Path removed = kdc.add("dan");
    kdc.admin("delprinc", "-force", "dan");
    String cache = Kdc.MODULE + "useTicketCache=true ticketCache='%s' principal=cy;";

    assertDenied("lacks the principal's current key; export", login(jaas("cy", outdated)));
    assertDenied("the KDC doesn't know this principal", login(jaas("dan", removed)));
    assertDenied("has no usable key of cy@SHOP.TEST", login(jaas("cy", annKeytab)));
    assertDenied("absent can't be read", login(jaas("cy", annKeytab.resolveSibling("absent"))));
    assertDenied("has no valid ticket of cy; run kinit", login(cache.formatted(kdc.cache())));
    assertDenied(
        "the KDC doesn't know bus/localhost; check sasl.kerberos.service.name",
        with(ann(), Map.of("sasl.kerberos.service.name", "bus")));
  }

  @Test
  @InLongRuns
  void bothSidesAreToldOfAnotherServiceAndOfAPrincipalWithoutRule() {
    kdc.add("web/localhost");
    String otherService =
        "the ticket must be for kafka/localhost@SHOP.TEST (check the client's sasl.kerberos.service.name)";
    assertDenied(otherService, with(ann(), Map.of("sasl.kerberos.service.name", "web")));
    awaitLog(Pattern.quote(otherService));

    String noRule = "no rule gives a user's name for app/host@SHOP.TEST; add a rule";
    try (Admin admin = kafkaAdmin(PORT, login(jaas("app/host", kdc.add("app/host"))))) {
      Throwable told =
          assertThrows(ExecutionException.class, () -> get(admin.listTopics().names())).getCause();
      assertEquals(SaslAuthenticationException.class, told.getClass());
      assertTrue(told.getMessage().contains(noRule), told::getMessage);
    }
    awaitLog(noRule);
  }

  @Test
  @InLongRuns
  void bothSidesAreToldOfAWrongClock() {
    try (Kdc ahead = kdc.withClockAhead(3_600)) {
      assertTold(
          "the clocks of this machine and the KDC differ",
          gofka(ahead, "doctor --user Ann --keytab " + annKeytab));

      ahead.kinit("Ann", annKeytab); // MIT's library goes by the KDC's clock from then on.
      String told = "the clocks of client, KDC and node differ";
      try (ForkedProcess kcat = kcat(ahead, null, "-L")) {
        Await.until(kcat::err, () -> kcat.err().contains(told));
      }
      awaitLog(told);
    }
  }

  @Test
  @InLongRuns
  void nodeTakesItsNewKeyWhileItRuns() throws IOException {
    try (Gofka running = client(SHORT_PORT, login(jaas("ida", kdc.add("ida"))))) {
      assertServed(running);
      long oldTickets = kdc.serviceTickets("ida", SERVICE);
      int before = node.log().length();
      Path next = kdc.newKey(SERVICE, "next.keytab");
      assertDenied("the keytab must have that principal's current key", ann());

      Files.move(next, nodeKeytab, ATOMIC_MOVE);

      try (Gofka client = client(PORT, ann())) {
        assertServed(client);
      }
      // The running client still has a ticket for the old key, and must replace it by itself.
      Await.until(
          "the old ticket is refused",
          () -> {
            assertServed(running);
            return node.log().substring(before).contains("the ticket must be for kafka/HOST");
          });
      // The node logs a refusal before the client learns of it.
      Await.until(
          "the client is served with a new ticket",
          () -> {
            boolean hasNewTicket = kdc.serviceTickets("ida", SERVICE) > oldTickets;
            assertServed(running);
            return hasNewTicket;
          });
      assertServed(running);
    } finally {
      kdc.kinit("Ann", annKeytab);
    }
  }

  @Test
  @InLongRuns
  void ticketsAreRenewedWhileNoConnectionLogsIn() {
    Map<String, String> early =
        Map.of(
            "sasl.kerberos.ticket.renew.window.factor", "0",
            "sasl.kerberos.ticket.renew.jitter", "0",
            "sasl.kerberos.min.time.before.relogin", "200");
    String cache = Kdc.MODULE + "useTicketCache=true ticketCache='%s';".formatted(kdc.cache());
    try (Gofka byKeytab = client(PORT, with(login(jaas("eve", kdc.add("eve"))), early));
        Gofka byCache = client(PORT, with(login(cache), early))) {
      assertServed(byKeytab);
      assertServed(byCache);
      long tickets = kdc.issued("AS_REQ", "eve");
      long renewals = kdc.issued("TGS_REQ", "Ann");

      Await.until("new tickets by the keytab", () -> kdc.issued("AS_REQ", "eve") > tickets + 2);
      Await.until(
          "renewals of the cache's ticket", () -> kdc.issued("TGS_REQ", "Ann") > renewals + 2);
    }
  }

  /** The monotonic clock stands still while a machine sleeps, and its tickets expire. */
  @Test
  @InLongRuns
  void ticketThatHasExpiredUnnoticedIsReplaced() {
    Path keytab = kdc.add("gil");
    kdc.admin("modprinc", "-maxlife", "3s", "gil");
    Clock asleep =
        new Clock() {
          @Override
          public long nowMs() {
            return 0;
          }

          @Override
          public long timestampMs() {
            return SYSTEM.timestampMs();
          }
        };
    KerberosProperties gil = KerberosProperties.read(login(jaas("gil", keytab)));
    var tickets = new KerberosTickets(gil.options(), "kafka", gil.renewal(), any -> {}, asleep);

    try (Gofka client =
        client(SHORT_PORT, new Login("gil", tickets, Optional.of("GSSAPI"), false, Map.of()))) {
      assertServed(client);
      long first = kdc.issued("AS_REQ", "gil");
      Await.until(
          "a second ticket",
          () -> {
            assertServed(client);
            return kdc.issued("AS_REQ", "gil") > first;
          });
    }
  }

  /** A new ticket-granting ticket would need the KDC, for the logins at all other brokers too. */
  @ParameterizedTest
  @CsvSource({"kafka, no rule gives a user's name", "bus, the KDC doesn't know bus/localhost"})
  @InLongRuns
  void failureAtOneBrokerCostsNoTicketGrantingTicket(String service, String told)
      throws IOException {
    String principal = "hal/" + service;
    Path keytab = kdc.add(principal);
    var properties =
        with(login(jaas(principal, keytab)), Map.of("sasl.kerberos.service.name", service));
    Login login = KerberosProperties.read(properties).login();
    assertDenied(told, client(PORT, login));

    Files.delete(keytab);

    assertDenied(told, client(PORT, login));
  }

  /** The JDK asks a realm's second KDC only after the login has ended. */
  @Test
  @InLongRuns
  void ticketThatComesTooLateServesALaterLogin() {
    Semaphore slow = new Semaphore(0);
    Login login = KerberosProperties.read(ann()).login(file -> slow.acquireUninterruptibly());
    try {
      var late = assertThrows(CompletionException.class, login.secret().get()::join);
      assertTrue(late.getMessage().contains("no answer in"), late::getMessage);
      long before = kdc.issued("AS_REQ", "Ann");
      slow.release();
      Await.until("the KDC has answered", () -> kdc.issued("AS_REQ", "Ann") > before);

      Await.until(
          "a login has the late ticket",
          () -> login.secret().get().exceptionally(failure -> "").join().equals("Ann@SHOP.TEST"));
    } finally {
      slow.release(100);
    }
  }

  @Test
  @InLongRuns
  void silentKdcDelaysOnlyClientsWithoutATicket() {
    Map<String, String> password =
        Map.of(
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN",
            "sasl.jaas.config", "x.PlainLoginModule required username=bob password=one;");
    try (Gofka withTicket = client(PORT, ann());
        Gofka withPassword = client(PORT, password)) {
      assertServed(withTicket);
      kdc.pause();
      try (Gofka without = client(PORT, ann())) {
        var waiting =
            without
                .admin()
                .brokers()
                .onFailure()
                .retry()
                .indefinitely()
                .subscribeAsCompletionStage();
        node.stop();
        node.start();

        assertServed(withTicket);
        assertServed(withPassword);
        assertFalse(waiting.isDone());
        kdc.resume();
        Await.until("the waiting client is served", waiting::isDone);
        assertEquals(1, waiting.join().size());
      } finally {
        kdc.resume();
      }
    }
  }

  @Test
  @InLongRuns
  void commandLineTakesFilesAndProfiles() {
    String keytab = " --user Ann --keytab " + annKeytab;
    output(gofka(kdc, "profiles add shop --bootstrap localhost:" + PORT + keytab));
    output(gofka(kdc, "topics create by-profile --profile shop"));

    Path jaas =
        kdc.write(
            "client.jaas",
            "KafkaClient { " + jaas("fay", kdc.add("fay")).replace('\'', '"') + " };");
    Path config =
        kdc.write(
            "client.properties",
            "security.protocol=SASL_PLAINTEXT\nsasl.kerberos.service.name=kafka");
    output(
        gofka(
            kdc,
            "topics create by-file --command-config " + config,
            "-Djava.security.auth.login.config=" + jaas));

    awaitLog("principal=\"User:ann\" .* target=\"by-profile\"");
    awaitLog("principal=\"User:fay\" .* target=\"by-file\"");
    String report = gofka(kdc, "doctor --sasl-mechanism GSSAPI").all();
    assertTrue(report.contains("by GSSAPI"), report);
  }

  /** The keytab lacks the principal, so no KDC is asked, whichever krb5.conf is read. */
  @Test
  @InLongRuns
  void commandLineReadsTheKrb5ConfOfKinit() {
    Path noRealm = kdc.write("no-realm.conf", "[libdefaults]\n  dns_lookup_realm = false\n");
    String words = "topics --bootstrap localhost:" + PORT + " --user nobody --keytab " + annKeytab;
    var command = GofkaProcess.shortLived("200m", List.of(), words.split(" "));

    assertTold(
        "krb5.conf lacks the realm",
        ended(ForkedProcess.start(command, Map.of("KRB5_CONFIG", "" + noRealm), null)));
  }

  @Test
  @InLongRuns
  void doctorSaysThatTheKdcIsAway() {
    Kdc away = kdc.withClockAhead(0);
    away.close();

    var doctor = gofka(away, "doctor --user Ann --keytab " + annKeytab);
    assertTold("the KDC can't be reached", doctor);
    assertTold("kvno", doctor);
  }

  @Test
  @InLongRuns
  void commandSaysThatTheKdcIsSilent() {
    try (Kdc silent = kdc.withClockAhead(0)) {
      silent.pause();

      assertTold(
          "check that the KDC runs", gofka(silent, "topics --user Ann --keytab " + annKeytab));
    }
  }

  @Test
  @InLongRuns
  void nodeWithoutItsKeyDoesNotStart() {
    try (TestIssuer issuer = new TestIssuer()) {
      Path config =
          kdc.write(
              "node.yaml",
              """
            server.data_dir: %s
            http.port: -1
            kafka.listeners: SASL_PLAINTEXT://127.0.0.1:0
            kafka.sasl.jaas.config: %s
            login.oauth: {issuer: "%s", audience: kafka}
            """
                  .formatted(
                      kdc.config().resolveSibling("data"), jaas(SERVICE, annKeytab), issuer.url()));

      var refused = gofka(kdc, "server --config " + config);
      assertTold(
          "can't offer GSSAPI: the keytab " + annKeytab + " has no usable key of " + SERVICE,
          refused);
      assertFalse(refused.all().contains("signing keys"), refused.all());
    }
  }

  @Test
  @InLongRuns
  void nodeAndClientWithPasswordsLoadNoClassOfKerberos() throws IOException {
    Path ofNode = kdc.write("node-classes", "");
    Path ofClient = kdc.write("client-classes", "");
    String plain = "org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=one;";
    try (Broker other =
        new GofkaProcess(
            BrokerSettings.named("no-kerberos")
                .withJvmOption(kdc.jvmOption())
                .withJvmOption("-Xlog:class+load:file=" + ofNode)
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
                .with("sasl.jaas.config", plain))) {
      other.start();
      output(
          gofka(
              kdc,
              "topics --bootstrap %s --user bob --sasl-mechanism PLAIN --password-file %s"
                  .formatted(other.bootstrap(), kdc.write("password", "one")),
              "-Xlog:class+load:file=" + ofClient));
    }

    for (Path log : List.of(ofNode, ofClient)) {
      List<String> classes =
          Files.readAllLines(log).stream().map(it -> it.split(" source:")[0]).toList();
      assertTrue(classes.stream().anyMatch(it -> it.matches(".*\\.(Authenticator|SaslSession)")));
      assertEquals(
          List.of(), classes.stream().filter(it -> it.matches("(?i).*(kerberos|krb5).*")).toList());
    }
  }
}
