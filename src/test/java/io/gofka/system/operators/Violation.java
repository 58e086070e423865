package io.gofka.system.operators;

/** The cluster has broken a promise of the docs. */
final class Violation extends AssertionError {
  enum Rule {
    RECORD_LOST,
    RECORD_UNREADABLE,
    RECORD_NEVER_WRITTEN,
    DELETED_RECORD_VISIBLE,
    UNCOMMITTED_RECORD_VISIBLE,
    OFFSET_REPEATED,
    WRONG_ANSWER,
    COMMAND_FAILED,
    /** A wait has reached its limit, a client has failed, or a node has logged an error. */
    OTHER
  }

  final Rule rule;

  Violation(Rule rule, String message) {
    super(rule + ": " + message);
    this.rule = rule;
  }

  static void unless(boolean holds, Rule rule, String message) {
    if (!holds) {
      throw new Violation(rule, message);
    }
  }
}
