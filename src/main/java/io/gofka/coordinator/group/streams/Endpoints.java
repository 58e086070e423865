package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.streams.StreamsHeartbeat.EndpointPartitions;
import io.gofka.coordinator.group.streams.StreamsProfile.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Which instance has which partitions, for interactive queries.
 *
 * @param epoch a checksum of the content, 0 for none. A counter would have to be stored: a new
 *     coordinator could reach the number that a member knows with other content.
 */
record Endpoints(int epoch, List<EndpointPartitions> partitions) {
  static final Endpoints NONE = new Endpoints(0, List.of());

  /** The threads of an instance have the same endpoint, and get one entry together. */
  static Endpoints of(
      Collection<Member<StreamsProfile, Task>> members,
      GroupTopology topology,
      ClusterImage image) {
    Map<Endpoint, List<Task>> tasks =
        new TreeMap<>(Comparator.comparing(Endpoint::host).thenComparingInt(Endpoint::port));
    for (Member<StreamsProfile, Task> member : members) {
      member
          .profile()
          .endpoint()
          .ifPresent(
              endpoint ->
                  tasks
                      .computeIfAbsent(endpoint, first -> new ArrayList<>())
                      .addAll(member.current().assigned().keySet()));
    }
    List<EndpointPartitions> partitions = new ArrayList<>();
    tasks.forEach(
        (endpoint, its) ->
            partitions.add(
                new EndpointPartitions(
                    endpoint,
                    topology.inputsOf(its, Task.Role.ACTIVE, image),
                    topology.inputsOf(its, Task.Role.STANDBY, image))));
    return partitions.isEmpty()
        ? NONE
        : new Endpoints(checksum(partitions), List.copyOf(partitions));
  }

  private static int checksum(List<EndpointPartitions> partitions) {
    CRC32C crc = new CRC32C();
    crc.update(partitions.toString().getBytes(StandardCharsets.UTF_8));
    return 1 + (int) (crc.getValue() % Integer.MAX_VALUE);
  }
}
