package io.gofka.cluster.discovery;

import io.gofka.common.ClusterSecret;
import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns members of the Hazelcast cluster, which may say anything, into nodes. */
final class SeenNodes {
  /** Further nodes are ignored. */
  static final int MAX_NODES = 1_000;

  /** Members about which a complaint is remembered, so that it is made only once. */
  private static final int MAX_REFUSED = 1_000;

  /**
   * A member.
   *
   * @param where its address in the Hazelcast cluster
   * @param attributes what it says about itself
   */
  record Member(String where, Map<String, String> attributes) {}

  /**
   * What is new.
   *
   * @param all the nodes to announce; empty when they are the same as before
   * @param found those that weren't among them before
   * @param refused sentences for the log about members that aren't nodes
   */
  record News(Optional<FoundNodes> all, List<FoundNode> found, List<String> refused) {}

  private final FoundNode self;
  private final ClusterSecret secret;
  private final Set<String> refused = new HashSet<>();
  private List<FoundNode> known = List.of();

  /**
   * @param self this node, which is never among those found. Another one of its name may be there.
   */
  SeenNodes(FoundNode self, ClusterSecret secret) {
    this.secret = secret;
    this.self = self;
  }

  /**
   * @param members all members of the cluster in the order in which they joined, which is kept: a
   *     node that moved is there twice for a while, and its new address comes last
   */
  News onMembers(List<Member> members) {
    List<FoundNode> all = new ArrayList<>();
    List<String> complaints = new ArrayList<>();
    for (Member member : members) {
      try {
        FoundNode node = MemberAttributes.read(member.attributes());
        MemberAttributes.requireSignature(member.attributes(), secret);
        if (!isSelf(node) && !all.contains(node) && all.size() < MAX_NODES) {
          all.add(node);
        }
      } catch (IllegalArgumentException nonsense) {
        if (refused.size() < MAX_REFUSED && refused.add(member.where())) {
          complaints.add(member.where() + " is ignored: " + nonsense.getMessage());
        }
      }
    }
    List<FoundNode> found = all.stream().filter(node -> !known.contains(node)).toList();
    boolean same = all.equals(known);
    known = List.copyOf(all);
    return new News(same ? Optional.empty() : Optional.of(new FoundNodes(all)), found, complaints);
  }

  private boolean isSelf(FoundNode node) {
    return node.nodeId().equals(self.nodeId()) && node.address().equals(self.address());
  }
}
