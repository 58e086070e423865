package io.gofka.system.docker;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.support.Need;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Runs real containers for a test: with Docker if the machine has a Docker engine, otherwise with
 * podman. {@code -Dgofka.containers=docker} or {@code podman} chooses. A test declares {@link
 * Need#CONTAINERS}.
 *
 * <p>Published ports are open on the engine's host, which the test's JVM may not be on. A client
 * therefore runs in a container, or as a program by {@link #startOnHost}.
 */
public abstract sealed class ContainerEngine implements AutoCloseable
    permits DockerEngine, PodmanEngine {
  private final String id = "test-" + UUID.randomUUID().toString().substring(0, 8);

  /** For files that containers mount. It is deleted with the engine. */
  protected final Path folder = TestFolders.create("engine");

  private String image;
  private int containers;

  public static ContainerEngine start() throws IOException {
    Need.CONTAINERS.require();
    return Need.usesDocker() ? new DockerEngine() : new PodmanEngine();
  }

  /** For a test that needs a host of its own, and podman's options. It needs root. */
  public static ContainerEngine startPodman() throws IOException {
    Need.NETWORK_NAMESPACES.require();
    return new PodmanEngine();
  }

  /** The beginning of a command line of {@code docker} or {@code podman}. */
  abstract List<String> program();

  /** The command line that runs a command on the engine's host, in the project's folder. */
  public abstract List<String> onHost(List<String> command);

  /** Builds docker/Dockerfile with these further options, and gives the image that name. */
  abstract void build(String name, List<String> options) throws IOException;

  /** Whether the container passes its health check. */
  abstract boolean isHealthy(String container);

  /** Makes the image of SeaweedFS with that name available. */
  public abstract void provideSeaweedFs(String name) throws IOException;

  /** Makes Docker's API available to programs on the host, and returns the variables for that. */
  public abstract Map<String, String> api();

  /** The image of docker/Dockerfile with the jar under test. It is built at the first call. */
  public String image() throws IOException {
    if (image == null) {
      Path jar = Files.createDirectories(folder.resolve("jar"));
      Files.copy(GofkaProcess.jar(), jar.resolve("gofka.jar"));
      String name = "gofka:" + ImageInputs.digest();
      build(name, List.of("--build-context", "jar=" + jar));
      image = name;
    }
    return image;
  }

  /** The image of docker/Dockerfile as a user builds it. That takes minutes. */
  public String imageFromSources() throws IOException {
    String name = "gofka:" + name("sources");
    build(name, List.of());
    return name;
  }

  /** A name for a container, network, volume or compose project that only this engine uses. */
  public String name(String part) {
    return id + "-" + part;
  }

  /** Marks what {@link #close} removes. */
  final String label() {
    return "gofka.test=" + id;
  }

  /** Creates a network, in which containers find each other by {@code --network-alias}. */
  public String network(String part) {
    output("network", "create", "--label", label(), name(part));
    return name(part);
  }

  public String volume(String part) {
    output("volume", "create", "--label", label(), name(part));
    return name(part);
  }

  /** Writes a file that every user of a container may read. */
  public Path file(String path, String text) throws IOException {
    Path file = folder.resolve("files").resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /**
   * Starts a container in the background.
   *
   * @param arguments of {@code docker run}: options, the image, and the command
   */
  public Container run(List<String> arguments) {
    String name = name("" + ++containers);
    var words = new ArrayList<>(List.of("run", "--detach", "--label", label(), "--name", name));
    words.addAll(arguments);
    output(words.toArray(String[]::new));
    return new Container(this, name);
  }

  /** Runs a command of {@code docker}, such as {@code ps}, to its end. Paths must be absolute. */
  public ForkedProcess.Result call(String... words) {
    return ForkedProcess.run(
        onHost(Stream.concat(program().stream(), Stream.of(words)).toList()), LONG_LIMIT);
  }

  /** The output of a command of {@code docker} that must succeed. */
  public String output(String... words) {
    return succeeded(List.of(words), call(words));
  }

  /** Starts a program that reaches the published ports. It reads the file {@code in}, or null. */
  public ForkedProcess startOnHost(List<String> command, Map<String, String> environment, Path in) {
    return ForkedProcess.start(onHost(command), environment, in);
  }

  /** The output of a program on the host that must succeed. */
  public String outputOnHost(Map<String, String> environment, List<String> command) {
    try (ForkedProcess process = startOnHost(command, environment, null)) {
      return succeeded(command, process.await(LONG_LIMIT));
    }
  }

  /** The output of a line of bash on the host that must succeed. */
  public String outputOnHost(String line) {
    return outputOnHost(Map.of(), List.of("bash", "-c", "set -o pipefail; " + line));
  }

  static String succeeded(Object what, ForkedProcess.Result result) {
    if (result.exitCode() != 0) {
      throw new AssertionError(what + " ended with " + result.exitCode() + ":\n" + result.all());
    }
    return result.out().strip();
  }

  /** Removes the containers, networks and volumes of this engine. */
  @Override
  public abstract void close();
}
