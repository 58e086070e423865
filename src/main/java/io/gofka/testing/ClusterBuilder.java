package io.gofka.testing;

import io.gofka.local.LocalClusterBuilder;
import java.nio.file.Path;

/** Passes each call to a {@link LocalClusterBuilder}, whose name the jar for tests changes. */
final class ClusterBuilder implements GofkaCluster.Builder {
  private final LocalClusterBuilder local = new LocalClusterBuilder();

  @Override
  public GofkaCluster.Builder nodes(int count) {
    local.nodes(count);
    return this;
  }

  @Override
  public GofkaCluster.Builder topics(String... names) {
    for (String name : names) {
      local.topic(name, 1);
    }
    return this;
  }

  @Override
  public GofkaCluster.Builder topic(String name, int partitions) {
    local.topic(name, partitions);
    return this;
  }

  @Override
  public GofkaCluster.Builder setting(String name, String value) {
    local.setting(name, value);
    return this;
  }

  @Override
  public GofkaCluster.Builder folder(Path place) {
    local.folder(place);
    return this;
  }

  @Override
  public GofkaCluster.Builder port(int first) {
    local.port(first);
    return this;
  }

  @Override
  public GofkaCluster.Builder tls() {
    local.tls();
    return this;
  }

  @Override
  public GofkaCluster.Builder user(String name, String password) {
    local.user(name, password);
    return this;
  }

  @Override
  public GofkaCluster.Builder clusterFile(Path file) {
    local.clusterFile(file);
    return this;
  }

  @Override
  public GofkaCluster start() {
    return new TestCluster(local.start());
  }
}
