package io.gofka.system.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The files from which the image is built when the jar is given. */
final class ImageInputs {
  private ImageInputs() {}

  /** Changes with these files, but not with the manual in the jar, the dates or compose files. */
  static String digest() throws IOException {
    CRC32 sum = new CRC32();
    try (ZipFile jar = new ZipFile(GofkaProcess.jar().toFile())) {
      for (ZipEntry entry : jar.stream().toList()) {
        if (!entry.getName().startsWith("webroot/manual/")) {
          sum.update((entry.getName() + entry.getCrc()).getBytes(UTF_8));
        }
      }
    }
    for (Path file : files()) {
      sum.update(file.toString().getBytes(UTF_8));
      sum.update(Files.readAllBytes(file));
    }
    return "test-" + Long.toHexString(sum.getValue());
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> docker = Files.walk(Path.of("docker"))) {
      return Stream.concat(docker, Stream.of(Path.of("gofka"), Path.of(".dockerignore")))
          .filter(Files::isRegularFile)
          .filter(file -> !file.getFileName().toString().matches("compose\\..*|Makefile"))
          .sorted()
          .toList();
    }
  }
}
