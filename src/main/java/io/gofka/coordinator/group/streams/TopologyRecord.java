package io.gofka.coordinator.group.streams;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.streams.topology.Topology;
import java.util.Optional;

/** The topology that the first member of a streams group has sent. */
record TopologyRecord(String groupId, Optional<Topology> value) implements EpochRecord {
  @Override
  public GroupType type() {
    return GroupType.STREAMS;
  }

  @Override
  public String text() {
    return value
        .map(
            topology ->
                "topology of epoch "
                    + topology.epoch()
                    + ", subtopologies: "
                    + topology.subtopologies().size())
        .orElse("topology deleted");
  }
}
