package io.gofka.platform.config;

/**
 * Why this release accepts, stores and shows a setting but ignores it. Each reason is the end of a
 * sentence, in the setting's documentation and in a log line at the start.
 */
final class NoEffect {
  static final String THREADS = "Gofka uses one event loop per two cores instead of these threads";
  static final String PURGATORY = "waiting requests are removed as soon as they are answered";
  static final String AT_ONCE = "a failed log directory is reported immediately";
  static final String PUSHED = "leaders push to their followers, which don't fetch";
  static final String OTHER_NODES = "connections between nodes have their own limits";
  static final String OWN_TIMERS = "each transaction is aborted as soon as it has timed out";
  static final String TWO_PHASE = "Kafka has not released the requests for it yet";
  static final String WAITS_FOR_MARKERS =
      "the coordinator answers as soon as the previous transaction has ended";
  static final String PACED_COPIES =
      "throttled replication waits after each piece instead of measuring samples";
  static final String TIERED_STORAGE = "this release keeps all segments on the broker's disk";
  static final String OTHER_METRICS = "Gofka doesn't use Kafka's metrics library";
  static final String GROWING_FILES = "segments and indexes grow as they are written";
  static final String NOT_NEEDED = "Gofka doesn't need it";

  private NoEffect() {}
}
