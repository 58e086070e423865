package io.gofka.node;

import io.gofka.common.Principal;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.platform.security.acl.AclIndex;
import io.gofka.platform.security.group.EmptyGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Says when an ACL denies a user group something, and a node can't enforce that. */
final class UserGroupWarnings {
  private static final int MAX_NAMES = 20;

  private final boolean hasClaim;
  private final long startedMs;
  private List<Object> lastInputs = List.of();
  private List<String> told = List.of();

  /**
   * @param hasClaim whether this node takes groups from bearer tokens
   * @param startedMs wall-clock time of this node's start
   */
  UserGroupWarnings(boolean hasClaim, long startedMs) {
    this.hasClaim = hasClaim;
    this.startedMs = startedMs;
  }

  /** The warnings that are new with this metadata. */
  List<String> after(AclIndex acls, ClusterImage image) {
    List<Object> inputs = List.of(acls, image.groupsByUser());
    if (inputs.equals(lastInputs)) {
      return List.of();
    }
    lastInputs = inputs;
    List<String> denied = acls.deniedGroups();
    List<String> warnings = new ArrayList<>();
    Set<String> empty = hasClaim ? Set.of() : EmptyGroups.among(denied, image.groupsByUser());
    if (!empty.isEmpty()) {
      warnings.add(
          "The ACLs that deny the user groups %s apply to nobody on this node. Add members with 'gofka user-groups add', or set login.oauth.groups_claim."
              .formatted(first(empty)));
    }
    Set<String> owners = hasClaim && !denied.isEmpty() ? ownersWithoutGroups(image) : Set.of();
    if (!owners.isEmpty()) {
      warnings.add(
          "The delegation tokens of %s log in without groups, so ACLs that deny a user group don't apply to them. If an owner is a user of the identity provider, expire the tokens, or list the owner's groups with 'gofka user-groups add'."
              .formatted(first(owners)));
    }
    List<String> news = new ArrayList<>(warnings);
    news.removeAll(told);
    told = warnings;
    return news;
  }

  /** A user of the identity provider could create a delegation token before the claim was set. */
  private Set<String> ownersWithoutGroups(ClusterImage image) {
    Set<String> owners = new TreeSet<>();
    for (DelegationTokenImage token : image.delegationTokens().values()) {
      if (token.issuedMs() <= startedMs
          && !token.hasExpired(startedMs)
          && !image.knowsUser(Principal.parse(token.owner()).name())) {
        owners.add(token.owner());
      }
    }
    return owners;
  }

  private static String first(Set<String> names) {
    return names.stream().limit(MAX_NAMES).toList() + (names.size() > MAX_NAMES ? " and more" : "");
  }
}
