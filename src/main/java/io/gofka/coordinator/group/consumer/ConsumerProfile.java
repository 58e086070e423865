package io.gofka.coordinator.group.consumer;

import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.JoinGroup;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a member of a consumer group has told about itself.
 *
 * @param regex for further topics, in the syntax of RE2
 * @param assignor the one that the member prefers
 * @param classic present for a member that uses the classic protocol
 */
public record ConsumerProfile(
    Profile.Client client,
    int rebalanceTimeoutMs,
    SortedSet<String> topics,
    Optional<String> regex,
    Optional<String> assignor,
    Optional<Classic> classic)
    implements Profile {
  /** What a member of the classic protocol has sent with JoinGroup. */
  public record Classic(int sessionTimeoutMs, List<JoinGroup.Protocol> protocols) {
    public Classic {
      protocols = List.copyOf(protocols);
    }

    /** Empty if the member doesn't support the protocol. */
    public Optional<Bytes> metadata(String protocol) {
      return protocols.stream()
          .filter(own -> own.name().equals(protocol))
          .map(JoinGroup.Protocol::metadata)
          .findFirst();
    }
  }

  public ConsumerProfile {
    topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
  }

  @Override
  public long sizeBytes() {
    long bytes =
        RecordSizes.of(client)
            + RecordSizes.of(topics)
            + RecordSizes.of(List.of(regex.orElse(""), assignor.orElse("")));
    for (JoinGroup.Protocol protocol : classic.map(Classic::protocols).orElse(List.of())) {
      bytes += RecordSizes.of(List.of(protocol.name())) + Long.BYTES + protocol.metadata().size();
    }
    return bytes;
  }

  @Override
  public int numNames() {
    return topics.size() + classic.map(member -> member.protocols().size()).orElse(0);
  }
}
