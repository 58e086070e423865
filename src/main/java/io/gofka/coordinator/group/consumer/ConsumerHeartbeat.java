package io.gofka.coordinator.group.consumer;

import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A heartbeat of a member of a consumer group, with which it also joins and leaves. Answered with
 * {@link MemberHeartbeat.Answer}. An empty optional means that the value is as in the last
 * heartbeat.
 *
 * @param regex an empty string ends the subscription by regular expression
 * @param mayDescribe whether the client may describe a topic; called on the coordinator's thread
 */
public record ConsumerHeartbeat(
    String groupId,
    MemberHeartbeat<PartitionId> beat,
    Profile.Client client,
    OptionalInt rebalanceTimeoutMs,
    Optional<List<String>> topics,
    Optional<String> regex,
    Optional<String> assignor,
    Predicate<String> mayDescribe) {
  /** Whether the member tells everything, as it does after an error; it expects the same. */
  public boolean isFull() {
    return beat.joins()
        || (rebalanceTimeoutMs.isPresent()
            && beat.owned().isPresent()
            && (topics.isPresent() || regex.isPresent()));
  }

  /** The member's profile after this heartbeat. */
  ConsumerProfile profile(Optional<ConsumerProfile> known) {
    // A join tells everything: nothing is left of an earlier process with this id.
    Optional<ConsumerProfile> before = beat.joins() ? Optional.empty() : known;
    Optional<Profile.Client> was = before.map(ConsumerProfile::client);
    if (before.isPresent() && saysNothingNew(before.get())) {
      return before.get();
    }
    return new ConsumerProfile(
        new Profile.Client(
            client.instanceId().or(() -> was.flatMap(Profile.Client::instanceId)),
            client.rackId().or(() -> was.flatMap(Profile.Client::rackId)),
            client.clientId(),
            client.clientHost()),
        rebalanceTimeoutMs.orElseGet(() -> before.orElseThrow().rebalanceTimeoutMs()),
        topics
            .<SortedSet<String>>map(TreeSet::new)
            .or(() -> before.map(ConsumerProfile::topics))
            .orElseGet(TreeSet::new),
        regex.or(() -> before.flatMap(ConsumerProfile::regex)).filter(text -> !text.isEmpty()),
        assignor.or(() -> before.flatMap(ConsumerProfile::assignor)),
        Optional.empty());
  }

  private boolean saysNothingNew(ConsumerProfile known) {
    return rebalanceTimeoutMs.isEmpty()
        && topics.isEmpty()
        && regex.isEmpty()
        && assignor.isEmpty()
        && client.rackId().isEmpty()
        && client.clientId().equals(known.client().clientId())
        && client.clientHost().equals(known.client().clientHost());
  }
}
