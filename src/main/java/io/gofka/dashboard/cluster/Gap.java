package io.gofka.dashboard.cluster;

/**
 * Why a {@link Cluster} doesn't know a part of its state. A view must show neither zero nor health
 * for such a part.
 *
 * @param why whole sentences for people
 */
public record Gap(Kind kind, String why) {
  public static final Gap PENDING = new Gap(Kind.PENDING, "The cluster has not answered yet.");

  /** What can be unknown. */
  public enum Part {
    /** Brokers, topics, leaders and ISRs. With a gap here, all other parts are outdated, too. */
    METADATA,
    /** The controllers, and which of them is active. */
    QUORUM,
    /** The first and the end offsets of partitions. */
    OFFSETS,
    /** The records that partitions get each second. */
    RATES,
    /** The sizes of partitions, and the brokers' disks. */
    SIZES,
    GROUPS,
    TRANSACTIONS,
    /** The settings of topics; {@link Cluster#knowsSettings} tells it for one topic. */
    SETTINGS,
    ACLS,
    /** The users with SCRAM passwords. */
    USERS,
    QUOTAS,
    /**
     * What nodes tell only each other: byte rates, latency, connections, processes, the followers'
     * log ends, elections, commit times, the history of groups, mirrors and tiers.
     */
    INTERNALS
  }

  /** The cause. */
  public enum Kind {
    /** The first answer is on its way. */
    PENDING,
    /** What is shown is current, but something is missing. */
    PARTIAL,
    /** A request has failed or is overdue. What is shown is outdated. */
    FAILED,
    /** The user lacks a permission. */
    FORBIDDEN,
    /** The brokers lack the API, or have switched the feature off. */
    UNSUPPORTED
  }
}
