package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {
  @TempDir Path root;

  @Test
  void dataOfEachNodeIsDeletedAndItsLogStays() throws IOException {
    for (String node : List.of("node-1", "node-2")) {
      Path partition = Files.createDirectories(root.resolve(node + "/data/orders-0"));
      Files.createFile(partition.resolve("00000000000000000000.log"));
      Files.createFile(root.resolve(node + "/broker.log"));
    }

    Leftovers.deleteData(root);

    try (var files = Files.walk(root)) {
      assertEquals(
          List.of(root.resolve("node-1/broker.log"), root.resolve("node-2/broker.log")),
          files.filter(Files::isRegularFile).sorted().toList());
    }
  }
}
