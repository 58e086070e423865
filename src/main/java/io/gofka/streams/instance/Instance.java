package io.gofka.streams.instance;

import io.gofka.streams.RunningStreams;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Threads;
import io.gofka.streams.topology.Topology;

/** One instance of an application. */
public final class Instance {
  private Instance() {}

  /**
   * From any thread. The instance closes {@code access} and its store when it ends. Its {@code
   * close()} waits only where {@link Threads#mayWait}.
   */
  @SuppressWarnings("DoNotCallSuggester")
  public static RunningStreams start(
      Topology topology,
      InstanceOptions options,
      ClusterAccess access,
      Threads threads,
      StoreOpener store) {
    throw new UnsupportedOperationException();
  }
}
