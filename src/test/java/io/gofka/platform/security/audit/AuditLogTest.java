package io.gofka.platform.security.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditLogTest {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final List<String> lines = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final AuditLog log = new AuditLog((delayMs, action) -> timers.add(action), lines::add);

  private static AuditEntry by(String principal) {
    return new AuditEntry(principal, HERE, "Fetch", "", "denied");
  }

  @Test
  void nameCanEndNeitherItsFieldNorTheLine() {
    log.refused(by("User:a\" result=\"OK\\\n" + (char) 0x1b + (char) 0x2028 + (char) 0x202e + "ü"));
    assertEquals(
        List.of(
            "principal=\"User:a\\\" result=\\\"OK\\\\\\u000a\\u001b\\u2028\\u202eü\" host="
                + HERE.getHostAddress()
                + " action=\"Fetch\" result=\"denied\""),
        lines);
  }

  @Test
  void longNamesAndListsAreShortened() {
    String huge = "x".repeat(32_000);
    String names = AuditEntry.list(Collections.nCopies(1_000, huge), name -> name);
    log.changed(new AuditEntry(huge, HERE, "CreateTopics", names, "OK"));
    assertTrue(lines.get(0).length() < 2_500, lines.get(0));
    assertTrue(lines.get(0).endsWith("x... and 994 more\" result=\"OK\""), lines.get(0));
    assertTrue(AuditEntry.list(Collections.nCopies(25, "a"), a -> a).endsWith("a and 5 more"));
  }

  @Test
  void floodOfOneClientHidesNeitherOthersNorChangesAndIsCounted() {
    for (int i = 0; i < 1_000; i++) {
      log.refused(by("User:eve"));
    }
    log.refused(by("User:bob"));
    log.changed(by("User:eve"));
    assertEquals(AuditLog.MAX_LINES_PER_CLIENT + 2, lines.size());
    lines.clear();
    assertEquals(1, timers.size());
    timers.remove(0).run();
    log.refused(by("User:eve"));
    assertEquals(
        List.of(
            "950 more refused requests and failed logins were not logged", by("User:eve").line()),
        lines);
    assertEquals(1, timers.size());
  }

  @Test
  void changingNamesDoNotEscapeTheLimits() {
    for (int i = 0; i < 1_000; i++) {
      log.loginFailed("user" + i, HERE, "PLAIN", "unknown user");
    }
    assertEquals(AuditLog.MAX_LINES_PER_CLIENT, lines.size());
    for (int i = 0; i < 1_000; i++) {
      log.refused(by("User:" + i));
    }
    assertEquals(AuditLog.MAX_LINES, lines.size());
  }
}
