package io.gofka.coordinator.group.share;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A heartbeat of a member of a share group, with which it also joins and leaves. Answered with
 * {@link MemberHeartbeat.Answer}.
 *
 * @param topics empty if they are as in the last heartbeat; the same goes for the client's rack
 * @param startsAtEarliest whether the member's client has that default for topics that the group
 *     hasn't read
 */
public record ShareHeartbeat(
    String groupId,
    String memberId,
    int memberEpoch,
    Profile.Client client,
    Optional<List<String>> topics,
    boolean startsAtEarliest) {
  /** The member claims no partitions, so it never has to confirm a revocation. */
  MemberHeartbeat<PartitionId> beat() {
    return new MemberHeartbeat<>(memberId, memberEpoch, Optional.empty(), Optional.of(Set.of()));
  }

  /** The member's profile after this heartbeat. */
  ShareProfile profile(Optional<ShareProfile> known) {
    Optional<ShareProfile> before = beat().joins() ? Optional.empty() : known;
    Optional<String> rackId =
        client.rackId().or(() -> before.flatMap(was -> was.client().rackId()));
    var now = new Profile.Client(Optional.empty(), rackId, client.clientId(), client.clientHost());
    if (topics.isPresent()) {
      return new ShareProfile(now, new TreeSet<>(topics.get()));
    }
    ShareProfile was = before.orElseThrow();
    return now.equals(was.client()) ? was : new ShareProfile(now, was.topics());
  }
}
