package io.gofka.bench.streams;

import java.time.Duration;

/** What both libraries compute; the queries of Nexmark are in brackets. */
public enum Workload {
  /** Bids in euros, of every second auction (q1, q2). */
  CONVERT,
  /** Bids per auction, of a million auctions. */
  COUNT,
  /** The same, of 10,000 auctions. */
  COUNT_FEW,
  /** Each bid with its bidder, from a table of 100,000 persons (q13). */
  TABLE_JOIN,
  /** Bids per auction in tumbling windows, final results. */
  TUMBLING,
  /** Each auction with its seller (q3). */
  FOREIGN_KEY,
  /** Bids per auction in hopping windows, final results (q5). */
  HOPPING,
  /** Bids per session of a bidder, final results (q11). */
  SESSIONS,
  /** New persons and the auctions that they open soon after (q8). */
  JOIN,
  /** A call to another service for each bid. */
  CALLS,
  /** Keeps the last value of each key, and writes its price. */
  LAST_VALUE,
  /** Bids by bidder, through a repartition topic. */
  KEY_BY,
  /** Bids by bidder, and by auction again. */
  KEY_BY_TWICE,
  /** Bids by bidder, each looked up in a table that doesn't change. */
  KEY_BY_AND_JOIN,
  /** Bids as they are. */
  COPY;

  public static final int PARTITIONS = 6;

  /** The size of a window, the gap of a session, and the reach of a join. */
  static final Duration WINDOW = Duration.ofSeconds(10);

  static final Duration HOP = Duration.ofSeconds(2);
  static final Duration GRACE = Duration.ofSeconds(1);
  static final Duration CALL = Duration.ofMillis(10);

  /** Empty ones. */
  public Results results() {
    return new Results(
        this == COUNT || this == COUNT_FEW || this == FOREIGN_KEY || this == LAST_VALUE);
  }
}
