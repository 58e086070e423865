package io.gofka.node.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The compiler of a build with {@code -Dtest}: compiles the named tests, and only the sources that
 * they use. {@link StaleOutput} has deleted all outdated classes before, so a later build keeps
 * these classes and adds the rest.
 */
public final class NamedTestCompiler {
  /** A test with one of these words may need classes that its source doesn't name. */
  private static final Pattern NEEDS_ALL_CLASSES =
      Pattern.compile("archunit|Class\\.forName|\\.loadClass\\(|getCodeSource|ToolProvider");

  /** As in the POM. With this policy, a source with an error leaves no class without its needs. */
  private static final String OPTIONS =
      "--release 25 -g -nowarn -proc:none -XDstringConcat=inline -Xpkginfo:always"
          + " -XDcompilePolicy=simple";

  private final Path tests;
  private final Path classes;
  private final Path testClasses;
  private final List<Path> sourceFolders;
  private final List<Path> classPath;

  /** The binary name of each source, with slashes. */
  private final Map<Path, String> sources = new LinkedHashMap<>();

  NamedTestCompiler(Path project, List<Path> libraries) throws IOException {
    tests = project.resolve("src/test/java");
    classes = Files.createDirectories(project.resolve("target/classes"));
    testClasses = Files.createDirectories(project.resolve("target/test-classes"));
    classPath = Stream.concat(Stream.of(classes, testClasses), libraries.stream()).toList();
    sourceFolders =
        List.of(
            tests,
            project.resolve("src/main/java"),
            project.resolve("target/generated-sources/protocol"),
            project.resolve("target/generated-sources/protobuf"));
    for (Path folder : sourceFolders) {
      for (Path file : filesIn(folder)) {
        String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
        if (name.endsWith(".java") && !name.contains("/.")) {
          sources.put(file, name.substring(0, name.length() - ".java".length()));
        }
      }
    }
  }

  /**
   * Runs in Maven's JVM, with the class path of the tests.
   *
   * @param args the project's folder, and the value of {@code -Dtest}
   */
  public static void main(String[] args) throws IOException {
    var loader = (URLClassLoader) NamedTestCompiler.class.getClassLoader();
    List<Path> libraries =
        Stream.of(loader.getURLs()).map(url -> Path.of(URI.create(url.toString()))).toList();
    new NamedTestCompiler(Path.of(args[0]), libraries).compileFor(args[1]);
  }

  void compileFor(String testPatterns) throws IOException {
    Pattern names = namesOf(testPatterns);
    List<Path> needed = new ArrayList<>();
    sources.forEach(
        (source, name) -> {
          if (source.startsWith(tests) && names.matcher(name).matches()) {
            needed.add(source);
          }
        });
    if (needed.isEmpty()) {
      return;
    }
    List<String> services = services();
    for (Path source : sources.keySet()) {
      // A compiled source is newer than its class only after -Dgofka.edited.
      if (services.contains(sources.get(source)) || Files.exists(classOf(source))) {
        needed.add(source);
      }
    }
    compile(needed);
    for (Path source : sources.keySet()) {
      if (source.startsWith(tests)
          && Files.exists(classOf(source))
          && NEEDS_ALL_CLASSES.matcher(Files.readString(source)).find()) {
        compile(List.copyOf(sources.keySet()));
        return;
      }
    }
  }

  /** Matches at least the classes that Surefire's patterns select. */
  private static Pattern namesOf(String testPatterns) {
    List<String> globs =
        Stream.of(testPatterns.split(","))
            .map(pattern -> pattern.strip().replaceFirst("(\\.java|\\.class)?([#$].*)?$", ""))
            .filter(glob -> !glob.startsWith("!"))
            .toList();
    if (globs.isEmpty() || globs.contains("") || testPatterns.contains("%regex[")) {
      return Pattern.compile(".*");
    }
    return Pattern.compile(
        globs.stream()
            .map(glob -> glob.replace('.', '/').replace('?', '.').replaceAll("\\*\\*/|\\*+", ".*"))
            .collect(joining("|", "(.*/)?(", ")")));
  }

  /** The classes that JUnit and Logback load by name. */
  private List<String> services() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path folder : List.of(classes, testClasses)) {
      for (Path file : filesIn(folder.resolve("META-INF/services"))) {
        for (String line : Files.readAllLines(file)) {
          names.add(line.replace('.', '/').replaceFirst("\\$.*", ""));
        }
      }
    }
    return names;
  }

  private void compile(List<Path> needed) throws IOException {
    List<Path> outdated =
        needed.stream()
            .filter(file -> classOf(file).toFile().lastModified() <= file.toFile().lastModified())
            .toList();
    if (outdated.isEmpty()) {
      return;
    }
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourceFolders);
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
      var toBothFolders =
          new ForwardingJavaFileManager<>(files) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject source) {
              Path file = classOf(files.asPath(source), name.replace('.', '/'));
              return files.getJavaFileObjects(file).iterator().next();
            }
          };
      var units = files.getJavaFileObjectsFromPaths(outdated);
      List<String> options = List.of(OPTIONS.split(" "));
      if (!javac.getTask(null, toBothFolders, null, options, null, units).call()) {
        throw new IllegalStateException("The tests don't compile; see the errors above.");
      }
    }
  }

  private Path classOf(Path source) {
    return classOf(source, sources.get(source));
  }

  private Path classOf(Path source, String name) {
    return (source.startsWith(tests) ? testClasses : classes).resolve(name + ".class");
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
