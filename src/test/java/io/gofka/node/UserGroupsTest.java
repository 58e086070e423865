package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.node.login.TestIssuer;
import io.gofka.platform.security.audit.AuditLines;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Staff may do everything with all topics, and guests nothing with the topic "cards". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@InLongRuns
class UserGroupsTest {
  private static final Set<String> BOTH = Set.of("orders", "cards");

  private final TestIssuer issuer = new TestIssuer();
  private final TestNode node = new TestNode().without("kafka.listeners").with("http.port", 0);
  private final HttpClient http = HttpClient.newHttpClient();
  private Path folder;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    Files.writeString(folder.resolve("password"), "admin-pw");
    node.with("server.data_dir", folder.resolve("data"))
        .withYaml(
            """
            login:
              users: {admin: admin-pw, ann: ann-pw, bob: bob-pw, cem: cem-pw}
              oauth: {issuer: "%s", audience: kafka, groups_claim: realm_access.roles}
            kafka:
              listeners: SASL_PLAINTEXT://127.0.0.1:0
              authorizer.class.name: StandardAuthorizer
              super.users: User:admin;Group:operators
              connection.failed.authentication.delay.ms: 1
              delegation.token.secret.key: token-secret
            """
                .formatted(issuer.url()))
        .start();
    gofka("topics create orders");
    gofka("topics create cards");
    gofka("acls allow Group:staff all --topic orders --topic cards");
    gofka("acls deny Group:guests all --topic cards");
  }

  @AfterAll
  void stop() {
    issuer.close();
    node.close();
  }

  private String gofka(String command) {
    return gofka(0, command);
  }

  private String gofka(int exitCode, String command) {
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(List.of("--bootstrap", node.address(), "--user", "admin"));
    all.addAll(List.of("--password-file", folder.resolve("password").toString()));
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(exitCode, calls.run(all), () -> calls.out + "\n" + calls.err);
    return (calls.out.toString() + calls.err).replace("\r", "").replaceAll(" +\n", "\n");
  }

  private Admin client(String mechanism, String module, String user, String secret, String more) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("security.protocol", "SASL_PLAINTEXT");
    settings.put("sasl.mechanism", mechanism);
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.%sLoginModule required username=\"%s\" password=\"%s\" %s;"
            .formatted(module, user, secret, more));
    if (mechanism.equals("OAUTHBEARER")) {
      settings.put("sasl.login.callback.handler.class", LoginTest.GivenToken.class);
    }
    return Admin.create(node.client(settings));
  }

  private Admin withPassword(String user) {
    return client("SCRAM-SHA-512", "scram.Scram", user, user + "-pw", "");
  }

  private String token(String user, String... groups) {
    var roles = JsonObject.of("roles", new JsonArray(List.of(groups)));
    return issuer.tokenWith(user, JsonObject.of("realm_access", roles));
  }

  private Admin withToken(String user, String... groups) {
    return client("OAUTHBEARER", "oauthbearer.OAuthBearer", "", token(user, groups), "");
  }

  private static Set<String> topics(Admin client) throws Exception {
    Set<String> names = new HashSet<>(client.listTopics().names().get());
    names.retainAll(BOTH);
    return names;
  }

  private static Throwable failure(KafkaFuture<?> refused) {
    return assertThrows(ExecutionException.class, refused::get).getCause();
  }

  private HttpResponse<String> send(String authorization, String method, String path, String body)
      throws Exception {
    return http.send(
        HttpRequest.newBuilder(node.running().page().orElseThrow().resolve(path))
            .timeout(LIMIT)
            .header("Authorization", authorization)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private static String basic(String user) {
    return "Basic "
        + Base64.getEncoder().encodeToString((user + ":" + user + "-pw").getBytes(UTF_8));
  }

  @Test
  void changeOfTheListHoldsOnAnOpenConnectionAndIsAudited() throws Exception {
    try (Admin ann = withPassword("ann");
        AuditLines audit = new AuditLines()) {
      assertEquals(Set.of(), topics(ann));
      gofka("user-groups add staff ann");
      assertEquals(BOTH, topics(ann));
      gofka("user-groups add Group:guests User:ann");
      assertEquals(Set.of("orders"), topics(ann));
      assertInstanceOf(
          TopicAuthorizationException.class, failure(ann.deleteTopics(List.of("cards")).all()));
      assertTrue(gofka("acls list ann").contains("Group:guests"));
      assertTrue(gofka("user-groups list guests --member ann").matches("(?s).*guests +ann\n.*"));

      gofka("user-groups remove guests ann --yes");
      assertEquals(BOTH, topics(ann));
      assertFalse(gofka("acls list ann").contains("Group:guests"));
      assertTrue(gofka(1, "user-groups remove staff nobody --yes").contains("no member 'nobody'"));
      String line =
          "principal=\"User:admin\" host=127.0.0.1 action=\"AlterUserGroups\" target=\"%s\" result=\"OK\"";
      assertEquals(
          List.of(
              line.formatted("add ann to staff"),
              line.formatted("add ann to guests"),
              line.formatted("remove ann from guests")),
          audit.take().stream().filter(it -> it.contains("AlterUserGroups")).toList());
    }
  }

  @Test
  void eachLoginHasTheGroupsOfItsTokenAndThoseOfTheList() throws Exception {
    try (Admin staff = withToken("dora", "/staff");
        Admin guest = withToken("dora", "staff", "guests");
        Admin operator = withToken("dora", "operators", "guests")) {
      assertEquals(BOTH, topics(staff));
      assertEquals(Set.of("orders"), topics(guest));
      assertEquals(BOTH, topics(operator));

      gofka("user-groups add guests dora");
      assertEquals(Set.of("orders"), topics(staff));
      gofka("acls deny Group:guests write --topic orders");
      var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
      Set<AclOperation> operations =
          staff
              .describeTopics(List.of("orders"), options)
              .allTopicNames()
              .get()
              .get("orders")
              .authorizedOperations();
      gofka("acls remove Group:guests write --topic orders --yes");
      assertTrue(operations.contains(AclOperation.READ), operations::toString);
      assertFalse(operations.contains(AclOperation.WRITE), operations::toString);
    }
  }

  @Test
  void tokenWith5000GroupsIsRefusedWithTheReason() {
    String[] groups = IntStream.range(0, 5_000).mapToObj(i -> "team-" + i).toArray(String[]::new);
    try (Admin client = withToken("emil", groups)) {
      Throwable refusal = failure(client.listTopics().names());

      assertInstanceOf(SaslAuthenticationException.class, refusal);
      assertTrue(refusal.getMessage().contains("the token has 5000 groups"), refusal::getMessage);
    }
  }

  @Test
  void delegationTokenEscapesNoDenial() throws Exception {
    gofka("user-groups add staff bob");
    try (Admin bob = withPassword("bob");
        Admin bobByProvider = withToken("bob");
        Admin admin = withPassword("admin")) {
      DelegationToken token = bob.createDelegationToken().delegationToken().get();
      String id = token.tokenInfo().tokenId();
      try (Admin holder =
          client(
              "SCRAM-SHA-512", "scram.Scram", id, token.hmacAsBase64String(), "tokenauth=true")) {
        assertEquals(BOTH, topics(holder));
        gofka("user-groups add guests bob");
        assertEquals(Set.of("orders"), topics(holder));
      }
      var forFay = new CreateDelegationTokenOptions().owner(new KafkaPrincipal("User", "fay"));
      for (KafkaFuture<?> refused :
          List.of(
              bobByProvider.createDelegationToken().delegationToken(),
              bobByProvider.renewDelegationToken(token.hmac()).expiryTimestamp(),
              admin.createDelegationToken(forFay).delegationToken())) {
        assertInstanceOf(UnsupportedByAuthenticationException.class, failure(refused));
      }
      gofka("user-groups add guests fay");
      admin.createDelegationToken(forFay).delegationToken().get();
    }
  }

  @Test
  void registryAndHttpApiFollowTheGroups() throws Exception {
    String schema = JsonObject.of("schema", "\"string\"").encode();
    String path = "/registry/subjects/cards-value/versions";
    String guest = "Bearer " + token("gus", "staff", "guests");
    assertEquals(403, send(guest, "POST", path, schema).statusCode());
    assertEquals(200, send("Bearer " + token("gus", "staff"), "POST", path, schema).statusCode());
    assertEquals("[]", send(guest, "GET", "/registry/subjects", "").body());

    String records = "/api/v1/topics/cards/records";
    String member = "/api/v1/user-groups?user=cem&group=";
    assertEquals(403, send(basic("cem"), "POST", member + "staff", "").statusCode());
    assertEquals(200, send(basic("admin"), "POST", member + "staff", "").statusCode());
    assertEquals(200, send(basic("cem"), "POST", records, "{\"value\":\"v\"}").statusCode());
    assertEquals(200, send(basic("admin"), "POST", member + "guests", "").statusCode());
    assertEquals(403, send(basic("cem"), "POST", records, "{\"value\":\"v\"}").statusCode());

    String question = "/api/v1/permission?user=cem&operation=read&kind=topic&name=cards";
    var answer =
        new JsonObject(send(basic("admin"), "GET", question + "&tokenGroups=eu", "").body());
    assertFalse(answer.getBoolean("allowed"));
    assertEquals(JsonArray.of("eu", "guests", "staff"), answer.getJsonArray("userGroups"));
    assertEquals("Group:guests", answer.getJsonObject("rule").getString("user"));
  }

  @Test
  void checkNamesTheGroupsAndTheAclsThatDecide() {
    gofka("user-groups add staff ida");

    assertEquals(
        """
        User groups: guests, staff
        User:ida may not read topic cards: an ACL denies it.
          Group:guests deny all on topic cards
        User:ida may read topic orders: an ACL allows it.
          Group:staff allow all on topic orders
        User:ida may not read topic other: no ACL allows it.
        """,
        gofka(
            3,
            "acls check ida read --topic orders --topic cards --topic other --token-group guests"));
    assertEquals(
        "User groups: operators\nGroup:operators may alter cluster: Group:operators is in super.users.\n",
        gofka("acls check Group:operators alter --cluster"));
    assertTrue(gofka(1, "acls check ida read --topic a --host shop").contains("an IP address"));
    assertTrue(gofka(2, "acls check ida read --topic a*").contains("single resources"));
  }

  @Test
  void commaInATokenGroupIsRefusedUnlessItIsAPartOfTheName() {
    String check = "acls check uma read --topic cards --token-group ";
    for (String unclear : List.of("staff,guests", "cn=a,dc=b,guests", "guests,cn=a")) {
      assertTrue(gofka(2, check + unclear).contains("--token-group once for each group"), unclear);
    }
    for (String name : List.of("cn=a,dc=b", "cn=a\\,b,dc=c")) {
      assertTrue(gofka(3, check + name).startsWith("User groups: \"" + name + "\"\n"), name);
    }
    assertTrue(gofka(3, check + "\"a,b\"").startsWith("User groups: \"a,b\"\n"));
  }

  @Test
  void aclForNobodyIsWarnedOfAndCanBeRemoved() throws Exception {
    String warning =
        "an ACL for %s applies to nobody, because a principal begins with exactly User: or Group:; write %s";
    Path file =
        Files.writeString(
            folder.resolve("nobody.yaml"),
            "acls:\n- {principal: 'GROUP:eu', deny: read, topic: misspelt}\n");
    String plan = gofka(3, "diff " + file);
    assertTrue(plan.contains("WARNING: " + warning.formatted("GROUP:eu", "Group:eu")), plan);

    String added = gofka("acls deny group:eu read --topic misspelt");
    assertTrue(added.contains("Warning: " + warning.formatted("group:eu", "Group:eu")), added);
    assertFalse(gofka("acls deny Group:nowhere read --topic misspelt").contains("Warning"));

    String rule = "/api/v1/acls?user=user:ann&operation=read&kind=topic&name=misspelt";
    assertEquals(
        JsonObject.of("warning", warning.formatted("user:ann", "User:ann")),
        new JsonObject(send(basic("admin"), "POST", rule, "").body()));

    for (String principal : List.of("group:eu", "Group:nowhere", "user:ann")) {
      gofka("acls remove " + principal + " --yes");
    }
  }

  @Test
  void tokenWithAnotherAudienceOrWithoutAUserNamesTheSetting() throws Exception {
    Map<String, JsonObject> wrongClaims =
        Map.of(
            "login.oauth.audience",
            JsonObject.of("aud", "mail"),
            "login.oauth.claim",
            JsonObject.of("sub", ""));
    for (var wrong : wrongClaims.entrySet()) {
      String bearer = "Bearer " + issuer.tokenWith("uma", wrong.getValue());
      String refusal = send(bearer, "GET", "/registry/subjects", "").body();
      assertTrue(refusal.contains("; check the node's " + wrong.getKey()), refusal);
    }
  }

  @Test
  void clusterFileIsExportedComparedAndApplied() throws IOException {
    gofka("user-groups add shop-eu jo kim");
    gofka("user-groups add shop-old jo");
    String exported = gofka("export --only user-groups=shop-* --owns");
    assertEquals(
        """
        user-groups:
          shop-eu:
            members: [jo, kim]
          shop-old:
            members: [jo]
        owns:
          user-groups: [shop-*]
        """,
        exported);
    Path file = Files.writeString(folder.resolve("cluster.yaml"), exported);
    gofka("diff " + file);

    String changed = exported.replace("kim", "lee").replace("shop-old", "shop-us");
    Files.writeString(file, changed);
    assertTrue(gofka(3, "diff " + file).contains("adds lee"));
    gofka("apply --delete --yes " + file);
    assertEquals(changed, gofka("export --only user-groups=shop-* --owns"));
  }
}
