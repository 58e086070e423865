package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerAclKeysTest {
  private static List<String> mistakes(Map<String, String> settings) {
    return BrokerConfigs.validate(settings).stream().map(ConfigError::key).toList();
  }

  @Test
  void superUsersAreSeparatedBySemicolonsBecauseNamesMayHaveCommas() {
    assertEquals(
        Set.of(Principal.parse("User:CN=a,O=b"), Principal.parse("User:bob")),
        BrokerConfig.of(Map.of("super.users", "User:CN=a,O=b; User:bob;")).get(SUPER_USERS));
    assertTrue(BrokerConfigs.check("super.users", "User:alice,User:bob").isPresent());
    assertTrue(BrokerConfigs.check("super.users", "alice").isPresent());
  }

  @Test
  void otherAuthorizersAreRefused() {
    String key = "authorizer.class.name";
    assertEquals(List.of(key), mistakes(Map.of(key, "com.example.Authorizer")));
    assertEquals(List.of(), mistakes(Map.of(key, "StandardAuthorizer", "super.users", "User:a")));
  }

  @Test
  void restrictionsWithoutAnAuthorizerAreRefused() {
    String everyone = "allow.everyone.if.no.acl.found";
    assertEquals(List.of("super.users"), mistakes(Map.of("super.users", "User:alice")));
    assertEquals(List.of(everyone), mistakes(Map.of(everyone, "false")));
    assertEquals(List.of(), mistakes(Map.of(everyone, "true")));
  }
}
