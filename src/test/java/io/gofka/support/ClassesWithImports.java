package io.gofka.support;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/**
 * The product's classes for ArchUnit, which by itself misses a type that is named only for Javadoc,
 * an inlined constant, a cast or a local variable. Each class gets a field {@code namedInSource}
 * for every type that its source imports or names in full, so all rules apply to these types too.
 */
public final class ClassesWithImports {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Path CLASSES = Path.of("target/classes");

  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.'",
          Pattern.DOTALL);
  private static final Pattern FULL_NAME =
      Pattern.compile("(?<![\\w.])((?:[a-z]\\w*+\\.){2,})([A-Z]\\w*)((?:\\.[A-Z][a-z]\\w*)*)");

  private ClassesWithImports() {}

  /** A temporary jar, which is deleted when the JVM ends. */
  public static Path jar() {
    try {
      Path jar = Files.createTempFile(CLASSES.getParent(), "classes-with-imports", ".jar");
      jar.toFile().deleteOnExit();
      write(jar);
      return jar;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void write(Path jar) throws IOException {
    try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
        Stream<Path> files = Files.walk(CLASSES.resolve("io/gofka"))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        ClassReader type = new ClassReader(bytes);
        Path source = SOURCES.resolve(type.getClassName() + ".java");
        out.putNextEntry(new JarEntry(type.getClassName() + ".class"));
        out.write(
            Files.exists(source) ? withFields(type, namedIn(Files.readString(source))) : bytes);
      }
    }
  }

  private static byte[] withFields(ClassReader type, List<String> fieldTypes) {
    ClassWriter writer = new ClassWriter(type, 0);
    type.accept(writer, 0);
    for (String name : fieldTypes) {
      writer.visitField(Opcodes.ACC_PRIVATE, "namedInSource", "L" + name + ";", null, null);
    }
    return writer.toByteArray();
  }

  /** The types in the JVM's form, such as {@code java/util/Map$Entry}. */
  private static List<String> namedIn(String source) {
    return FULL_NAME
        .matcher(COMMENT_OR_LITERAL.matcher(source).replaceAll(" "))
        .results()
        .map(
            name ->
                name.group(1).replace('.', '/') + name.group(2) + name.group(3).replace('.', '$'))
        .distinct()
        .toList();
  }
}
