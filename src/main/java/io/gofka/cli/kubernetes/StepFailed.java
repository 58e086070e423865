package io.gofka.cli.kubernetes;

/** Ends a step of the chart. The message is for the operator, and names the remedy. */
final class StepFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  StepFailed(String message) {
    super(message, null, false, false);
  }
}
