package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.streams.topology.TopologyDescription;

/** A member of a streams group sends the description of its topology. */
public record UpdateDescription(
    String groupId, String memberId, int topologyEpoch, TopologyDescription description) {}
