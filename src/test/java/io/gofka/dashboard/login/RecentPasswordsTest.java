package io.gofka.dashboard.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Principal;
import io.gofka.platform.security.sasl.LoginResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentPasswordsTest {
  private static final LoginResult RIGHT =
      new LoginResult.Accepted(new Principal("User", "ann"), Long.MAX_VALUE, false, "");

  private final RecentPasswords recent = new RecentPasswords();

  @Test
  void onlyRightPasswordsAreKeptAndOnlyForAWhile() {
    recent.onChecked("right", List.of(), RIGHT, 0);
    recent.onChecked("wrong", List.of(), LoginResult.Refused.because("ann", "wrong"), 0);

    assertEquals(Optional.of(RIGHT), recent.find("right", List.of(), 1));
    assertEquals(Optional.empty(), recent.find("wrong", List.of(), 1));
    assertEquals(Optional.empty(), recent.find("right", List.of(), RecentPasswords.LIFETIME_MS));
  }

  @Test
  void oldestPasswordMakesRoom() {
    for (int i = 0; i <= RecentPasswords.MAX_ENTRIES; i++) {
      recent.onChecked("p" + i, List.of(), RIGHT, 0);
    }

    assertEquals(Optional.empty(), recent.find("p0", List.of(), 0));
    assertEquals(Optional.of(RIGHT), recent.find("p1", List.of(), 0));
  }
}
