package io.gofka.system.docker;

import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Podman on a {@link PodmanHost}, with an empty store and the images of {@link PodmanImages}. */
final class PodmanEngine extends ContainerEngine {
  private static final String SOCKET = "/run/podman-test.sock";

  /** Podman leaves the schedule of health checks to systemd, which the host doesn't have. */
  private static final String HEALTH_TIMER =
      """
      while sleep 1; do
        for id in $(podman ps --quiet --filter health=starting --filter health=unhealthy); do
          podman healthcheck run "$id"
        done
      done
      """;

  private final PodmanHost host;
  private final List<ForkedProcess> services = new ArrayList<>();

  PodmanEngine() throws IOException {
    // Podman refuses another store without these folders.
    for (String part : List.of("overlay/l", "overlay-images", "overlay-layers")) {
      Files.createDirectories(PodmanImages.STORE.resolve(part));
    }
    host =
        new PodmanHost(
            folder.resolve("host"), folder.resolve("store"), Optional.of(PodmanImages.STORE));
  }

  @Override
  String program() {
    return "podman";
  }

  @Override
  public List<String> onHost(List<String> command) {
    return host.inside(command);
  }

  @Override
  void build(String name, List<String> options) throws IOException {
    PodmanImages.build(name, options);
  }

  @Override
  boolean isHealthy(String container) {
    return call("healthcheck", "run", container).exitCode() == 0;
  }

  @Override
  public void provideSeaweedFs(String name) throws IOException {
    PodmanImages.seaweedFs(name);
  }

  @Override
  public Map<String, String> api() {
    if (services.isEmpty()) {
      var service = List.of("podman", "system", "service", "--time=0", "unix://" + SOCKET);
      services.add(startOnHost(service, Map.of(), null));
      services.add(startOnHost(List.of("sh", "-c", HEALTH_TIMER), Map.of(), null));
      Await.slowlyUntil(
          () -> "podman's API is open: " + services.get(0).err(),
          () -> host.call("test", "-S", SOCKET).exitCode() == 0);
    }
    return Map.of(
        "DOCKER_HOST",
        "unix://" + SOCKET,
        "DOCKER_CONTEXT",
        "",
        "DOCKER_CONFIG",
        folder.resolve("docker").toString());
  }

  @Override
  public void close() {
    try (host) {
      output("rm", "--all", "--force", "--time=0"); // Control groups would outlast the host.
    }
    TestFolders.delete(folder);
  }
}
