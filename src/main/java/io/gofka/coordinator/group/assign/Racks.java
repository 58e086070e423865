package io.gofka.coordinator.group.assign;

import io.gofka.coordinator.group.assign.Assignor.Subscriber;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Numbers the racks that have both a broker and a member of the group, starting at 1. */
final class Racks {
  /** For a member without a rack, or in a rack without a broker. No replica is in this rack. */
  static final int NONE = 0;

  private final Map<Integer, Integer> byBroker = new HashMap<>();
  private final int[] byMember;

  Racks(List<Subscriber> members, ClusterImage image) {
    Set<String> withBroker = new HashSet<>();
    image.brokers().values().forEach(broker -> broker.rack().ifPresent(withBroker::add));
    Map<String, Integer> numbers = new HashMap<>();
    byMember = new int[members.size()];
    for (int member = 0; member < byMember.length; member++) {
      Optional<String> rack = members.get(member).rackId().filter(withBroker::contains);
      if (rack.isPresent()) {
        numbers.putIfAbsent(rack.get(), numbers.size() + 1);
        byMember[member] = numbers.get(rack.get());
      }
    }
    for (BrokerImage broker : image.brokers().values()) {
      broker.rack().map(numbers::get).ifPresent(rack -> byBroker.put(broker.id(), rack));
    }
  }

  /** The rack of each of these members. */
  int[] ofMembers(int[] members) {
    int[] racks = new int[members.length];
    Arrays.setAll(racks, i -> byMember[members[i]]);
    return racks;
  }

  /** The racks with a replica of the partition. */
  BitSet ofReplicas(TopicImage topic, int partition) {
    BitSet racks = new BitSet(0);
    if (!byBroker.isEmpty()) {
      for (Integer broker : topic.partitions().get(partition).replicas()) {
        Integer rack = byBroker.get(broker);
        if (rack != null) {
          racks.set(rack);
        }
      }
    }
    return racks;
  }
}
