package io.gofka.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrincipalTextTest {
  private static final Principal ANN = Principal.parse("User:CN=ann: +%");

  @Test
  void groupsWithAnyCharactersArrive() {
    Principal member = ANN.withTokenGroups(Set.of("a:b", "/ü %41+", "\n"));

    assertEquals(member, PrincipalText.read(PrincipalText.write(member)));
  }
}
