package io.gofka.platform.security.acl;

import static io.gofka.platform.security.Operation.DESCRIBE;
import static io.gofka.platform.security.Operation.READ;
import static io.gofka.platform.security.Operation.WRITE;
import static io.gofka.platform.security.ResourceType.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.metadata.image.AclImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.support.InLongRuns;
import io.gofka.support.ThreadWork;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclAuthorizerTest {
  private static final Principal ADMIN = Principal.parse("User:admin");
  private static final Principal ALICE = Principal.parse("User:alice");
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private static final List<String> NAMES = List.of("a", "ab", "abc", "abd", "b", "ba", "*");
  private static final List<Principal> PRINCIPALS =
      List.of(ALICE, Principal.parse("Team:alice"), Acl.EVERYBODY, Principal.parse("Team:*"));

  private static Acl acl(Permission permission, Principal who, Operation operation, String name) {
    boolean prefixed = name.endsWith("-");
    PatternType pattern = prefixed ? PatternType.PREFIXED : PatternType.LITERAL;
    return new Acl(TOPIC, name, pattern, who, "*", operation, permission);
  }

  @Test
  void onlySuperUsersMayDoAnythingBeforeTheAclsAreKnown() {
    AclAuthorizer open = new AclAuthorizer(Set.of(ADMIN), true);
    assertTrue(open.may(ADMIN, HERE, READ, TOPIC, "a"));
    assertFalse(open.may(ALICE, HERE, READ, TOPIC, "a"));
    assertFalse(open.maySomewhere(ALICE, HERE, WRITE, TOPIC));
    open.use(AclIndex.EMPTY);
    assertTrue(open.may(ALICE, HERE, READ, TOPIC, "a"));
    assertTrue(open.maySomewhere(ALICE, HERE, WRITE, TOPIC));
  }

  @Test
  void denialWinsButImpliesNoOtherDenialAndSparesSuperUsers() {
    AclAuthorizer authorizer = new AclAuthorizer(Set.of(ADMIN), false);
    authorizer.use(
        AclIndex.EMPTY
            .plus(acl(Permission.ALLOW, ALICE, READ, "shop-cards"))
            .plus(acl(Permission.DENY, Acl.EVERYBODY, READ, "shop-")));
    assertFalse(authorizer.may(ALICE, HERE, READ, TOPIC, "shop-cards"));
    assertTrue(authorizer.may(ALICE, HERE, DESCRIBE, TOPIC, "shop-cards"));
    assertTrue(authorizer.may(ADMIN, HERE, READ, TOPIC, "shop-cards"));
  }

  /** Kafka 4.3 differs: there, such a name escapes the wildcard. */
  @Test
  void wildcardAlsoAppliesToNamesThatBeginWithAnAsterisk() {
    AclAuthorizer authorizer = new AclAuthorizer(Set.of(), true);
    authorizer.use(AclIndex.EMPTY.plus(acl(Permission.DENY, ALICE, READ, "*")));
    assertFalse(authorizer.may(ALICE, HERE, READ, TOPIC, "*a"));
  }

  /** With a search through all ACLs, this would take 10^10 comparisons. */
  @Test
  @InLongRuns
  void eachOfAHundredThousandAclsIsFound() {
    ThreadWork work = ThreadWork.start();
    int count = 100_000;
    AclIndex index = AclIndex.EMPTY;
    for (int i = 0; i < count; i++) {
      index = index.plus(acl(Permission.ALLOW, ALICE, READ, "team" + i + (i % 2 == 0 ? "-" : "")));
    }
    AclAuthorizer authorizer = new AclAuthorizer(Set.of(), false);
    authorizer.use(index);
    for (int i = 0; i < count; i++) {
      assertEquals(i % 2 == 0, authorizer.may(ALICE, HERE, READ, TOPIC, "team" + i + "-orders"));
      assertEquals(i % 2 == 1, authorizer.may(ALICE, HERE, READ, TOPIC, "team" + i));
    }
    work.assertProcessorTimeBelow(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void decisionsAreThoseOfKafkaWhileRandomAclsComeAndGo(boolean open) throws Exception {
    Random random = new Random(1);
    AclAuthorizer ours = new AclAuthorizer(Set.of(), open);
    try (StandardAuthorizer kafka = new StandardAuthorizer();
        Metrics metrics = new Metrics()) {
      kafka.configure(Map.of("allow.everyone.if.no.acl.found", Boolean.toString(open)));
      kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
      kafka.completeInitialLoad();
      List<Acl> acls = new ArrayList<>();
      AclIndex index = AclIndex.EMPTY;
      for (int step = 0; step < 1_000; step++) {
        Acl acl = random.nextInt(30) < acls.size() ? any(random, acls) : randomAcl(random);
        if (acls.remove(acl)) {
          index = index.minus(acl);
          kafka.removeAcl(id(acl));
        } else {
          acls.add(acl);
          index = index.plus(acl);
          kafka.addAcl(id(acl), forKafka(acl));
        }
        ours.use(index);
        assertSameDecisions(ours, kafka, random, acls);
      }
      assertTrue(acls.stream().reduce(index, AclIndex::minus, (one, other) -> one).isEmpty());
    }
  }

  private static void assertSameDecisions(
      AclAuthorizer ours, StandardAuthorizer kafka, Random random, List<Acl> acls) {
    Principal who = any(random, PRINCIPALS.subList(0, 2));
    RequestContext client = context(who);
    for (String name : NAMES) {
      Operation operation = any(random, TOPIC.operations().stream().sorted().toList());
      var resource = new ResourcePattern(forKafka(TOPIC), name, forKafka(PatternType.LITERAL));
      var action = new Action(AclOperation.fromCode(operation.code()), resource, 1, false, false);
      assertEquals(
          kafka.authorize(client, List.of(action)).get(0) == AuthorizationResult.ALLOWED,
          ours.may(who, HERE, operation, TOPIC, name),
          () -> who + " " + operation + " " + name + " with " + acls);
    }
    assertEquals(
        kafka.authorizeByResourceType(client, AclOperation.WRITE, forKafka(TOPIC))
            == AuthorizationResult.ALLOWED,
        ours.maySomewhere(who, HERE, WRITE, TOPIC),
        () -> who + " somewhere with " + acls);
  }

  private static Acl randomAcl(Random random) {
    return new Acl(
        any(random, List.of(TOPIC, TOPIC, TOPIC, ResourceType.GROUP)),
        any(random, NAMES),
        any(random, List.of(PatternType.values())),
        any(random, PRINCIPALS),
        any(random, List.of("*", "*", HERE.getHostAddress(), "another host")),
        any(random, List.of(Operation.ALL, WRITE, any(random, List.of(Operation.values())))),
        any(random, List.of(Permission.values())));
  }

  private static <T> T any(Random random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Uuid id(Acl acl) {
    UUID id = AclImage.of(acl).id();
    return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }

  private static StandardAcl forKafka(Acl acl) {
    return new StandardAcl(
        forKafka(acl.type()),
        acl.name(),
        forKafka(acl.pattern()),
        acl.principal().toString(),
        acl.host(),
        AclOperation.fromCode(acl.operation().code()),
        AclPermissionType.fromCode(acl.permission().code()));
  }

  private static org.apache.kafka.common.resource.ResourceType forKafka(ResourceType type) {
    return org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
  }

  private static org.apache.kafka.common.resource.PatternType forKafka(PatternType pattern) {
    return org.apache.kafka.common.resource.PatternType.fromCode(pattern.code());
  }

  private static RequestContext context(Principal who) {
    return new RequestContext(
        new RequestHeader(ApiKeys.FETCH, (short) 12, "", 1),
        "",
        HERE,
        new KafkaPrincipal(who.type(), who.name()),
        new ListenerName("PLAINTEXT"),
        SecurityProtocol.PLAINTEXT,
        ClientInformation.EMPTY,
        false);
  }
}
