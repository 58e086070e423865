package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Configuration files of a test, and what the reader makes of them. */
public record ConfigFiles(Path folder) {

  public NodeConfig read(String name, String text) {
    return read(name, text.getBytes(StandardCharsets.UTF_8));
  }

  public NodeConfig read(String name, byte[] content) {
    return NodeConfigReader.read(Optional.of(write(name, content)), Map.of());
  }

  /** The messages, with the file's name alone in place of its path. */
  public List<String> mistakes(String name, String text) {
    return mistakes(name, text.getBytes(StandardCharsets.UTF_8));
  }

  public List<String> mistakes(String name, byte[] content) {
    Path file = write(name, content);
    return mistakes(Optional.of(file), Map.of());
  }

  public List<String> mistakes(Optional<Path> file, Map<String, String> environment) {
    ConfigMistakesException refused =
        assertThrows(ConfigMistakesException.class, () -> NodeConfigReader.read(file, environment));
    return refused.mistakes().stream()
        .map(mistake -> mistake.message().replace(folder + "/", ""))
        .toList();
  }

  private Path write(String name, byte[] content) {
    try {
      return Files.write(folder.resolve(name), content);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
