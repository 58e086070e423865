package io.gofka.metadata.decision;

import io.gofka.common.GroupType;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The features (KIP-584, KIP-1022) that this release supports: {@link #GOFKA_VERSION}, and those of
 * a Kafka 4.4 broker that are implemented, with its ranges, because clients rely on them.
 */
public final class Features {
  /**
   * Which releases of Gofka may run in the cluster. A release that writes what earlier ones can't
   * read does so only from a new level of this feature on.
   *
   * <p>0: all that speak a version of the protocol between nodes which this release speaks, too. 1:
   * only those that speak version 4 of it. 2: only those that know mirrors and tiered storage. 3:
   * only those that mark the bucket, delay its deletions, validate records against schemas, and
   * know the features of Kafka 4.4. 4: only those that elect leaders by their logs, and protect
   * topics. 5: only those that keep the order of keys in share groups. Levels from 2 on are never
   * lowered.
   *
   * <p>Unlike the other features, it isn't at its highest level in a new cluster, so that its nodes
   * can go back to an earlier release when the other features are lowered.
   */
  public static final String GOFKA_VERSION = ImageUpdate.GOFKA_VERSION;

  /**
   * Kafka's version of the metadata records. Gofka's records have their own format; the level is
   * only reported.
   */
  public static final String METADATA_VERSION = "metadata.version";

  /** 1: controllers can be added and removed (KIP-853). */
  public static final String KRAFT_VERSION = "kraft.version";

  /** 1: eligible leader replicas are kept (KIP-966). */
  public static final String ELIGIBLE_LEADER_REPLICAS = "eligible.leader.replicas.version";

  /**
   * Tells clients which protocol to use; brokers serve both. 0 and 1: producers add partitions to
   * their transactions. 2: brokers do that, and the producer epoch grows with each transaction
   * (KIP-890). See {@link #hasTransactions}.
   */
  public static final String TRANSACTION_VERSION = "transaction.version";

  /** 1: clients may use consumer groups (KIP-848). */
  public static final String GROUP_VERSION = "group.version";

  /** 1: clients may use share groups (KIP-932). 2 is only reported: dead letters work at 1, too. */
  public static final String SHARE_VERSION = "share.version";

  /** 1: clients may use streams groups (KIP-1071). */
  public static final String STREAMS_VERSION = "streams.version";

  /** The first metadata.version that supports eligible leader replicas: 4.0-IV1. */
  static final short FIRST_METADATA_VERSION_WITH_ELR = 23;

  static final short FIRST_GOFKA_VERSION_WITH_MIRRORS = 2;
  static final short FIRST_GOFKA_VERSION_WITH_SOURCE_LOGINS = 3;
  static final short FIRST_GOFKA_VERSION_WITH_MARKS = 3;
  static final short FIRST_GOFKA_VERSION_WITH_VALIDATION = 3;
  static final short FIRST_GOFKA_VERSION_WITH_KAFKA_4_4 = 3;

  /** A new cluster begins no higher than release 0.2.0 can follow, so that its nodes can join. */
  static final Map<String, Short> HIGHEST_FIRST_LEVELS =
      Map.of(METADATA_VERSION, (short) 30, SHARE_VERSION, (short) 1);

  static final short FIRST_GOFKA_VERSION_WITH_TOPIC_POLICY = 3;
  static final short FIRST_GOFKA_VERSION_WITH_PROTECTION = 4;
  static final short FIRST_GOFKA_VERSION_WITH_CORDONS = 3;
  static final short FIRST_GOFKA_VERSION_WITH_BALANCING = 3;
  static final short FIRST_GOFKA_VERSION_WITH_USER_GROUPS = 3;

  static final short FIRST_GOFKA_VERSION_WITH_REMOVALS = 4;
  static final short FIRST_GOFKA_VERSION_WITH_RESTORES = 4;
  static final short FIRST_GOFKA_VERSION_WITH_SHARE_BACKOFF = 4;
  static final short FIRST_GOFKA_VERSION_WITH_KEY_ORDER = 5;

  public static final short FIRST_GOFKA_VERSION_WITH_RECOVERIES = 3;

  private static final SortedMap<String, VersionRange> SUPPORTED =
      Collections.unmodifiableSortedMap(supportedRanges());

  private Features() {}

  private static SortedMap<String, VersionRange> supportedRanges() {
    SortedMap<String, VersionRange> ranges = new TreeMap<>();
    ranges.put(GOFKA_VERSION, new VersionRange((short) 0, FIRST_GOFKA_VERSION_WITH_KEY_ORDER));
    ranges.put(METADATA_VERSION, new VersionRange((short) 7, (short) 33)); // 3.3-IV3 to 4.4-IV2
    ranges.put(KRAFT_VERSION, new VersionRange((short) 0, (short) 1));
    ranges.put(ELIGIBLE_LEADER_REPLICAS, new VersionRange((short) 0, (short) 1));
    ranges.put(TRANSACTION_VERSION, new VersionRange((short) 0, (short) 2));
    ranges.put(GROUP_VERSION, new VersionRange((short) 0, (short) 1));
    ranges.put(SHARE_VERSION, new VersionRange((short) 0, (short) 2));
    ranges.put(STREAMS_VERSION, new VersionRange((short) 0, (short) 1));
    return ranges;
  }

  /**
   * Whether clients may use transactions. That takes a finalized level which keeps out the releases
   * without them: their brokers would write no markers, and lose the offsets of transactions.
   */
  public static boolean hasTransactions(ClusterImage image) {
    return image.featureLevels().containsKey(TRANSACTION_VERSION)
        || image.featureLevels().containsKey(GOFKA_VERSION);
  }

  /** The nodes whose release deletes in the bucket at once, without looking for other clusters. */
  public static Set<String> nodesWithoutMarks(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, FIRST_GOFKA_VERSION_WITH_MARKS);
  }

  /** The nodes whose release ignores the ACLs of user groups. */
  public static Set<String> nodesWithoutUserGroups(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, FIRST_GOFKA_VERSION_WITH_USER_GROUPS);
  }

  /** Whether the cluster has user groups, and the level that they need. Reads all ACLs. */
  public static boolean usesUserGroups(ClusterImage image) {
    short level = image.featureLevels().getOrDefault(GOFKA_VERSION, (short) 0);
    return level >= FIRST_GOFKA_VERSION_WITH_USER_GROUPS
        && (!image.groupsByUser().isEmpty()
            || image.acls().values().stream().anyMatch(acl -> acl.acl().principal().isGroup()));
  }

  /** Whether all nodes close the connections of removed users, and note their cluster files. */
  public static boolean keepsRemovals(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, FIRST_GOFKA_VERSION_WITH_REMOVALS).isEmpty();
  }

  /** Whether all nodes know the settings for schema validation. */
  public static boolean hasValidation(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, FIRST_GOFKA_VERSION_WITH_VALIDATION).isEmpty();
  }

  /** Whether all nodes know {@code max.decompressed.message.bytes}. */
  public static boolean hasRecordLimit(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, FIRST_GOFKA_VERSION_WITH_KAFKA_4_4).isEmpty();
  }

  /** The feature that switches a kind of group on. */
  public static String ofGroups(GroupType type) {
    return switch (type) {
      case CONSUMER -> GROUP_VERSION;
      case SHARE -> SHARE_VERSION;
      case STREAMS -> STREAMS_VERSION;
      case CLASSIC -> throw new IllegalArgumentException("classic groups need no feature");
    };
  }

  /** The supported levels, by feature. */
  public static SortedMap<String, VersionRange> supported() {
    return SUPPORTED;
  }
}
