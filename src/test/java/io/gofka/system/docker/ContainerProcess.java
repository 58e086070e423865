package io.gofka.system.docker;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.support.Hang;
import io.gofka.system.docker.ComposeFile.Service;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The node of a container as a process on this machine, with the environment of its service. Names
 * of services become 127.0.0.1, and each port another one, since all containers share that address.
 */
public final class ContainerProcess implements AutoCloseable {
  private static final int NODE_PORT = 42_069;
  private static final int HTTP_PORT = 8_080;

  private final Service service;
  private final Map<String, ContainerProcess> byName;
  private final Map<Integer, Integer> ports = new HashMap<>();
  private final Path data = TestFolders.create("container");
  private ForkedProcess process;

  private ContainerProcess(Service service, Map<String, ContainerProcess> byName) {
    this.service = service;
    this.byName = byName;
  }

  /** The nodes of a file, which reach each other, by their names; not started. */
  public static Map<String, ContainerProcess> of(ComposeFile file) {
    Map<String, ContainerProcess> byName = new LinkedHashMap<>();
    file.nodes().forEach(node -> byName.put(node.name(), new ContainerProcess(node, byName)));
    return byName;
  }

  /** Starts it; {@code others} are variables that replace those of the service. */
  public void start(Map<String, String> others) {
    Map<String, String> environment = environment();
    environment.putAll(others);
    List<String> options = new ArrayList<>(ClassArchive.options());
    options.add("-Daws.disableEc2Metadata=true");
    options.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-jar", GofkaProcess.jar().toString(), "server"));
    process = ForkedProcess.start(Java.command("128m", options), environment, null);
  }

  private Map<String, String> environment() {
    Map<String, String> mapped = new HashMap<>();
    service.environment().forEach((name, value) -> mapped.put(name, here(value)));
    if (mapped.containsKey("SERVER_ADDRESS")) {
      mapped.put("SERVER_ADDRESS", "127.0.0.1");
      mapped.put("SERVER_PORT", "" + port(NODE_PORT));
    }
    mapped.putIfAbsent("KAFKA_LISTENERS", "PLAINTEXT://127.0.0.1:0");
    mapped.put("GOFKA_CONFIG_PATH", ComposeFile.FOLDER.resolve("gofka.yaml").toString());
    mapped.put("SERVER_DATA_DIR", data.toString());
    mapped.put("HTTP_ADDRESS", "127.0.0.1");
    mapped.put("HTTP_PORT", "" + port(HTTP_PORT));
    return mapped;
  }

  private String here(String value) {
    String names = String.join("|", byName.keySet());
    return Pattern.compile("(0\\.0\\.0\\.0|localhost|" + names + "):(\\d+)")
        .matcher(value)
        .replaceAll(
            address -> {
              int port = Integer.parseInt(address.group(2));
              boolean published = address.group(1).equals("localhost");
              int there =
                  byName
                      .getOrDefault(address.group(1), this)
                      .port(published ? service.published().get(port) : port);
              return Matcher.quoteReplacement("127.0.0.1:" + there);
            });
  }

  private int port(int inContainer) {
    return ports.computeIfAbsent(inContainer, port -> Ports.free());
  }

  /** Where a program on this machine connects to a port that the service publishes. */
  public String published(int port) {
    return "127.0.0.1:" + port(service.published().get(port));
  }

  public Service service() {
    return service;
  }

  /** What the image's health check says. */
  public boolean isHealthy() {
    String check = ComposeFile.FOLDER.resolve("bin/gofka-health").toString();
    try (ForkedProcess asked =
        ForkedProcess.start(List.of(check), Map.of("HTTP_PORT", "" + port(HTTP_PORT)), null)) {
      boolean healthy = asked.await(LIMIT).exitCode() == 0;
      if (!healthy && !process.isAlive()) {
        throw new AssertionError(service.name() + " has ended:\n" + log());
      }
      return healthy;
    }
  }

  /** What the container has written. */
  public String log() {
    return process.out() + process.err();
  }

  /** SIGTERM; returns the exit code. */
  public int stop(Duration gracePeriod) {
    long startNanos = System.nanoTime();
    process.terminate();
    int exitCode = process.await(LIMIT).exitCode();
    Hang.assertWithin(gracePeriod, startNanos, "the stop of " + service.name());
    return exitCode;
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
