package io.gofka.log.partition;

/** What a broker knows of a log besides the log's own files. Asked rarely, and may block. */
public interface LogPast {
  /** Whether the machine may have restarted since the log was last written. */
  boolean mayHaveLostPower();

  /** False if no batch can have this leader epoch yet. */
  boolean mayHaveEpoch(int leaderEpoch);
}
