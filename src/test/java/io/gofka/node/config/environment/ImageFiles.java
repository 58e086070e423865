package io.gofka.node.config.environment;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A container of Gofka's image whose files lie in a folder, and what its node reads. */
record ImageFiles(Path root) {

  /** Returns the path of the file on this machine. */
  String mount(String path, String text) {
    try {
      Path file = Path.of(root + path);
      Files.createDirectories(file.getParent());
      return Files.writeString(file, text).toString();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * @param variables lines of the form NAME=value
   */
  NodeConfig read(String variables) {
    Map<String, String> environment = new HashMap<>();
    environment.put("SERVER_CONTAINER_ROOT", root.toString());
    variables.lines().map(line -> line.split("=", 2)).forEach(it -> environment.put(it[0], it[1]));
    return NodeConfigReader.read(Optional.of(Path.of("docker/gofka.yaml")), environment);
  }

  ConfigMistakesException refusal(String variables) {
    return assertThrows(ConfigMistakesException.class, () -> read(variables));
  }

  /** The messages, with paths as the container sees them. */
  List<String> mistakes(String variables) {
    return refusal(variables).mistakes().stream()
        .map(mistake -> mistake.message().replace(root.toString(), ""))
        .toList();
  }
}
