package io.gofka.mirror.plan;

import io.gofka.common.Uuids;
import io.gofka.platform.security.acl.Acl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What the source has answered. The groups are read before the topics, so that the offsets of a
 * topic that was created again come with its new id.
 *
 * @param topics by name, at least the selected and the mirrored ones. A mirrored topic that is
 *     missing has been deleted; one that the source hides, or on which its brokers disagree, is
 *     there as a failure.
 * @param otherChangelogs the changelogs of Streams that the mirror doesn't select
 */
public record SourceView(
    String clusterId,
    Map<String, Listing<Topic>> topics,
    Listing<Map<String, GroupView>> groups,
    Listing<List<Acl>> acls,
    List<String> otherChangelogs,
    ShareGroupsView shareGroups) {
  public SourceView(
      String clusterId,
      Map<String, Listing<Topic>> topics,
      Listing<Map<String, GroupView>> groups,
      Listing<List<Acl>> acls) {
    this(clusterId, topics, groups, acls, List.of(), ShareGroupsView.NONE);
  }

  SourceView with(ShareGroupsView shares) {
    return new SourceView(clusterId, topics, groups, acls, otherChangelogs, shares);
  }

  /**
   * @param id zero if the source has no topic ids
   */
  public record Topic(UUID id, int partitions, int replicas, Listing<Settings> settings) {
    /** How it shows that this is not the topic that is being copied; empty if nothing does. */
    public Optional<String> recreation(UUID copiedId, int copiedPartitions) {
      if (!id.equals(Uuids.ZERO) && !copiedId.equals(Uuids.ZERO)) {
        return id.equals(copiedId)
            ? Optional.empty()
            : Optional.of(
                "its id is " + Uuids.toBase64(id) + " instead of " + Uuids.toBase64(copiedId));
      }
      return partitions < copiedPartitions
          ? Optional.of("it has " + partitions + " of its " + copiedPartitions + " partitions")
          : Optional.empty();
    }
  }

  /**
   * @param effective all values, wherever they come from; none if the source has no DescribeConfigs
   * @param overridden the names of those that are set for the topic itself
   */
  public record Settings(Map<String, String> effective, Set<String> overridden) {}
}
