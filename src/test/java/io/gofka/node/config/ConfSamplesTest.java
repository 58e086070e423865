package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.status.Status;
import io.gofka.docs.SameConfig;
import io.gofka.node.listener.NodeListeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the files in conf/ against the code. */
class ConfSamplesTest {
  private static final Path STANDALONE = Path.of("conf/standalone.yaml");

  @TempDir private Path folder;

  @Test
  void sampleAsItStandsChangesNothing() {
    SameConfig.assertSame(
        NodeConfigReader.read(Optional.empty(), Map.of()),
        NodeConfigReader.read(Optional.of(STANDALONE), Map.of()));
  }

  @Test
  void sampleShowsSettingsWithTheDefaultsOfTheCode() throws IOException {
    String sample = Files.readString(STANDALONE);
    Path file = folder.resolve("all.yaml");
    Files.writeString(file, SampleFile.uncommented(sample));
    NodeConfig all = NodeConfigReader.read(Optional.of(file), Map.of());
    // Unless it is set, the node also starts without this port.
    Map<String, String> httpPort = Map.of("HTTP_PORT", "8080");
    SameConfig.assertSame(NodeConfigReader.read(Optional.empty(), httpPort), all);
    assertEquals(List.of(), all.notes());
    assertEquals(15, SampleFile.shown(sample).size());
  }

  @Test
  void samplesOfThreeNodesAreThoseOfOneCluster() {
    for (int node = 1; node <= 3; node++) {
      NodeConfig config = read("node" + node);
      assertEquals(read("node1").server().peers(), config.server().peers());
      assertEquals(
          config.server().hostPort(), config.server().peers().get(config.server().nodeId()));
      assertEquals("gofka-" + node, config.server().nodeId());
      assertEquals(node, config.server().id().orElseThrow());
      assertEquals(List.of(), config.notes());
    }
  }

  @Test
  void sampleOfABrokerFindsThatOfAController() {
    NodeConfig controller = read("controller");
    NodeConfig broker = read("broker");
    assertEquals(List.of(controller.server().hostPort()), broker.get(NodeKeys.CONTROLLER_ADDRESS));
    assertEquals(List.of(false, true), roles(controller));
    assertEquals(List.of(true, false), roles(broker));
    assertEquals(
        1, NodeListeners.of(controller.kafka(), controller.server().roles()).controllers().size());
  }

  private static NodeConfig read(String sample) {
    return NodeConfigReader.read(Optional.of(Path.of("conf", sample + ".yaml")), Map.of());
  }

  private static List<Boolean> roles(NodeConfig config) {
    return List.of(config.server().isBroker(), config.server().isController());
  }

  @Test
  void loggingSampleIsAcceptedWithoutWarnings() throws JoranException {
    LoggerContext context = new LoggerContext();
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Path.of("conf/logging.xml").toFile());
    List<String> complaints =
        context.getStatusManager().getCopyOfStatusList().stream()
            .filter(status -> status.getLevel() > Status.INFO)
            .map(Status::getMessage)
            .toList();
    context.stop();
    assertEquals(List.of(), complaints);
  }
}
