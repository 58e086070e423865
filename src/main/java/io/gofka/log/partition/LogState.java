package io.gofka.log.partition;

import io.gofka.log.disk.LogCorruptException;
import java.util.Set;

/**
 * What may be done with a partition's log. A disk failure affects only the partition that it
 * happened to:
 *
 * <ul>
 *   <li>OPENING → SERVING: recovery is complete;
 *   <li>OPENING → UNOPENED: the disk has failed during recovery; after a successful retry, SERVING;
 *   <li>SERVING → WRITES_REFUSED: a write, sync, open or rename has failed. Reads continue. When
 *       the log is repaired and its directory accepts writes again, SERVING;
 *   <li>WRITES_REFUSED → FULL: the log is repaired, but its directory has no space for records.
 *       They can be read and deleted. When there is space, SERVING; after another failure,
 *       WRITES_REFUSED;
 *   <li>SERVING, WRITES_REFUSED or FULL → UNOPENED: the log was truncated or moved to another
 *       directory, but could not be opened afterwards;
 *   <li>each of these → OFFLINE until the next start: the log is damaged, see {@link
 *       LogCorruptException}, or its state is uncertain after an unexpected exception;
 *   <li>OFFLINE → UNOPENED: a damaged log is set aside, and copied again;
 *   <li>each → GONE: the partition no longer belongs to this shard.
 * </ul>
 *
 * {@code ShardPartition.become} is the only way to change the state.
 */
public enum LogState {
  /** No log yet: appends wait. */
  OPENING,
  SERVING,
  WRITES_REFUSED,
  /** Everything is in order, except that the disk is full. */
  FULL,
  /** Nothing is served: KAFKA_STORAGE_ERROR. */
  UNOPENED,
  /** Nothing is served: KAFKA_STORAGE_ERROR. */
  OFFLINE,
  GONE;

  public boolean canBecome(LogState next) {
    return switch (this) {
      case OPENING -> Set.of(SERVING, UNOPENED, OFFLINE, GONE).contains(next);
      case UNOPENED -> Set.of(SERVING, OFFLINE, GONE).contains(next);
      case SERVING -> Set.of(WRITES_REFUSED, UNOPENED, OFFLINE, GONE).contains(next);
      case WRITES_REFUSED -> Set.of(SERVING, FULL, UNOPENED, OFFLINE, GONE).contains(next);
      case FULL -> Set.of(SERVING, WRITES_REFUSED, UNOPENED, OFFLINE, GONE).contains(next);
      case OFFLINE -> next == UNOPENED || next == GONE;
      case GONE -> false;
    };
  }

  /** Whether there is a log that can be read. */
  public boolean isReadable() {
    return isWhole() || this == WRITES_REFUSED;
  }

  /** Whether the files match the log in memory, so that they may be changed. */
  public boolean isWhole() {
    return this == SERVING || this == FULL;
  }

  /** Whether the log can be read, but not written. */
  public boolean refusesRecords() {
    return this == WRITES_REFUSED || this == FULL;
  }
}
