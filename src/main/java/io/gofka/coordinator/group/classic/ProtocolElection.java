package io.gofka.coordinator.group.classic;

import io.gofka.coordinator.group.message.JoinGroup.Protocol;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Chooses the protocol of a classic group, such as the assignor of its consumers. */
final class ProtocolElection {
  private ProtocolElection() {}

  /**
   * Each member votes for its preferred one of the protocols that all of them support. If several
   * have the most votes, the one with the earliest vote is elected.
   */
  static Optional<String> winner(Collection<ClassicMember> members) {
    Set<String> common = common(members);
    Map<String, Integer> votes = new LinkedHashMap<>();
    for (ClassicMember member : members) {
      member.protocols().stream()
          .map(Protocol::name)
          .filter(common::contains)
          .findFirst()
          .ifPresent(name -> votes.merge(name, 1, Integer::sum));
    }
    String elected = null;
    for (Map.Entry<String, Integer> candidate : votes.entrySet()) {
      if (elected == null || candidate.getValue() > votes.get(elected)) {
        elected = candidate.getKey();
      }
    }
    return Optional.ofNullable(elected);
  }

  /** The names of the protocols that all these members support. */
  static Set<String> common(Collection<ClassicMember> members) {
    Set<String> common = null;
    for (ClassicMember member : members) {
      Set<String> names = new HashSet<>();
      member.protocols().forEach(protocol -> names.add(protocol.name()));
      if (common == null) {
        common = names;
      } else {
        common.retainAll(names);
      }
    }
    return common == null ? Set.of() : common;
  }
}
