package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a stream thread has told about itself.
 *
 * @param processId the same for all threads of one instance of the application
 * @param endpoint the instance's {@code application.server}
 * @param clientTags only shown; the assignor doesn't use them
 */
public record StreamsProfile(
    Client client,
    int rebalanceTimeoutMs,
    int topologyEpoch,
    String processId,
    Optional<Endpoint> endpoint,
    Map<String, String> clientTags)
    implements Profile {
  /** Where an instance answers interactive queries. The broker never connects to it. */
  public record Endpoint(String host, int port) {}

  /** Numbers and the lengths of lists. */
  private static final int FIXED_BYTES = 32;

  public StreamsProfile {
    clientTags = Collections.unmodifiableSortedMap(new TreeMap<>(clientTags));
  }

  @Override
  public long sizeBytes() {
    return FIXED_BYTES
        + RecordSizes.of(client)
        + RecordSizes.of(List.of(processId, endpoint.map(Endpoint::host).orElse("")))
        + RecordSizes.of(clientTags.keySet())
        + RecordSizes.of(clientTags.values());
  }

  @Override
  public int numNames() {
    return clientTags.size();
  }
}
