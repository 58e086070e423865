package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.gofka.common.Loggers;
import io.gofka.support.ClassesThatUse;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.EarlierRelease;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A level or an appender that a user has set for a logger of the last release still reaches it. */
@InLongRuns
class LoggerNamesIT {
  /** Loggers of the last release whose only lines have gone with their feature. */
  private static final Set<String> WITHOUT_LINES =
      Set.of(
          "io.gofka.api.group.FindCoordinatorHandler",
          "io.gofka.api.transaction.InitProducerIdHandler",
          "io.gofka.raft.storage.LocalizedNames",
          "io.gofka.streams.instance.DropTopicRights");

  @Test
  void everyLoggerOfTheReleaseHasKeptItsName() throws IOException, ReflectiveOperationException {
    Set<String> names = new TreeSet<>();
    Path classes = EarlierRelease.LATEST.classes();
    URL[] ofRelease = {EarlierRelease.LATEST.jar().toUri().toURL()};
    try (var release = new JarFile(classes.toFile());
        var loader = new URLClassLoader(ofRelease, null)) {
      var nameOf =
          loader.loadClass(Loggers.class.getName()).getDeclaredMethod("nameOf", String.class);
      nameOf.setAccessible(true);
      for (JavaClass writer :
          askingForALogger(importer(Loggers.class).importJar(release), Loggers.class).toList()) {
        names.add((String) nameOf.invoke(null, writer.getName()));
      }
    }
    assertTrue(names.size() > 100, "only " + names.size() + " loggers were found");

    JavaClasses now =
        importer(Loggers.class)
            .withImportOption(new DoNotIncludeTests())
            .importPackages("io.gofka");
    askingForALogger(now, Loggers.class)
        .forEach(writer -> names.remove(Loggers.of(writer.reflect()).getName()));

    assertEquals(WITHOUT_LINES, names);
  }

  private static ClassFileImporter importer(Class<?> factory) {
    return new ClassFileImporter().withImportOption(new ClassesThatUse(List.of(factory.getName())));
  }

  private static Stream<JavaClass> askingForALogger(JavaClasses classes, Class<?> factory) {
    return classes.stream()
        .flatMap(each -> each.getMethodCallsFromSelf().stream())
        .filter(call -> call.getTargetOwner().isEquivalentTo(factory))
        .filter(
            call ->
                call.getTarget().getRawParameterTypes().stream()
                    .anyMatch(type -> type.isEquivalentTo(Class.class)))
        .map(call -> call.getOriginOwner());
  }
}
