package io.gofka.system.docker;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.Await;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Nodes that run as in containers of one network: each has its own address and mounts, knows the
 * others by name, and finds {@code /var/lib} empty but for its volumes. Needs root and iproute2.
 */
public final class IsolatedContainers implements AutoCloseable {

  /** Takes the file of hosts, then pairs of a folder and its place, then -- and the command. */
  private static final String MOUNT =
      """
      set -e
      mount --bind "$1" /etc/hosts; shift
      mount -t tmpfs none /var/lib
      while [ "$1" != -- ]; do mkdir -p "$1" "$2"; mount --bind "$1" "$2"; shift 2; done
      shift; mkdir -p /var/lib/gofka; cd /var/lib/gofka; exec "$@"
      """;

  private final List<String> names;
  private final NetworkNamespaces network;
  private final Path folder = TestFolders.create("containers");
  private final List<ForkedProcess> processes = new ArrayList<>();

  public IsolatedContainers(String... names) throws IOException {
    this.names = List.of(names);
    this.network = NetworkNamespaces.create(names.length);
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    this.names.forEach(name -> hosts.append(address(name)).append(' ').append(name).append('\n'));
    Files.writeString(folder.resolve("hosts"), hosts);
  }

  /** Where the test reaches a container. */
  public String address(String name) {
    return network.address(names.indexOf(name) + 1);
  }

  /** The folder of a volume on this machine. */
  public Path volume(String name) {
    return folder.resolve(name);
  }

  /**
   * Starts a new container with the defaults of the image.
   *
   * @param volumes as in a compose file: {@code name:/var/lib/place}
   */
  public ForkedProcess start(String name, Map<String, String> environment, String... volumes) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", MOUNT, "sh", folder + "/hosts"));
    for (String volume : volumes) {
      command.addAll(List.of(volume(volume.split(":")[0]).toString(), volume.split(":")[1]));
    }
    command.add("--");
    List<String> options = new ArrayList<>(ClassArchive.options());
    options.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", GofkaProcess.jar().toString()));
    command.addAll(Java.command("192m", options));
    Map<String, String> all = new HashMap<>(environment);
    all.putIfAbsent("GOFKA_CONFIG_PATH", Path.of("docker/gofka.yaml").toAbsolutePath().toString());
    processes.add(ForkedProcess.start(network.on(names.indexOf(name) + 1, command), all, null));
    return processes.get(processes.size() - 1);
  }

  public static ForkedProcess ready(ForkedProcess node) {
    Await.until(
        () -> "the node is ready:\n" + node.out() + node.err(),
        () -> node.out().contains(" is ready for ") || !node.isAlive());
    if (!node.isAlive()) {
      throw new AssertionError("the node has ended:\n" + node.out() + node.err());
    }
    return node;
  }

  public static void stop(ForkedProcess node) {
    node.terminate();
    node.await(LIMIT);
  }

  @Override
  public void close() {
    processes.forEach(ForkedProcess::close);
    network.close();
    TestFolders.delete(folder);
  }
}
