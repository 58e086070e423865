package io.gofka.streams.instance;

import io.gofka.client.Position;
import io.gofka.streams.InstanceBuilder;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What an {@link InstanceBuilder} has been told, but for the place of the state. */
public record InstanceOptions(
    int standbys,
    Optional<String> instanceId,
    Position startAt,
    OptionalLong commitEveryMs,
    int parallelism,
    Set<String> mayHaveLostState) {
  InstanceOptions withStandbys(int changed) {
    return new InstanceOptions(
        changed, instanceId, startAt, commitEveryMs, parallelism, mayHaveLostState);
  }

  InstanceOptions withInstanceId(String changed) {
    return new InstanceOptions(
        standbys, Optional.of(changed), startAt, commitEveryMs, parallelism, mayHaveLostState);
  }

  InstanceOptions withStartAt(Position changed) {
    return new InstanceOptions(
        standbys, instanceId, changed, commitEveryMs, parallelism, mayHaveLostState);
  }

  InstanceOptions withCommitEveryMs(long changed) {
    return new InstanceOptions(
        standbys, instanceId, startAt, OptionalLong.of(changed), parallelism, mayHaveLostState);
  }

  InstanceOptions withParallelism(int changed) {
    return new InstanceOptions(
        standbys, instanceId, startAt, commitEveryMs, changed, mayHaveLostState);
  }

  InstanceOptions withLostState(String changelog) {
    Set<String> all = new HashSet<>(mayHaveLostState);
    all.add(changelog);
    return new InstanceOptions(
        standbys, instanceId, startAt, commitEveryMs, parallelism, Set.copyOf(all));
  }
}
