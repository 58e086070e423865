package io.gofka.streams.task;

import io.gofka.streams.topology.Node;

/** Which operators get the changes of tables in one try of a step. The widest choice is first. */
enum Receivers {
  ALL,
  TABLES_AND_THEIR_OUTPUTS,
  TABLES;

  /** For a node that {@linkplain Node#endsTable makes a stream or an output} of a table. */
  boolean include(Node end) {
    return this == ALL || (this == TABLES_AND_THEIR_OUTPUTS && end.writesTo().isPresent());
  }
}
