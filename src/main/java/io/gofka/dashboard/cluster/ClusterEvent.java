package io.gofka.dashboard.cluster;

import io.vertx.core.json.JsonObject;

/**
 * Something that has happened in the cluster.
 *
 * @param number increases by one with each event that this node knows
 * @param atMs in milliseconds since 1970
 * @param text one sentence for people
 * @param about what it concerns, for programs: {@code node}, {@code topic}, {@code partition},
 *     {@code term} and others, depending on the type
 */
public record ClusterEvent(
    long number, long atMs, Type type, Level level, String text, JsonObject about) {
  /** An event about partitions takes in more of them until none has come for this time. */
  public static final long GROWS_MS = 3_000;

  /** How much it matters. */
  public enum Level {
    INFO,
    /** Something is well again. */
    OK,
    WARN,
    BAD,
    /** Made on purpose. */
    FAULT
  }

  /** What has happened. */
  public enum Type {
    CONTROLLER_ELECTED,
    CONTROLLER_LOST,
    BROKER_REGISTERED,
    BROKER_FENCED,
    BROKER_BACK,
    BROKER_LEFT,
    /** A broker has restarted without the last complete replica of some partitions. */
    DATA_LOST,
    /** A disk has stalled, or has recovered. */
    DISK_CHANGED,
    RECORDS_DAMAGED,
    RECORDS_REPAIRED,
    /** Partitions have other leaders; one event for all that moved at the same time. */
    LEADERS_MOVED,
    LEADERS_LOST,
    COPIES_BEHIND,
    COPIES_IN_SYNC,
    TOPIC_CREATED,
    TOPIC_CHANGED,
    TOPIC_DELETED,
    SETTINGS_CHANGED,
    /** A mirror was created or removed, or a topic of it was stopped or promoted. */
    MIRROR_CHANGED,
    /** A decision of self-balancing. */
    BALANCING,
    GROUP_CHANGED,
    TRANSACTION_HANGS,
    FAULT_BEGUN,
    FAULT_ENDED,
    /** Of a later release. */
    OTHER
  }
}
