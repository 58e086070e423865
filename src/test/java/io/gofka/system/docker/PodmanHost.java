package io.gofka.system.docker;

import static io.gofka.support.Hang.LIMIT_MS;
import static io.gofka.support.Hang.LONG_LIMIT;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.support.Need;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Namespaces in which podman runs as on a machine of its own, without a route to the outside.
 * Bridges, firewall rules, mounts and processes end with them, also if the test's JVM is killed.
 */
final class PodmanHost implements AutoCloseable {
  static final Path SCRIPTS = Path.of("src/test/resources/io/gofka/system/docker").toAbsolutePath();

  private final Path folder;
  private final Process first;

  /**
   * @param store where podman keeps what it makes; only one host at a time may use it
   * @param images another store, whose images podman uses too
   */
  PodmanHost(Path folder, Path store, Optional<Path> images) throws IOException {
    Need.PODMAN.require();
    this.folder = Files.createDirectories(folder);
    Files.createDirectories(folder.resolve("tmp"));
    var command = new ArrayList<>(List.of("unshare", "--net", "--mount", "--pid", "--mount-proc"));
    command.addAll(List.of("--fork", "--kill-child", "bash", SCRIPTS + "/podman-host.sh"));
    command.addAll(List.of(folder.toString(), store.toString()));
    images.ifPresent(path -> command.add(path.toString()));
    Path log = folder.resolve("host.log");
    first =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Await.until(
        "podman's namespaces are ready",
        () -> !first.isAlive() || Files.readString(log).contains("ready"));
    if (!first.isAlive()) {
      throw new AssertionError("no namespaces for podman: " + Files.readString(log));
    }
  }

  /** The command line that runs a command here. */
  List<String> inside(List<String> command) {
    String namespaces = "/proc/" + first.pid() + "/ns/";
    var line =
        new ArrayList<>(
            List.of(
                "nsenter",
                "--net=" + namespaces + "net",
                "--mount=" + namespaces + "mnt",
                "--pid=" + namespaces + "pid_for_children",
                "env",
                "--chdir=" + Path.of("").toAbsolutePath(),
                "--unset=CONTAINER_HOST",
                "--unset=CONTAINER_CONNECTION",
                "CONTAINERS_CONF=" + folder.resolve("containers.conf"),
                "CONTAINERS_STORAGE_CONF=" + folder.resolve("storage.conf"),
                "CONTAINERS_REGISTRIES_CONF=" + folder.resolve("registries.conf"),
                "BUILDAH_RUNTIME=runc",
                "TMPDIR=" + folder.resolve("tmp"),
                // Podman's network needs iptables.
                "PATH=" + System.getenv("PATH") + ":/usr/sbin:/sbin"));
    line.addAll(command);
    return line;
  }

  ForkedProcess.Result call(String... command) {
    return ForkedProcess.run(inside(List.of(command)), LONG_LIMIT);
  }

  String output(String... command) {
    return ContainerEngine.succeeded(List.of(command), call(command));
  }

  @Override
  public void close() {
    try {
      first.getOutputStream().close();
      if (!first.waitFor(LIMIT_MS, MILLISECONDS)) {
        throw new AssertionError("the processes in podman's namespaces don't end");
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while podman's namespaces ended", interrupted);
    }
  }
}
