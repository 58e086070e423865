package io.gofka.node.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.node.packaging.sample.Lambdas;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarClassesTest {
  private static final String PACKAGE = Lambdas.class.getPackageName().replace('.', '/');

  @TempDir Path source;
  @TempDir Path target;

  @Test
  void lambdasWithClassFilesBehaveAsThoseOfTheJvm() throws Exception {
    Path copies = Files.createDirectories(source.resolve(PACKAGE));
    Path compiled = Path.of(Lambdas.class.getResource("Lambdas.class").toURI()).getParent();
    try (Stream<Path> files = Files.list(compiled)) {
      for (Path file : files.toList()) {
        Files.copy(file, copies.resolve(file.getFileName()));
      }
    }

    JarClasses.main(new String[] {source.toString(), target.toString(), PACKAGE});

    try (URLClassLoader loader = new URLClassLoader(new URL[] {target.toUri().toURL()}, null)) {
      Class<?> changed = loader.loadClass(Lambdas.class.getName());
      Supplier<?> lambdas = (Supplier<?>) changed.getConstructor().newInstance();
      assertEquals(new Lambdas().get(), lambdas.get());
      List<?> kinds = (List<?>) changed.getMethod("kinds").invoke(null);
      assertEquals(
          List.of(false, true), kinds.stream().map(kind -> kind.getClass().isHidden()).toList());
    }
  }

  @Test
  void otherFilesAreCopiedAndOutdatedOnesDeleted() throws Exception {
    Files.writeString(Files.createDirectory(source.resolve("node")).resolve("a.txt"), "a");
    Files.writeString(source.resolve("Other.class"), "b");
    Files.createFile(target.resolve("Outdated.class"));

    JarClasses.main(new String[] {source.toString(), target.toString(), "node"});

    assertEquals("a", Files.readString(target.resolve("node/a.txt")));
    assertEquals("b", Files.readString(target.resolve("Other.class")));
    assertFalse(Files.exists(target.resolve("Outdated.class")));
  }
}
