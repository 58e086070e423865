package io.gofka.dashboard.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.platform.security.acl.AclAuthorizer;
import io.gofka.platform.security.acl.AclIndex;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChaosUsersTest {
  @Test
  void namedUsersAndTheMembersOfNamedGroupsMayCauseFaults() {
    Set<Principal> named = Set.of(Principal.parse("User:ann"), Principal.ofGroup("admins"));
    AclAuthorizer authorizer = new AclAuthorizer(named, false);
    authorizer.use(AclIndex.EMPTY.withListedGroups(Map.of("bob", Set.of("admins"))));
    Permissions permissions = new Permissions(authorizer, Map::of, named);

    assertEquals(
        List.of(true, true, true, false),
        Stream.of(
                Principal.parse("User:ann").withTokenGroups(Set.of("staff")),
                Principal.parse("User:bob"),
                Principal.parse("User:cem").withTokenGroups(Set.of("admins")),
                Principal.parse("User:admins").withTokenGroups(Set.of("ann")))
            .map(user -> new Caller(user, InetAddress.getLoopbackAddress(), permissions))
            .map(Caller::mayCauseFaults)
            .toList());
  }
}
