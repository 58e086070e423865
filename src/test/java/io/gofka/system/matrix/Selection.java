package io.gofka.system.matrix;

import io.gofka.support.Hang;
import io.gofka.system.Step;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** The part of the matrix that runs. The package's description explains the system properties. */
final class Selection {
  /** How long a repeated step may take to have its outcome. */
  static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("gofka.matrix.seconds", Hang.LIMIT.toSeconds()));

  private static final Pattern CELLS = pattern("gofka.matrix.cells");
  private static final Pattern STEPS = pattern("gofka.matrix.steps");

  private Selection() {}

  private static Pattern pattern(String property) {
    return Pattern.compile(System.getProperty(property, ""));
  }

  static boolean has(Release release, User user) {
    return CELLS.matcher(release.word + " " + user.word()).find();
  }

  static boolean has(List<Step> paragraph) {
    return paragraph.stream().anyMatch(step -> STEPS.matcher(step.line()).find());
  }

  static boolean hasAllSteps() {
    return STEPS.pattern().isEmpty();
  }
}
