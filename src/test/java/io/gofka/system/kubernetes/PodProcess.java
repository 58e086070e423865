package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.gofka.support.Hang;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pod as a process on this machine, with the environment of its manifest. Names of pods become
 * 127.0.0.1, and each port another one, since all pods share that address.
 */
public final class PodProcess implements AutoCloseable {
  /** Where other nodes connect; the manifests leave it at the default. */
  private static final int NODE_PORT = 42_069;

  private static final int KAFKA_PORT = 9_092;

  private static final Pattern ADDRESS =
      Pattern.compile("([\\w-]+-\\d+)\\.[\\w.-]+:(\\d+)|0\\.0\\.0\\.0:(\\d+)");

  private static final int STOPPED = 143;

  private final Pod pod;
  private final Map<String, PodProcess> byName;
  private final Map<Integer, Integer> ports = new HashMap<>();
  private final Path data = TestFolders.create("pod");
  private final HttpClient http = HttpClient.newHttpClient();
  private ForkedProcess process;

  private PodProcess(Pod pod, Map<String, PodProcess> byName) {
    this.pod = pod;
    this.byName = byName;
    for (ContainerPort port : pod.container().getPorts()) {
      ports.put(port.getContainerPort(), Ports.free());
    }
  }

  /** All pods of these manifests, which reach each other; not started. */
  public static List<PodProcess> of(Manifests manifests) {
    Map<String, PodProcess> byName = new HashMap<>();
    List<PodProcess> all = new ArrayList<>();
    for (Pod pod : manifests.pods()) {
      PodProcess process = new PodProcess(pod, byName);
      byName.put(pod.name(), process);
      all.add(process);
    }
    return all;
  }

  public void start() {
    List<String> options = new ArrayList<>(ClassArchive.options());
    options.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-jar", GofkaProcess.jar().toString(), "server"));
    process = ForkedProcess.start(Java.command("256m", options), environment(), null);
  }

  private Map<String, String> environment() {
    Map<String, String> mapped = new HashMap<>();
    pod.environment().forEach((name, value) -> mapped.put(name, here(value)));
    mapped.put("SERVER_ADDRESS", "127.0.0.1");
    mapped.put("SERVER_PORT", "" + port(NODE_PORT));
    mapped.put("SERVER_DATA_DIR", data.toString());
    mapped.put("HTTP_ADDRESS", "127.0.0.1");
    mapped.put("HTTP_PORT", "" + port(Integer.parseInt(mapped.get("HTTP_PORT"))));
    return mapped;
  }

  private String here(String value) {
    return ADDRESS
        .matcher(value)
        .replaceAll(
            address -> {
              PodProcess there = address.group(1) == null ? this : byName.get(address.group(1));
              String port = address.group(address.group(1) == null ? 3 : 2);
              return Matcher.quoteReplacement("127.0.0.1:" + there.port(Integer.parseInt(port)));
            });
  }

  private int port(int inPod) {
    return ports.get(inPod);
  }

  /** Whether Kafka clients connect to it. */
  public boolean isBroker() {
    return !"controller".equals(pod.environment().get("SERVER_ROLES"));
  }

  /** Where they do. */
  public String bootstrap() {
    return "127.0.0.1:" + port(KAFKA_PORT);
  }

  public boolean isLive() throws IOException, InterruptedException {
    return is(200, pod.container().getLivenessProbe().getHttpGet());
  }

  public boolean isReady() throws IOException, InterruptedException {
    return is(200, pod.container().getReadinessProbe().getHttpGet());
  }

  private boolean is(int status, HTTPGetAction action) throws IOException, InterruptedException {
    try {
      return get(action.getPath(), action).statusCode() == status;
    } catch (ConnectException notYet) {
      if (!process.isAlive()) {
        throw new AssertionError(name() + " has ended:\n" + log(), notYet);
      }
      return false;
    }
  }

  private HttpResponse<String> get(String path, HTTPGetAction action)
      throws IOException, InterruptedException {
    int port =
        pod.container().getPorts().stream()
            .filter(named -> named.getName().equals(action.getPort().getStrVal()))
            .findFirst()
            .orElseThrow()
            .getContainerPort();
    URI uri = URI.create("http://127.0.0.1:" + port(port) + path);
    return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  /** The pod's preStop hook, with its own time limit; returns the status. */
  public int preStop() throws IOException, InterruptedException {
    HTTPGetAction hook = pod.container().getLifecycle().getPreStop().getHttpGet();
    return get(hook.getPath(), hook).statusCode();
  }

  /** SIGTERM, and the end within the pod's grace period. */
  public void terminate() {
    long startNanos = System.nanoTime();
    process.terminate();
    long seconds = pod.set().getSpec().getTemplate().getSpec().getTerminationGracePeriodSeconds();
    var result = process.await(LIMIT);
    Hang.assertWithin(Duration.ofSeconds(seconds), startNanos, "the stop of " + name());
    assertEquals(STOPPED, result.exitCode(), result::all);
  }

  /** What the container has written since its last start. */
  public String log() {
    return process.out() + process.err();
  }

  public String name() {
    return pod.name();
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
