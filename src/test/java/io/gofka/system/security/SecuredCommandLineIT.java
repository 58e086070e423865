package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line and the client with TLS, logins, ACLs and quotas; also against Apache Kafka. */
@InLongRuns
class SecuredCommandLineIT {
  private static final String STORE_PASSWORD = "store-hush";
  private static final int LOGIN_LIFETIME_MS = 3_000;
  private static final String MODULES = "org.apache.kafka.common.security.";

  @TempDir static Path folder;

  private static Broker broker;

  /** Without a login; its user may do everything. */
  private static String open;

  /** With SCRAM-SHA-256 and PLAIN. */
  private static String login;

  /** With TLS, a client certificate, and SCRAM-SHA-512 or PLAIN. */
  private static String secure;

  @BeforeAll
  static void start() throws Exception {
    certificate("node");
    certificate("other");
    open = "127.0.0.1:" + Ports.free();
    login = "127.0.0.1:" + Ports.free();
    secure = "127.0.0.1:" + Ports.free();
    String controller = "127.0.0.1:" + Ports.free();
    String listeners = "PLAINTEXT://" + open + ",LOGIN://" + login + ",SECURE://" + secure;
    String plain = MODULES + "plain.PlainLoginModule required user_root='root-hush';";
    String scram = MODULES + "scram.ScramLoginModule required;";
    BrokerSettings settings =
        BrokerSettings.ofCluster("secured-command-line", "512m")
            .with("listeners", listeners)
            .with("offsets.topic.num.partitions", "1")
            .with("group.initial.rebalance.delay.ms", "0")
            .with(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT,SECURE:SASL_SSL")
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("super.users", "User:ANONYMOUS;User:root")
            .with("connections.max.reauth.ms", Integer.toString(LOGIN_LIFETIME_MS))
            .with("listener.name.login.sasl.enabled.mechanisms", "SCRAM-SHA-256,PLAIN")
            .with("listener.name.login.scram-sha-256.sasl.jaas.config", scram)
            .with("listener.name.login.plain.sasl.jaas.config", plain)
            .with("listener.name.secure.sasl.enabled.mechanisms", "SCRAM-SHA-512,PLAIN")
            .with("listener.name.secure.scram-sha-512.sasl.jaas.config", scram)
            .with("listener.name.secure.plain.sasl.jaas.config", plain)
            .with("listener.name.secure.ssl.client.auth", "required");
    for (String store : List.of("ssl.keystore", "ssl.truststore")) {
      settings =
          settings
              .with(store + ".location", file("node.p12"))
              .with(store + ".type", "PKCS12")
              .with(store + ".password", STORE_PASSWORD);
    }
    if (Broker.testsApacheKafka()) {
      settings =
          settings
              .with("listeners", "CONTROLLER://" + controller + "," + listeners)
              .with("controller.quorum.bootstrap.servers", controller);
    }
    Files.writeString(folder.resolve("root"), "root-hush\n");
    Files.writeString(folder.resolve("one"), "hush, =one ä\n");
    Files.writeString(folder.resolve("two"), "hush two\n");
    Files.writeString(folder.resolve("line"), "first\n");
    broker = Broker.create(settings);
    broker.start();
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  /** Self-signed, for 127.0.0.1; as a store and as PEM files. */
  private static void certificate(String name) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(
        words(
            "-J-Xmx64m -genkeypair -keyalg EC -alias key -ext san=ip:127.0.0.1 -dname CN=%s -keystore @%s.p12 -storepass %s"
                .formatted(name, name, STORE_PASSWORD)));
    assertEquals(0, ForkedProcess.run(command, LIMIT).exitCode());
    char[] password = STORE_PASSWORD.toCharArray();
    KeyStore store = KeyStore.getInstance(folder.resolve(name + ".p12").toFile(), password);
    pem(name + ".pem", "CERTIFICATE", store.getCertificate("key").getEncoded());
    pem(name + ".key", "PRIVATE KEY", store.getKey("key", password).getEncoded());
  }

  private static void pem(String name, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        folder.resolve(name),
        "-----BEGIN " + kind + "-----\n" + text + "\n-----END " + kind + "-----\n");
  }

  private static String file(String name) {
    return folder.resolve(name).toString();
  }

  /** {@code @name} is a file in the test's folder. */
  private static List<String> words(String line) {
    return List.of(line.split(" ", -1)).stream()
        .map(word -> word.startsWith("@") ? file(word.substring(1)) : word)
        .toList();
  }

  private record Result(int code, String out, String err) {}

  private static Result run(String address, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(words(line + " --bootstrap " + address));
    Result result = new Result(code, calls.out.toString(), calls.err.toString());
    assertFalse(result.toString().contains("hush"), result.toString());
    return result;
  }

  /** A change reaches the broker shortly after the controller has answered. */
  private static Result until(String address, String line, Predicate<Result> wish) {
    Result[] last = new Result[1];
    Await.until(
        () -> line + ": " + last[0],
        () -> {
          last[0] = run(address, line);
          return wish.test(last[0]);
        });
    return last[0];
  }

  private static String works(String address, String line) {
    return until(address, line, result -> result.code() == 0).out();
  }

  private static void fails(String address, String line, String why) {
    until(address, line, result -> result.code() == 1 && result.err().contains(why));
  }

  private static void shows(String line, String output) {
    until(open, line, result -> result.out().equals(output));
  }

  @Test
  void userIsAddedChangedAndRemoved() {
    String ann = "topics --user a,n=n --password-file ";
    works(open, "users add a,n=n --new-password-file @one");
    until(
        open,
        "users",
        result -> result.out().matches("(?s).*a,n=n +SCRAM-SHA-256, SCRAM-SHA-512\n.*"));
    works(login, ann + "@one");
    fails(login, ann + "@two", login + ": a,n=n can't log in: ");
    fails(login, "acls --json --user a,n=n --password-file @two", "SASL_AUTHENTICATION_FAILED");

    works(open, "users set a,n=n --new-password-file @two");
    works(login, ann + "@two");
    fails(open, ann + "@two", "this listener has no logins");

    works(open, "users remove a,n=n --yes");
    fails(login, ann + "@two", "can't log in");
    fails(open, "users remove a,n=n --yes", "there is no user a,n=n");
  }

  @Test
  @Needs(Need.GOFKA_AS_BROKER)
  void historyNeedsTheGroupAndNamesPartitionsOnlyWithTheirTopic() {
    String history = "groups history payroll --user eve --password-file @one";
    works(open, "users add eve --new-password-file @one");
    works(open, "topics create salaries");
    works(open, "produce salaries @line");
    works(open, "consume salaries --group payroll --from earliest --limit 1");
    fails(login, history, "GROUP_AUTHORIZATION_FAILED");

    works(open, "acls allow eve describe --group payroll");
    String totals = works(login, history);
    assertTrue(
        totals.contains("1 partition newly assigned") && !totals.contains("salaries"), totals);

    works(open, "acls allow eve describe --topic salaries");
    until(login, history, result -> result.out().contains("salaries[0] to "));
  }

  @Test
  void producerAndConsumerGetTheRightsThatTheyNeed() {
    String shop = " --user shop --password-file @one";
    works(open, "users add shop --new-password-file @one");
    works(open, "topics create orders");
    fails(login, "produce orders @line" + shop, "TOPIC_AUTHORIZATION_FAILED");
    fails(login, "acls allow shop all --cluster" + shop, "CLUSTER_AUTHORIZATION_FAILED");

    works(open, "acls allow shop producer --topic ord*");
    works(login, "produce orders @line" + shop);
    works(open, "acls allow shop consumer --topic orders --group billing");
    works(login, "consume orders --group billing --from earliest --limit 1" + shop);

    works(open, "acls deny shop write --topic * --host 127.0.0.1");
    shows(
        "acls list shop --topic orders",
        """
        PRINCIPAL  PERMISSION  OPERATION  TYPE   NAME           HOST
        User:shop  deny        write      topic  *              127.0.0.1
        User:shop  allow       write      topic  ord* (prefix)  *
        User:shop  allow       create     topic  ord* (prefix)  *
        User:shop  allow       describe   topic  ord* (prefix)  *
        User:shop  allow       read       topic  orders         *
        User:shop  allow       describe   topic  orders         *
        """);
    works(open, "acls remove shop --dry-run");
    works(open, "acls remove shop producer --topic ord* --yes");
    works(open, "acls remove shop --deny --yes");
    until(
        open,
        "acls list shop --json",
        result -> new JsonObject(result.out()).getJsonArray("acls").size() == 3);
  }

  @Test
  void quotasAreSetAndRemoved() {
    works(open, "quotas set user=bob producer_byte_rate=1MiB request_percentage=12.5");
    works(open, "quotas set default-user client-id=backup consumer_byte_rate=1000");
    shows(
        "quotas",
        """
        FOR                            LIMIT               VALUE
        default-user client-id=backup  consumer_byte_rate  1000
        user=bob                       producer_byte_rate  1048576 (1.0 MiB/s)
        user=bob                       request_percentage  12.5
        """);
    fails(open, "quotas set user=bob nonsense=1", "INVALID_REQUEST");
    fails(open, "quotas remove user=bob consumer_byte_rate", "user=bob has only");

    works(open, "quotas remove user=bob");
    works(open, "quotas remove default-user client-id=backup consumer_byte_rate");
    shows("quotas list", "There are no quotas.\n");
  }

  @Test
  void certificatesAreCheckedByBothSides() {
    String root = "topics --user root --password-file @root --sasl-mechanism PLAIN";
    String own = " --tls-cert @node.pem --tls-key @node.key";

    works(secure, root + own + " --tls-ca @node.pem");
    fails(secure, root + own + " --tls-ca @other.pem", "its certificate is not signed by a CA");
    fails(
        secure.replace("127.0.0.1", "localhost"),
        root + own + " --tls-ca @node.pem",
        "its certificate is not for this host name");
    fails(secure, root + " --tls-ca @node.pem", "it wants a certificate from this side");
    assertTrue(run(secure, root + " --tls-ca @line").err().startsWith("TLS can't be used: "));
    fails(login, "acls --tls", "perhaps this listener has no TLS");
    fails("SSL://" + open, "topics", "perhaps this listener has no TLS");
  }

  @Test
  void propertiesOfKafkasToolsAreUnderstood() throws IOException {
    works(open, "users add tool --new-password-file @two");
    Files.writeString(
        folder.resolve("scram.properties"),
        """
        security.protocol=SASL_SSL
        sasl.mechanism=SCRAM-SHA-512
        sasl.jaas.config=%1$sscram.ScramLoginModule required \\
          username="tool" password="hush two";
        ssl.truststore.location=%2$s
        ssl.truststore.password=%3$s
        ssl.keystore.location=%2$s
        ssl.keystore.password=%3$s
        ssl.key.password=%3$s
        ssl.endpoint.identification.algorithm=
        acks=all
        """
            .formatted(MODULES, file("node.p12"), STORE_PASSWORD));
    Files.writeString(
        folder.resolve("plain.properties"),
        """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=%splain.PlainLoginModule required username='root' password='root-hush';
        """
            .formatted(MODULES));

    works(secure.replace("127.0.0.1", "localhost"), "topics --command-config @scram.properties");
    works(login, "users --command-config @plain.properties list");
    works(login, "cluster --command-config @plain.properties");
  }

  @Test
  void clientSendsForLongerThanALoginLasts() {
    works(open, "users add long --new-password-file @two");
    works(open, "topics create long");
    works(open, "acls allow long producer --topic long");
    works(login, "produce long @line --user long --password-file @two");
    Topic<String, String> topic = Topic.ofStrings("long");

    try (Gofka kafka = Gofka.builder(login).login("long", "hush two").connect()) {
      long end = System.nanoTime() + Duration.ofMillis(2L * LOGIN_LIFETIME_MS).toNanos();
      long expected = 1;
      do {
        assertEquals(expected++, kafka.send(topic.record("more")).await().atMost(LIMIT).offset());
      } while (System.nanoTime() - end < 0);
      assertTrue(kafka.admin().topics().await().atMost(LIMIT).toString().contains("long"));
    }
  }
}
