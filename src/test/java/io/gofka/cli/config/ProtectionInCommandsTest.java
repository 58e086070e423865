package io.gofka.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What commands say about protected topics before the cluster refuses anything. */
@InLongRuns
class ProtectionInCommandsTest {
  private static final String RULE = "gofka.topic.policy.protected.pattern";
  private static final String WAY_OUT = "gofka.topic.policy.unprotected.pattern";

  @RegisterExtension static final TestNode NODE = TestNode.inMemory();

  @TempDir Path files;

  /** Returns the standard output and the standard error. */
  @CanIgnoreReturnValue
  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + NODE.address();
    assertEquals(exitCode, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
    return calls.out + "" + calls.err;
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @AfterEach
  void endTheProtection() {
    gofka(0, "configs set broker all " + RULE + "=none " + WAY_OUT + "=none");
    gofka(0, "configs unset broker all " + RULE + " " + WAY_OUT);
  }

  @Test
  void liftThatHasEndedIsNotTakenForATypoOfTheRule() {
    gofka(0, "configs set broker all " + RULE + "=none " + WAY_OUT + "=none");
    gofka(0, "configs unset broker all " + WAY_OUT);
    assertEquals(
        "'" + WAY_OUT + "' isn't set for all brokers",
        gofka(1, "configs unset broker all " + WAY_OUT).strip());
  }

  @Test
  void applyChangesNothingIfItWouldDeleteAProtectedTopic() throws Exception {
    gofka(0, "topics create pay.old");
    gofka(0, "topics create pay.streams --partitions 1 --config cleanup.policy=compact");
    gofka(0, "configs set broker all " + RULE + "=pay[.].*");
    Path file =
        Files.writeString(
            files.resolve("cluster.yaml"),
            "owns: {topics: [pay.old, pay.streams]}\ntopics: {pay.new: {}}");
    String refusal = gofka(1, "apply " + file + " --delete --yes");
    assertFalse(gofka(0, "topics").contains("pay.new"));
    assertHas("Topic 'pay.old' is protected", refusal);
    assertHas("gofka topics unprotect", gofka(1, "apply " + file + " --delete --dry-run"));

    gofka(0, "configs set broker all " + WAY_OUT + "=pay[.]old");
    gofka(0, "apply " + file + " --delete --yes");
  }

  @Test
  void dryRunsAndRefusalsNameTheWayOutForThisCluster() throws Exception {
    gofka(0, "topics create bank.a");
    gofka(0, "topics create bank.b");
    gofka(0, "configs set broker all " + RULE + "=bank.a");
    Path file = Files.writeString(files.resolve("cluster.yaml"), "owns: {topics: [bank.a]}");
    String lift = "gofka topics unprotect --bootstrap " + NODE.address() + " bank.a";

    assertHas(lift, gofka(0, "topics delete bank.b bank.a --dry-run"));
    assertHas(lift, gofka(3, "records delete bank.a --before latest --dry-run --strict"));
    assertHas(lift, gofka(1, "topics delete bank.a --yes"));
    gofka(0, "produce bank.a " + file);
    assertHas(lift, gofka(1, "records delete bank.a --before latest --yes"));
    assertHas(lift, gofka(1, "configs set topic bank.a retention.ms=1"));
    assertHas(lift, gofka(1, "apply " + file + " --delete --yes"));
    assertFalse(gofka(0, "topics delete bank.b --dry-run --strict").contains("protected"));
  }

  @Test
  void applyLeavesOutWhatCanLoseRecordsIfItKeepsThem() throws Exception {
    gofka(0, "topics create logs.a --config retention.ms=30d");
    gofka(0, "topics create logs.b --config retention.ms=1d");
    String apply =
        "apply "
            + Files.writeString(
                files.resolve("cluster.yaml"),
                """
                topics:
                  logs.a: {settings: {retention.ms: 2d}}
                  logs.b: {settings: {retention.ms: 2d}}
                """);
    String leftOut = "topic logs.a: retention.ms: 30d -> 2d is left out";

    assertHas(leftOut, gofka(0, apply + " --yes --keep-records"));
    String again = gofka(3, apply + " --yes --keep-records --strict");
    assertHas(leftOut, again);
    assertFalse(again.contains("matches"), again);
    assertHas("can't be combined", gofka(2, apply + " --yes --keep-records --delete"));

    String rest = gofka(0, apply + " --yes");
    assertHas("30d -> 2d", rest);
    assertFalse(rest.contains("logs.b"), rest);
  }

  @Test
  void patternThatProtectsNoTopicGetsAWarning() {
    gofka(0, "topics create shop.orders");
    String warning = "=shop* protects no topic";
    assertHas(warning, gofka(0, "configs set broker all " + RULE + "=shop*"));
    assertHas(warning, gofka(0, "doctor"));
    assertFalse(gofka(0, "configs set broker all " + RULE + "=shop.*").contains("Warning"));
  }

  @Test
  void doctorRecommendsProtectionWhileNoRuleIsSet() {
    assertHas(
        "In production, set " + RULE + " for all brokers.",
        gofka(0, "doctor").replaceAll("\\s+", " "));
  }

  @Test
  void doctorNamesTheTopicsWhoseProtectionIsLifted() {
    gofka(0, "topics create mail.in");
    gofka(0, "topics create mail.out");
    gofka(0, "configs set broker all " + RULE + "=mail.* " + WAY_OUT + "=mail.in");
    String found = gofka(0, "doctor").replaceAll("\\s+", " ");
    assertHas("The pattern mail.* protects 1 topic.", found);
    assertHas(WAY_OUT + " lifts the protection of mail.in.", found);

    gofka(0, "topics delete mail.in --yes");
    assertHas(
        "gofka configs unset broker all " + WAY_OUT, gofka(0, "doctor").replaceAll("\\s+", " "));
  }

  @Test
  void refusalToDeleteRecordsNamesTheCleanupPolicy() throws Exception {
    gofka(0, "topics create table");
    gofka(0, "produce table " + Files.writeString(files.resolve("records"), "a\n"));
    gofka(0, "configs set topic table cleanup.policy=compact --yes");
    String refusal = gofka(1, "records delete table --before latest --yes");
    assertHas("has cleanup.policy=compact", refusal);
    assertFalse(refusal.contains("protected"), refusal);
  }

  @Test
  void restoreChecksRecordsForOffsetsAndNamesAWayAroundDamage() throws Exception {
    Path safe = files.resolve("safe");
    gofka(0, "topics create saved --partitions 1");
    gofka(0, "produce saved " + Files.writeString(files.resolve("records"), "a\nb\n"));
    gofka(0, "groups reset billing --topic saved --to latest --yes");
    gofka(0, "backup run " + safe + " --topics saved");
    gofka(0, "topics delete saved --yes");
    assertHas(
        "retention.bytes=-1 --bootstrap " + NODE.address(),
        gofka(0, "backup restore " + safe + " --yes"));
    gofka(0, "groups delete billing --yes");
    assertHas("offsets of 1 group", gofka(0, "backup restore " + safe + " --group billing --yes"));

    try (var all = Files.walk(safe)) {
      Files.writeString(
          all.filter(it -> it.toString().endsWith(".pack")).findAny().orElseThrow(), "x");
    }
    String damaged = gofka(1, "backup restore " + safe + " --topic saved --as copy --yes");
    assertHas("an earlier point with --at", damaged);
    assertFalse(damaged.contains("repeat the command"), damaged);
    gofka(
        0, damaged.replaceFirst("(?s).*`gofka (mirror remove \\S+ --delete-topics).*", "$1 --yes"));
  }
}
