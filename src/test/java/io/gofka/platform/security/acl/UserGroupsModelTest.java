package io.gofka.platform.security.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.Verdict;
import io.gofka.support.Seeds;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the authorizer with a plain reading of "Permissions" in docs/security.md. */
class UserGroupsModelTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();
  private static final ResourceType TOPIC = ResourceType.TOPIC;

  /** A user and a group share a name, which must not mix them up. */
  private static final List<String> USERS = List.of("ann", "bob", "red");

  private static final List<String> GROUPS = List.of("red", "blue", "green", "/blue");
  private static final List<String> NAMES = List.of("a", "ab", "abc", "b", "*");
  private static final List<String> HOSTS = List.of("*", "*", HERE.getHostAddress(), "10.0.0.1");
  private static final List<Operation> OPERATIONS =
      List.of(Operation.READ, Operation.WRITE, Operation.DESCRIBE, Operation.ALL);

  private static final List<String> PRINCIPALS =
      Stream.of(
              USERS.stream().map(name -> "User:" + name),
              GROUPS.stream().map(name -> "Group:" + name),
              Stream.of("User:*", "Group:*", "Team:red"))
          .flatMap(names -> names)
          .toList();

  /** The rules, without an index. */
  private record Model(
      List<Acl> acls, Map<String, Set<String>> listed, Set<String> superUsers, boolean open) {
    Set<String> groups(Principal user) {
      Set<String> groups = new HashSet<>(listed.getOrDefault(user.name(), Set.of()));
      user.tokenGroups().ifPresent(groups::addAll);
      return groups;
    }

    Set<String> names(Principal user) {
      Set<String> names = new HashSet<>(Set.of("User:" + user.name()));
      groups(user).forEach(group -> names.add("Group:" + group));
      return names;
    }

    boolean isSuperUser(Principal user) {
      return names(user).stream().anyMatch(superUsers::contains);
    }

    Stream<Acl> on(String topic) {
      return acls.stream()
          .filter(acl -> acl.type() == TOPIC)
          .filter(
              acl ->
                  acl.pattern() == PatternType.PREFIXED
                      ? topic.startsWith(acl.name())
                      : acl.name().equals("*") || acl.name().equals(topic));
    }

    Set<Acl> that(Permission permission, Principal user, Operation wanted, String topic) {
      Set<String> names = names(user);
      names.add("User:*");
      if (!groups(user).isEmpty()) {
        names.add("Group:*");
      }
      boolean anyIncludesIt = permission == Permission.ALLOW && wanted == Operation.DESCRIBE;
      return on(topic)
          .filter(acl -> acl.permission() == permission && !acl.host().equals("10.0.0.1"))
          .filter(acl -> names.contains(acl.principal().toString()))
          .filter(
              acl -> anyIncludesIt || acl.operation() == wanted || acl.operation() == Operation.ALL)
          .collect(Collectors.toSet());
    }

    boolean may(Principal user, Operation wanted, String topic) {
      if (isSuperUser(user)) {
        return true;
      }
      if (!that(Permission.DENY, user, wanted, topic).isEmpty()) {
        return false;
      }
      return !that(Permission.ALLOW, user, wanted, topic).isEmpty()
          || (open && on(topic).findAny().isEmpty());
    }

    /** These names stand for all, because no ACL has a "z". */
    boolean maySomewhere(Principal user, Operation wanted) {
      return Stream.of("a", "ab", "abc", "b", "az", "abz", "abcz", "bz", "*z", "z")
          .anyMatch(topic -> may(user, wanted, topic));
    }
  }

  @Test
  void decisionsAndTheirReasonsFollowTheManualWhileAclsAndMembersComeAndGo() {
    for (long seed : Seeds.of(60, 60, 3)) {
      Random random = new Random(seed);
      Set<String> superUsers =
          any(random, List.of(Set.of(), Set.of("User:red"), Set.of("Group:red"), Set.of()));
      Model model = new Model(new ArrayList<>(), new HashMap<>(), superUsers, random.nextBoolean());
      AclAuthorizer authorizer =
          new AclAuthorizer(
              superUsers.stream().map(Principal::parse).collect(Collectors.toSet()), model.open());
      AclIndex index = AclIndex.EMPTY;
      for (int step = 0; step < 100; step++) {
        List<Acl> acls = model.acls();
        Acl acl = random.nextInt(30) < acls.size() ? any(random, acls) : randomAcl(random);
        if (acls.remove(acl)) {
          index = index.minus(acl);
        } else {
          acls.add(acl);
          index = index.plus(acl);
        }
        model.listed().put(any(random, USERS), someGroups(random));
        authorizer.use(index.withListedGroups(Map.copyOf(model.listed())));
        compare(model, authorizer, random, seed);
      }
    }
  }

  private static void compare(Model model, AclAuthorizer authorizer, Random random, long seed) {
    Principal named = new Principal("User", any(random, USERS));
    Principal user = random.nextBoolean() ? named : named.withTokenGroups(someGroups(random));
    Operation wanted = any(random, OPERATIONS.subList(0, 3));
    for (String topic : List.of("a", "ab", "abc", "abz", "b", "z")) {
      Supplier<String> context =
          () ->
              "seed %d: %s"
                  .formatted(seed, List.of(user, user.tokenGroups(), wanted, topic, model));
      boolean allowed = model.may(user, wanted, topic);
      Verdict verdict = authorizer.explain(user, HERE, wanted, TOPIC, topic);
      assertEquals(allowed, authorizer.may(user, HERE, wanted, TOPIC, topic), context);
      assertEquals(allowed, verdict.allowed(), context);
      assertEquals(model.isSuperUser(user), verdict.superUser().isPresent(), context);
      assertEquals(
          model.isSuperUser(user)
              ? Set.of()
              : model.that(allowed ? Permission.ALLOW : Permission.DENY, user, wanted, topic),
          Set.copyOf(verdict.acls()),
          context);
      assertEquals(model.groups(user), authorizer.groupsOf(user), context);
      assertEquals(
          model.maySomewhere(user, wanted),
          authorizer.maySomewhere(user, HERE, wanted, TOPIC),
          context);
    }
  }

  private static Set<String> someGroups(Random random) {
    return GROUPS.stream().filter(group -> random.nextInt(4) == 0).collect(Collectors.toSet());
  }

  private static Acl randomAcl(Random random) {
    return new Acl(
        any(random, List.of(TOPIC, TOPIC, TOPIC, ResourceType.GROUP)),
        any(random, NAMES),
        any(random, List.of(PatternType.values())),
        Principal.parse(any(random, PRINCIPALS)),
        any(random, HOSTS),
        any(random, OPERATIONS),
        any(random, List.of(Permission.ALLOW, Permission.ALLOW, Permission.DENY)));
  }

  private static <T> T any(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
