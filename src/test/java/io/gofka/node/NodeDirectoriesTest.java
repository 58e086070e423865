package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.disk.FileDisks;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Need.UNIX)
class NodeDirectoriesTest {
  /** A container that gets another user id at its next start needs the group's permissions. */
  @Test
  void brokerKeepsTheModeOfItsMetadataDirectory(@TempDir Path data) throws IOException {
    Path metadata = Files.createDirectory(data.resolve("metadata"));
    Files.setPosixFilePermissions(metadata, PosixFilePermissions.fromString("rwxrwx---"));
    Map<String, String> settings =
        Map.of(
            "server.node_id", "broker",
            "server.roles", "broker",
            "server.address", "127.0.0.1",
            "server.port", "" + Ports.free(),
            "server.data_dir", data.toString(),
            "server.cluster.peers", "controller=127.0.0.1:" + Ports.free(),
            "http.port", "-1",
            "kafka.listeners", "PLAINTEXT://127.0.0.1:0");

    NodeDirectories.open(NodeConfigReader.read(settings), FileDisks.LOCAL).close();

    assertEquals(
        "rwxrwx---", PosixFilePermissions.toString(Files.getPosixFilePermissions(metadata)));
  }
}
