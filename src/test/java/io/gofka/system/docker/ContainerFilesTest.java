package io.gofka.system.docker;

import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.HostPort;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.system.docker.ComposeFile.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the files in docker/ against the code and against each other. */
class ContainerFilesTest {
  private static final String ONE = "compose.yaml";
  private static final String CLUSTER = "compose.cluster.yaml";
  private static final String TIERED = "compose.tiered.yaml";

  /** As the container of this service reads it. */
  private static NodeConfig config(Service service) {
    return NodeConfigReader.read(
        Optional.of(ComposeFile.FOLDER.resolve("gofka.yaml")), service.environment());
  }

  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER, CLUSTER + " " + TIERED})
  void everyVariableIsASetting(String files) {
    for (Service node : ComposeFile.read(files.split(" ")).nodes()) {
      assertEquals(List.of(), config(node).notes(), node.name());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER})
  void clientsAreToldAddressesThatLeadToTheBroker(String file) {
    for (Service node : ComposeFile.read(file).nodes()) {
      NodeConfig config = config(node);
      if (!config.server().isBroker()) {
        continue;
      }
      Map<String, Listener> open = byName(config.kafka().get(LISTENERS));
      Map<String, Listener> advertised =
          byName(config.kafka().find(ADVERTISED_LISTENERS).orElseThrow());
      assertEquals(open.keySet(), advertised.keySet());
      advertised.forEach(
          (name, told) -> {
            boolean onThisMachine = told.host().equals("localhost");
            assertTrue(onThisMachine || told.host().equals(node.name()), told::toString);
            int reached =
                onThisMachine ? node.published().getOrDefault(told.port(), 0) : told.port();
            assertEquals(open.get(name).port(), reached, told::toString);
          });
    }
  }

  private static Map<String, Listener> byName(List<Listener> listeners) {
    return listeners.stream().collect(Collectors.toMap(Listener::name, listener -> listener));
  }

  @Test
  void allBrokersHaveTheBucketAndItsKeys() {
    ComposeFile file = ComposeFile.read(CLUSTER, TIERED);
    Map<String, String> keys = file.services().get("bucket").environment();
    assertEquals(9, file.nodes().size());
    for (Service node : file.nodes()) {
      boolean isBroker = config(node).server().isBroker();
      assertEquals(isBroker, RemoteConfig.of(config(node).kafka()).isPresent(), node.name());
      assertEquals(
          isBroker, node.environment().entrySet().containsAll(keys.entrySet()), node.name());
      assertEquals(isBroker, node.startsAfter().contains("bucket"), node.name());
    }
  }

  @Test
  void nodesAreThoseOfOneCluster() {
    ComposeFile file = ComposeFile.read(CLUSTER);
    Set<String> names = new HashSet<>();
    Map<String, HostPort> peers = config(file.nodes().get(0)).server().peers();
    assertEquals(5, peers.size());
    for (Service node : file.nodes()) {
      NodeConfig config = config(node);
      assertEquals(peers, config.server().peers());
      assertEquals(node.name(), config.server().address());
      assertTrue(names.add(config.server().nodeId()), node.name());
      if (config.server().isController()) {
        assertEquals(config.server().hostPort(), peers.get(config.server().nodeId()));
      }
    }
    assertTrue(names.containsAll(peers.keySet()));
    assertEquals(9, names.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER})
  void everyNodeKeepsItsDataInAVolumeOfItsOwn(String file) {
    ComposeFile compose = ComposeFile.read(file);
    List<String> used =
        compose.services().values().stream()
            .flatMap(service -> service.strings("volumes").stream())
            .toList();
    assertEquals(
        compose.volumes().stream().map(volume -> volume + ":/var/lib/gofka").toList(), used);
  }

  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER, TIERED, "compose.connect.yaml"})
  void nothingIsOpenToOtherMachines(String file) {
    for (Service service : ComposeFile.read(file).services().values()) {
      service
          .strings("ports")
          .forEach(port -> assertTrue(port.startsWith("127.0.0.1:"), service.name()));
    }
  }

  private static String version() throws IOException {
    Matcher version =
        Pattern.compile("<artifactId>gofka</artifactId>\\s*<version>([^<]+)</version>")
            .matcher(Files.readString(Path.of("pom.xml")));
    assertTrue(version.find());
    return version.group(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER})
  void imageHasTheVersionOfTheBuild(String file) throws IOException {
    String image = "gofka:${GOFKA_VERSION:-" + version() + "}";
    for (Service service : ComposeFile.read(file).services().values()) {
      assertEquals(image, service.values().get("image"));
    }
  }

  /** Some versions of Compose refuse to build one tag for several services. */
  @ParameterizedTest
  @ValueSource(strings = {ONE, CLUSTER, CLUSTER + " " + TIERED})
  void onlyOneServiceBuildsTheImage(String files) {
    List<String> builders =
        ComposeFile.read(files.split(" ")).services().values().stream()
            .filter(service -> service.values().containsKey("build"))
            .map(Service::name)
            .toList();
    assertEquals(1, builders.size(), builders::toString);
  }

  /** The manifests for Kubernetes name the image like that, too. */
  @ParameterizedTest
  @ValueSource(strings = {"docs/deploy.md", "docker/Dockerfile"})
  void documentedBuildMakesTheImageOfThatName(String file) throws IOException {
    String command = "docker build -f docker/Dockerfile -t gofka:" + version() + " .";
    assertTrue(Files.readString(Path.of(file)).contains(command), command);
  }

  @Test
  void builderGetsEverythingThatTheDockerfileCopies() throws IOException {
    List<String> sent = Files.readAllLines(Path.of(".dockerignore"));
    assertEquals("*", sent.get(0));
    for (String line : sent.subList(1, sent.size())) {
      assertTrue(Files.exists(Path.of(line.substring(1))), line);
    }
    Matcher copied =
        Pattern.compile("^COPY (docker/\\S+) ", Pattern.MULTILINE)
            .matcher(Files.readString(ComposeFile.FOLDER.resolve("Dockerfile")));
    assertEquals(
        List.of(
            "docker/java-modules", "docker/unpack-libraries", "docker/bin", "docker/gofka.yaml"),
        copied.results().map(found -> found.group(1)).toList());
    copied
        .reset()
        .results()
        .forEach(found -> assertTrue(sent.contains("!" + found.group(1)), found.group(1)));
  }
}
