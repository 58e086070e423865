package io.gofka.metadata.decision;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.EndedLogins;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.GofkaField.UserRemoval;
import io.gofka.protocol.message.DelegationTokenRemovalRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ScramCredentialRemovalRecord;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the users that one request removes, with their passwords, tokens and connections. */
final class UserRemovals {
  /** A broker that misses more removals than this may keep connections of the first removals. */
  static final int MAX_ENDED_LOGINS = 1_000;

  private final ClusterImage image;
  private final Set<String> principals = new HashSet<>();
  private final List<MetadataRecord> records = new ArrayList<>();

  UserRemovals(ClusterImage image) {
    this.image = image;
  }

  void remove(String user, UserRemoval asked) {
    principals.add("User:" + user);
    for (ScramCredentialImage credential : ScramCredentialImage.of(image, user)) {
      records.add(
          new ScramCredentialRemovalRecord().user(user).mechanism(credential.key().mechanism()));
    }
    if (asked == UserRemoval.LEAVE_GROUPS) {
      leaveGroups(user);
    }
  }

  private void leaveGroups(String user) {
    if (image.groupsByUser().containsKey(user)) {
      for (String group : image.groupsByUser().get(user)) {
        records.add(new UserGroupRecord().group(group).user(user).removed(true));
      }
    }
  }

  List<MetadataRecord> records() {
    if (principals.isEmpty()) {
      return List.of();
    }
    List<MetadataRecord> all = new ArrayList<>(records);
    Set<String> logins = new TreeSet<>();
    principals.forEach(principal -> logins.add(EndedLogins.ofUser(principal)));
    for (DelegationTokenImage token : image.delegationTokens().values()) {
      // Whoever has created a token for another user knows its password.
      if (principals.contains(token.owner()) || principals.contains(token.requester())) {
        all.add(new DelegationTokenRemovalRecord().id(token.id()));
        logins.add(EndedLogins.byTokensOf(token.owner()));
      }
    }
    all.addAll(ending(logins));
    return all;
  }

  private List<MetadataRecord> ending(Set<String> logins) {
    Map<String, Long> earlier = new TreeMap<>();
    EndedLogins.in(image)
        .removals()
        .forEach((key, number) -> earlier.put(key, Long.valueOf(number)));
    String next = Long.toString(earlier.values().stream().max(Long::compare).orElse(0L) + 1);
    earlier.keySet().removeAll(logins);
    List<MetadataRecord> changes = new ArrayList<>();
    earlier.keySet().stream()
        .sorted(Comparator.comparing(earlier::get))
        .limit(Math.max(0, earlier.size() + logins.size() - MAX_ENDED_LOGINS))
        .forEach(key -> changes.add(ToRecord.config(EndedLogins.RESOURCE, key, Optional.empty())));
    logins.forEach(
        key -> changes.add(ToRecord.config(EndedLogins.RESOURCE, key, Optional.of(next))));
    return changes;
  }
}
