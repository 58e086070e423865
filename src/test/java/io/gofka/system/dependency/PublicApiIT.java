package io.gofka.system.dependency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import javassist.CtClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were written or compiled against the last release still compile and link. */
class PublicApiIT {
  private static final Pattern PROMISED =
      Pattern.compile("io\\.gofka\\.((client|streams|testing)\\.[^.]+|EmbeddedNode(\\$.+)?)");

  @Test
  void publicTypesOnlyGrow(@TempDir Path folder) throws IOException {
    var options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.getFilters().getIncludes().add(new PromisedTypes());
    List<JApiClass> types =
        new JarArchiveComparator(options)
            .compare(archive(EarlierRelease.LATEST.classes()), archive(classesOfNow(folder)));

    assertTrue(types.size() > 50, "only " + types.size() + " types were compared");
    assertEquals(List.of(), types.stream().flatMap(PublicApiIT::breaks).toList());
  }

  private static final class PromisedTypes implements ClassFilter {
    @Override
    public boolean matches(CtClass type) {
      return PROMISED.matcher(type.getName()).matches();
    }
  }

  private static Stream<String> breaks(JApiClass type) {
    if (type.isBinaryCompatible() && type.isSourceCompatible()) {
      return Stream.empty();
    }
    List<String> members =
        Stream.of(type.getConstructors(), type.getMethods(), type.getFields())
            .<JApiCompatibility>flatMap(List::stream)
            .filter(member -> !member.isBinaryCompatible() || !member.isSourceCompatible())
            .map(Object::toString)
            .toList();
    return Stream.of(type.getFullyQualifiedName() + type.getCompatibilityChanges() + members);
  }

  /** No jar of the build has both the client and {@code io.gofka.testing} as they were compiled. */
  private static Path classesOfNow(Path folder) {
    Path jar = folder.resolve("now.jar");
    String classes = GofkaProcess.jar().resolveSibling("classes").toString();
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    assertEquals(0, tool.run(System.out, System.err, "c0f", jar.toString(), "-C", classes, "io"));
    return jar;
  }

  private static JApiCmpArchive archive(Path jar) {
    return new JApiCmpArchive(jar.toFile(), "0");
  }
}
