package io.gofka.log.partition;

/** Appends to one log that are written together. */
public interface LogWrite {
  /** The log that the write was made for; the partition may have another one when it is written. */
  PartitionLog log();

  LogAppend append();

  /** Wall clock time of the append. */
  long timestampMs();

  /** The records are part of the log. They may not be durable yet. */
  void onWritten();

  /**
   * The disk has failed: the records are not part of the log, and will not be after a restart
   * either.
   */
  void onFailed();

  /**
   * The disk has failed, and the written bytes could not be removed: the records may reappear after
   * a restart.
   */
  void onOutcomeUnknown();

  /** The partition was deleted meanwhile. */
  void onGone();
}
