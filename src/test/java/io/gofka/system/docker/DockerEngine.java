package io.gofka.system.docker;

import io.gofka.support.MachineLock;
import io.gofka.system.process.TestFolders;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The machine's Docker, with base images from its registry. It removes only what the test made. */
final class DockerEngine extends ContainerEngine {
  private final Closeable network = MachineLock.NETWORK.exclusive();

  @Override
  List<String> program() {
    return List.of("docker");
  }

  @Override
  public List<String> onHost(List<String> command) {
    return command;
  }

  @Override
  void build(String name, List<String> options) {
    var words = new ArrayList<>(List.of("build", "--file", "docker/Dockerfile", "--tag", name));
    words.addAll(options);
    words.add(".");
    output(words.toArray(String[]::new));
  }

  @Override
  boolean isHealthy(String container) {
    return new Container(this, container).inspect(".State.Health.Status").equals("healthy");
  }

  @Override
  public void provideSeaweedFs(String name) {
    output("pull", name);
  }

  @Override
  public Map<String, String> api() {
    return Map.of();
  }

  @Override
  public void close() {
    try (network) {
      removeOwn();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void removeOwn() {
    String own = "label=" + label();
    output("ps", "--all", "--quiet", "--filter", own)
        .lines()
        .forEach(id -> output("rm", "--force", "--volumes", id));
    for (String kind : List.of("network", "volume")) {
      output(kind, "ls", "--quiet", "--filter", own).lines().forEach(id -> output(kind, "rm", id));
    }
    TestFolders.delete(folder);
  }
}
