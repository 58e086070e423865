package io.gofka.streams.instance;

import io.gofka.client.Position;
import io.gofka.streams.InstanceBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/** What an {@link InstanceBuilder} has been told, but for the place of the state. */
public record InstanceOptions(
    int standbys,
    Optional<String> instanceId,
    Position startAt,
    OptionalLong commitEveryMs,
    int parallelism) {
  InstanceOptions withStandbys(int changed) {
    return new InstanceOptions(changed, instanceId, startAt, commitEveryMs, parallelism);
  }

  InstanceOptions withInstanceId(String changed) {
    return new InstanceOptions(standbys, Optional.of(changed), startAt, commitEveryMs, parallelism);
  }

  InstanceOptions withStartAt(Position changed) {
    return new InstanceOptions(standbys, instanceId, changed, commitEveryMs, parallelism);
  }

  InstanceOptions withCommitEveryMs(long changed) {
    return new InstanceOptions(
        standbys, instanceId, startAt, OptionalLong.of(changed), parallelism);
  }

  InstanceOptions withParallelism(int changed) {
    return new InstanceOptions(standbys, instanceId, startAt, commitEveryMs, changed);
  }
}
