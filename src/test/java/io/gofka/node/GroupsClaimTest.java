package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.cli.CommandLineCalls;
import io.gofka.node.login.TestIssuer;
import io.gofka.platform.security.oauth.TestKey;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Logins that could escape an ACL or name another user are refused, or the operator is warned. */
@InLongRuns
class GroupsClaimTest {
  private static final String CLAIM = "login.oauth.groups_claim";
  private static final String REQUIRED = "login.oauth.groups_required";

  private final TestIssuer issuer = new TestIssuer();
  private final TestNode node = new TestNode().without("kafka.listeners");
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.gofka");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @TempDir private Path folder;

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(folder.resolve("password"), "admin-pw");
    node.with("server.data_dir", folder.resolve("data"))
        .withYaml(
            """
            login:
              users: {admin: admin-pw}
              oauth: {issuer: "%s", audience: kafka}
            kafka:
              listeners: SASL_PLAINTEXT://127.0.0.1:0
              authorizer.class.name: StandardAuthorizer
              super.users: User:admin
              delegation.token.secret.key: token-secret
            """
                .formatted(issuer.url()));
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
    issuer.close();
    node.close();
  }

  private String gofka(int exitCode, String command) {
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(List.of("--bootstrap", node.address(), "--user", "admin"));
    all.addAll(List.of("--password-file", folder.resolve("password").toString()));
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(exitCode, calls.run(all), () -> calls.out + "\n" + calls.err);
    return calls.out.toString() + calls.err;
  }

  private Admin withToken(String user, JsonObject claims) {
    String module = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    return Admin.create(
        node.client(
            Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                LoginTest.GivenToken.class,
                "sasl.jaas.config",
                "%s required username=\"\" password=\"%s\";"
                    .formatted(module, issuer.tokenWith(user, claims)))));
  }

  private void logIn(String user, JsonObject claims) throws Exception {
    try (Admin client = withToken(user, claims)) {
      client.listTopics().names().get();
    }
  }

  private List<String> loggedWith(String text) {
    return log.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains(text))
        .toList();
  }

  @Test
  void firstTokenWithoutTheClaimIsWarnedOfWithTheClaimsThatItHas() throws Exception {
    node.with(CLAIM, "grups").start();

    logIn("ann", JsonObject.of("grups", JsonArray.of()));
    logIn("bob", JsonObject.of("groups", JsonArray.of("guests")));
    logIn("cem", JsonObject.of("groups", JsonArray.of("guests")));

    assertEquals(
        List.of(
            "The token of bob has no claim grups, so no ACL allows or denies it anything by the"
                + " provider's groups. Its claims are [aud, exp, groups, iss, sub]. If the user has"
                + " groups, correct login.oauth.groups_claim, or let the provider send the claim."
                + " Further such tokens are not logged."),
        loggedWith("has no claim"));
  }

  private void assertRefused(String reason, JsonObject claims) {
    Throwable refusal = assertThrows(ExecutionException.class, () -> logIn("eve", claims));
    assertInstanceOf(SaslAuthenticationException.class, refusal.getCause());
    assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
  }

  @Test
  void requiredClaimRefusesATokenWithoutItAndTheDoctorAsksForThat() throws Exception {
    node.with(CLAIM, "groups").start();
    gofka(0, "acls allow Group:staff read --topic cards");
    assertFalse(gofka(0, "doctor").contains(REQUIRED));
    gofka(0, "acls deny Group:guests all --topic cards");
    assertTrue(gofka(0, "doctor").contains(REQUIRED));

    node.with(REQUIRED, true).restart();

    assertRefused("the token has no claim groups", JsonObject.of());
    logIn("ann", JsonObject.of("groups", JsonArray.of()));
    assertFalse(gofka(0, "doctor").contains(REQUIRED));
  }

  @Test
  void doctorAsksForTheClaimIfADeniedGroupHasNoMembers() {
    node.start();
    gofka(0, "acls deny Group:guests all --topic cards");
    assertTrue(gofka(0, "doctor").contains(CLAIM));

    gofka(0, "user-groups add guests eve");
    assertFalse(gofka(0, "doctor").contains(CLAIM));
  }

  @Test
  void doctorNamesTheUsersWhosePasswordEscapesTheDenyOfAGroup() {
    String cause = "LOGIN_WITHOUT_GROUPS";
    node.with(CLAIM, "groups").with(REQUIRED, true).start();
    gofka(0, "acls deny Group:guests read --topic shop.cards");
    gofka(0, "acls allow Group:staff read --topic shop.*");
    gofka(0, "acls allow eve read --topic shop.*");
    gofka(0, "acls allow till write --topic shop.*");
    gofka(0, "acls allow till read --topic shop.prices");
    assertFalse(gofka(0, "doctor --json").contains(cause));

    node.with("login.users.eve", "eve-pw").restart();
    gofka(0, "acls check eve read --topic shop.cards");
    String report = gofka(0, "doctor --json");
    assertTrue(report.contains(cause) && report.contains("allow User:eve what"), report);

    gofka(0, "user-groups add guests eve");
    gofka(3, "acls check eve read --topic shop.cards");
    assertFalse(gofka(0, "doctor --json").contains(cause));
  }

  @Test
  void fallbackClaimGivesAProgramANameThatNoPersonCanTake() throws Exception {
    node.with("login.oauth.claim", "email").with("login.oauth.fallback_claim", "client_id").start();
    gofka(0, "topics create cards");
    gofka(0, "acls allow User:client/shop read --topic cards");
    // Keycloak calls the missing address of a program unverified.
    JsonObject program = JsonObject.of("client_id", "shop", "email_verified", false);

    try (Admin shop = withToken("7", program);
        Admin person = withToken("8", JsonObject.of("client_id", "shop", "email", "shop"))) {
      assertEquals(List.of("cards"), List.copyOf(shop.listTopics().names().get()));
      assertEquals(List.of(), List.copyOf(person.listTopics().names().get()));
    }
    assertRefused("reserves for programs", JsonObject.of("email", "client/shop"));
    assertRefused("hasn't verified", program.copy().put("email", "eve@example.com"));
    assertRefused("no user name", JsonObject.of("client_id", "shop", "email", ""));
    assertRefused("no user name", JsonObject.of());
  }

  @Test
  void requiredClaimNeedsItsName() {
    node.with(REQUIRED, true);

    String refusal = assertThrows(RuntimeException.class, node::start).getMessage();

    assertTrue(refusal.contains(REQUIRED) && refusal.contains(CLAIM), refusal);
  }

  @Test
  void doctorAlsoJudgesTheTokensOfThePageAlone() {
    node.with("kafka.sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN")
        .with("login.oauth.page.client_id", "page")
        .with("http.port", 0)
        .with("login.oauth.claim", "https://example.com/nickname")
        .start();

    assertTrue(gofka(0, "doctor").contains("login.oauth.claim"));
  }

  @Test
  void unverifiedAddressNamesNobodyUnlessASettingAllowsIt() throws Exception {
    String setting = "gofka.oauthbearer.allow.unverified.name";
    JsonObject address = JsonObject.of("email", "ops@example.com");
    node.with("login.oauth.claim", "email").start();

    assertRefused(setting, address.copy().put("email_verified", false));
    assertRefused(setting, address.copy().put("email_verified", "false"));
    logIn("ann", address.copy().put("email_verified", true));
    logIn("ann", address);
    assertTrue(gofka(0, "doctor").contains("login.oauth.claim"));

    node.with("kafka." + setting, true).restart();
    logIn("eve", address.copy().put("email_verified", false));
  }

  @Test
  void idTokenIsNoAccessTokenUnlessASettingAllowsIt() throws Exception {
    String setting = "gofka.oauthbearer.allow.id.tokens";
    node.start();

    assertRefused(setting, JsonObject.of("typ", "ID"));
    logIn("ann", JsonObject.of("typ", "Bearer", "email_verified", false));
    assertFalse(gofka(0, "doctor").contains("login.oauth."));

    node.with("kafka." + setting, true).restart();
    logIn("eve", JsonObject.of("typ", "ID"));
  }

  @Test
  void doctorAsksForAnIssuer() throws IOException {
    Path keys =
        Files.writeString(
            folder.resolve("keys.json"), TestKey.keySet(TestKey.create("ec", "EC", 256)).encode());
    node.withYaml(
            """
            login.users.admin: admin-pw
            kafka:
              listeners: SASL_PLAINTEXT://127.0.0.1:0
              sasl.oauthbearer.jwks.endpoint.url: "file:%s"
            """
                .formatted(keys.toUri().getRawPath()))
        .start();

    assertTrue(gofka(0, "doctor").contains("login.oauth.issuer"));
  }

  @Test
  void delegationTokenFromBeforeTheClaimIsWarnedOf() throws Exception {
    node.start();
    gofka(0, "acls deny Group:guests all --topic cards");
    gofka(0, "user-groups add guests listed");
    for (String user : List.of("dora", "listed")) {
      try (Admin client = withToken(user, JsonObject.of("groups", JsonArray.of("guests")))) {
        client.createDelegationToken().delegationToken().get();
      }
    }
    assertEquals(List.of(), loggedWith("The delegation tokens of"));

    node.with(CLAIM, "groups").restart();

    List<String> warnings = loggedWith("The delegation tokens of");
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).contains("[User:dora]"), warnings::toString);
  }

  @Test
  void nodeWithoutTheClaimAnswersNoQuestionAboutTheGroupsOfAToken() {
    node.start();
    gofka(0, "acls deny Group:guests all --topic cards");

    String refusal = gofka(1, "acls check dora read --topic cards --token-group guests");

    assertTrue(refusal.contains(CLAIM), refusal);
  }
}
