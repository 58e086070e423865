package io.gofka.tools.doctor.connection;

import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;

/** Ends the steps of one address at their first failure. */
final class Obstacle extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Finding finding;

  Obstacle(Check check, Cause cause, String text, String remedy) {
    this(Finding.failure(check, cause, text, remedy));
  }

  Obstacle(Finding finding) {
    super(finding.text(), null, false, false);
    this.finding = finding;
  }

  Finding finding() {
    return finding;
  }
}
