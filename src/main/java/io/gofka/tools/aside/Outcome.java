package io.gofka.tools.aside;

/** How the transaction of a record has ended, as far as a set-aside folder shows. */
public enum Outcome {
  /** Also a record outside any transaction. */
  COMMITTED,
  ABORTED,
  /** The folder ends, or is damaged, before the transaction's marker. */
  OPEN
}
