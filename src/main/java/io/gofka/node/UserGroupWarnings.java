package io.gofka.node;

import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.acl.AclIndex;
import io.gofka.platform.security.group.EmptyGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says when an ACL denies a user group something, and a node can't enforce that. */
final class UserGroupWarnings {
  private static final int MAX_NAMED_GROUPS = 20;

  private final String nodeId;
  private final boolean hasClaim;
  private List<Object> lastInputs = List.of();
  private List<String> told = List.of();

  /**
   * @param hasClaim whether this node takes groups from bearer tokens
   */
  UserGroupWarnings(String nodeId, boolean hasClaim) {
    this.nodeId = nodeId;
    this.hasClaim = hasClaim;
  }

  /** The warnings that are new with this metadata. */
  List<String> after(AclIndex acls, ClusterImage image) {
    Set<String> earlier = new TreeSet<>(Features.nodesWithoutUserGroups(image));
    earlier.remove(nodeId); // The image may have this node's registration from before its upgrade.
    List<Object> inputs = List.of(acls, image.groupsByUser(), earlier);
    if (inputs.equals(lastInputs)) {
      return List.of();
    }
    lastInputs = inputs;
    List<String> denied = acls.deniedGroups();
    List<String> warnings = new ArrayList<>();
    if (!denied.isEmpty() && !earlier.isEmpty()) {
      warnings.add(
          "The nodes %s run an earlier release, which ignores the ACLs that deny the user groups %s. Upgrade these nodes."
              .formatted(earlier, first(new TreeSet<>(denied))));
    }
    Set<String> empty = hasClaim ? Set.of() : EmptyGroups.among(denied, image.groupsByUser());
    if (!empty.isEmpty()) {
      warnings.add(
          "The ACLs that deny the user groups %s apply to nobody on this node. Add members with 'gofka user-groups add', or set login.oauth.groups_claim."
              .formatted(first(empty)));
    }
    List<String> news = new ArrayList<>(warnings);
    news.removeAll(told);
    told = warnings;
    return news;
  }

  private static String first(Set<String> groups) {
    return groups.stream().limit(MAX_NAMED_GROUPS).toList()
        + (groups.size() > MAX_NAMED_GROUPS ? " and more" : "");
  }
}
