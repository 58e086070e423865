package io.gofka.metadata.decision;

import io.gofka.common.GroupType;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.ImageUpdate;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The features (KIP-584, KIP-1022) that this release supports: {@link #GOFKA_VERSION}, and those of
 * a Kafka 4.4 broker that are implemented, with its ranges, because clients rely on them.
 */
public final class Features {
  /**
   * Which releases of Gofka may run in the cluster. A release that writes what earlier ones can't
   * read does so only from a new level of this feature on.
   *
   * <p>Level 5 admits release 0.5.0 and later ones. A new cluster starts there, and the active
   * controller raises an existing cluster to it. The level is never lowered. For a higher level,
   * see {@link FeatureDecisions#allowing}.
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
   * (KIP-890).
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

  /** The level of {@link #GOFKA_VERSION} that every running node must support. */
  public static final short REQUIRED_GOFKA_VERSION = 5;

  /** What an operator does about a node that lacks {@link #REQUIRED_GOFKA_VERSION}. */
  public static final String UPGRADE_REMEDY =
      "To upgrade a cluster from such a release, go through 0.5.0, or stop the whole cluster and"
          + " start every node with the new release";

  private static final SortedMap<String, VersionRange> SUPPORTED =
      Collections.unmodifiableSortedMap(supportedRanges());

  private Features() {}

  private static SortedMap<String, VersionRange> supportedRanges() {
    SortedMap<String, VersionRange> ranges = new TreeMap<>();
    // From 0, because an active controller of 0.5.0 may keep the cluster at any lower level.
    ranges.put(GOFKA_VERSION, new VersionRange((short) 0, (short) 5));
    ranges.put(METADATA_VERSION, new VersionRange((short) 7, (short) 33)); // 3.3-IV3 to 4.4-IV2
    ranges.put(KRAFT_VERSION, new VersionRange((short) 0, (short) 1));
    ranges.put(ELIGIBLE_LEADER_REPLICAS, new VersionRange((short) 0, (short) 1));
    ranges.put(TRANSACTION_VERSION, new VersionRange((short) 0, (short) 2));
    ranges.put(GROUP_VERSION, new VersionRange((short) 0, (short) 1));
    ranges.put(SHARE_VERSION, new VersionRange((short) 0, (short) 2));
    ranges.put(STREAMS_VERSION, new VersionRange((short) 0, (short) 1));
    return ranges;
  }

  /** Whether the cluster's level refuses the nodes that are {@linkplain #isTooOld too old}. */
  public static boolean hasRequiredLevel(ClusterImage image) {
    return image.featureLevels().getOrDefault(GOFKA_VERSION, (short) 0) >= REQUIRED_GOFKA_VERSION;
  }

  /**
   * Whether these are the features of a release before 0.5.0. Such a registration stays in the
   * metadata until its node returns with a later release, or is unregistered.
   */
  public static boolean isTooOld(Map<String, VersionRange> features) {
    return lacks(features, REQUIRED_GOFKA_VERSION);
  }

  /** Whether this process is a controller that the cluster's level has come to exclude. */
  public static boolean excludesController(ClusterImage image, UUID incarnationId) {
    return hasRequiredLevel(image)
        && image.controllers().values().stream()
            .anyMatch(
                node -> node.incarnationId().equals(incarnationId) && isTooOld(node.features()));
  }

  /** Whether a registered broker or controller, running or not, lacks this level. */
  public static boolean anyNodeLacks(ClusterImage image, short gofkaVersion) {
    return image.brokers().values().stream().anyMatch(node -> lacks(node.features(), gofkaVersion))
        || image.controllers().values().stream()
            .anyMatch(node -> lacks(node.features(), gofkaVersion));
  }

  /** False for a registration without features, which says nothing about a release. */
  public static boolean lacks(Map<String, VersionRange> features, short gofkaVersion) {
    VersionRange range = features.get(GOFKA_VERSION);
    return !features.isEmpty() && (range == null || range.max() < gofkaVersion);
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
