package io.gofka.system.badday;

import java.util.Locale;

/** What is missing in a {@link DamagedCluster}. */
enum Situation {
  /** Broker 102 has stopped and is fenced, so its partitions have no leader. */
  OFFLINE,

  /** Broker 102 accepts connections, answers nothing, and still leads its partitions. */
  FROZEN,

  /** The only controller is dead. Both brokers go on. */
  NO_CONTROLLER,

  /** The bucket's server accepts connections, and answers nothing. */
  NO_BUCKET;

  /** The name in the files of steps. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
