package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;

/** Finds the tests that a page names. */
final class NamedTests {
  private static final Path SOURCES = Path.of("src/test/java");

  private final List<String> classes;

  NamedTests() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      classes =
          files
              .map(file -> SOURCES.relativize(file).toString())
              .filter(name -> name.endsWith(".java"))
              .map(name -> name.replace(".java", "").replace(File.separatorChar, '.'))
              .toList();
    }
  }

  /** The test methods of {@code Class} or {@code Class#method}. Fails if there are none. */
  List<Method> find(String name) throws ClassNotFoundException {
    String[] parts = name.split("#");
    List<String> found = classes.stream().filter(each -> each.endsWith("." + parts[0])).toList();
    assertEquals(1, found.size(), "classes for " + name);
    Class<?> type = Class.forName(found.get(0), false, getClass().getClassLoader());
    List<Method> tests =
        Stream.of(type.getDeclaredMethods())
            .filter(method -> isAnnotated(method, Testable.class))
            .filter(method -> parts.length == 1 || parts[1].equals(method.getName()))
            .toList();
    assertFalse(tests.isEmpty(), "The page names a test that doesn't exist: " + name);
    return tests;
  }
}
