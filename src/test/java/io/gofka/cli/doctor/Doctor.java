package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.tools.doctor.Cause;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of {@code gofka doctor --json} in the test's JVM.
 *
 * @param findings as the JSON has them
 */
record Doctor(int exitCode, List<JsonObject> findings, String output) {
  private static final String OF_CONNECTION =
      "(name|port|tls|login|advertised_addresses|topic|group) .*";
  private static final String SKIPPED = "An earlier step has failed.";

  /** With a timeout that only ends a hang. */
  static Doctor at(String address, String... options) {
    List<String> all = new ArrayList<>(List.of("-b", address, "--timeout", "600"));
    all.addAll(List.of(options));
    return run(all);
  }

  static Doctor run(List<String> options) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(Stream.concat(Stream.of("doctor", "--json"), options.stream()).toList());
    String output = calls.out.toString() + calls.err;
    assertTrue(output.contains("findings"), output);
    return new Doctor(code, findingsIn(new JsonObject(calls.out.toString())), output);
  }

  static List<JsonObject> findingsIn(JsonObject diagnosis) {
    return diagnosis.getJsonArray("findings").stream().map(JsonObject.class::cast).toList();
  }

  /** Such as {@code tls failure TLS_REQUIRED}. */
  static String line(JsonObject finding) {
    return (finding.getString("check")
            + " "
            + finding.getString("status")
            + " "
            + finding.getString("cause", ""))
        .strip();
  }

  /** The findings that aren't ok. */
  List<String> problems() {
    return findings.stream().map(Doctor::line).filter(line -> !line.endsWith(" ok")).toList();
  }

  /**
   * Asserts that the connection has this one failure, and that no later step of it is checked. The
   * cluster must be checked only if the client has reached its brokers.
   *
   * @param told parts of the failure's text or remedy
   */
  void assertStopsAt(String check, Cause cause, String... told) {
    List<String> lines = findings.stream().map(Doctor::line).toList();
    int at = lines.indexOf(check + " failure " + cause);
    assertTrue(at >= 0, output);
    assertTrue(lines.subList(0, at).stream().allMatch(line -> line.endsWith(" ok")), output);
    boolean reachesBrokers = check.equals("topic") || check.equals("group");
    for (JsonObject later : findings.subList(at + 1, findings.size())) {
      boolean isChecked = reachesBrokers && !line(later).matches(OF_CONNECTION);
      assertEquals(!isChecked, later.getString("text").equals(SKIPPED), output);
    }
    String words = findings.get(at).getString("text") + " " + findings.get(at).getString("remedy");
    for (String part : told) {
      assertTrue(words.contains(part), words);
    }
    assertEquals(1, exitCode, output);
  }

  /** Asserts that every step of the connection is ok, except for these. */
  Doctor assertConnects(String... problems) {
    assertEquals(
        List.of(problems),
        problems().stream().filter(line -> line.matches(OF_CONNECTION)).toList(),
        output);
    assertNotEquals(1, exitCode, output);
    return this;
  }

  /** The texts of a check's findings. */
  String text(String check) {
    return joined(check, "text");
  }

  /** The remedies of a check's findings. */
  String remedy(String check) {
    return joined(check, "remedy");
  }

  private String joined(String check, String field) {
    return findings.stream()
        .filter(finding -> finding.getString("check").equals(check))
        .map(finding -> finding.getString(field))
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" "));
  }
}
