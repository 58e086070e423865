package io.gofka.system.matrix;

import java.util.Locale;

/** The users of a {@link MatrixCluster}. The consumer comes first, because it changes little. */
enum User {
  /** Has the ACLs of {@code kafka-acls.sh --consumer} for some topics and groups. */
  CONSUMER,

  /** A super user. */
  ADMIN;

  /** The login, and the name in the files of steps. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
