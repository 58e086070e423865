package io.gofka.node.config.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.ConfigFiles;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DottedPeersTest {
  private static final String BOTH = "{n1=localhost:42069, n2=b:2}";
  private static final String NODE = "server.node_id: n1\n";

  @TempDir Path folder;

  private static String peers(NodeConfig config) {
    return config.server().peers().toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        NODE + "server.cluster.peers.n1: localhost:42069\nserver.cluster.peers.n2: b:2",
        NODE + "server.cluster:\n  peers.n1: localhost:42069\n  peers.n2: b:2",
        NODE + "server.cluster.peers.n2: b:2\nserver.cluster.peers: {n1: 'localhost:42069'}",
        "server.node_id=n1\nserver.cluster.peers.n1=localhost:42069\nserver.cluster.peers.n2=b:2"
      })
  void eachPeerMayHaveItsOwnKey(String text) {
    assertEquals(BOTH, peers(new ConfigFiles(folder).read("node.conf", text)));
  }

  @Test
  void programMayGiveEachPeerItsOwnKey() {
    Map<String, String> settings =
        Map.of(
            "server.node_id", "n1",
            "server.cluster.peers.n1", "localhost:42069",
            "server.cluster.peers.n2", "b:2");
    assertEquals(BOTH, peers(NodeConfigReader.read(settings)));
  }

  @Test
  void variableReplacesAllPeersOfTheFile() throws IOException {
    Path file =
        Files.writeString(folder.resolve("node.yaml"), NODE + "server.cluster.peers.n3: c:3");
    Map<String, String> variables = Map.of("SERVER_CLUSTER_PEERS", "n1=localhost:42069,n2=b:2");
    assertEquals(BOTH, peers(NodeConfigReader.read(Optional.of(file), variables)));
  }

  @Test
  void peerThatOccursTwiceIsRefused() {
    String text =
        NODE + "server.cluster.peers: {n1: 'localhost:42069'}\nserver.cluster.peers.n1: a:2";
    List<String> mistakes = new ConfigFiles(folder).mistakes("node.yaml", text);
    assertEquals(1, mistakes.size(), mistakes::toString);
    assertTrue(mistakes.get(0).contains("n1=localhost:42069,n1=a:2"), mistakes::toString);
  }
}
