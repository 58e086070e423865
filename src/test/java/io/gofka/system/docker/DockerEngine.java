package io.gofka.system.docker;

import io.gofka.system.process.TestFolders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The machine's Docker, with base images from its registry. Only the test's own is removed. */
final class DockerEngine extends ContainerEngine {

  @Override
  String program() {
    return "docker";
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
