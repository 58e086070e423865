package io.gofka.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages at the top of the repository, those of the examples, and everything in docs/. */
final class Pages {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```.*?^```$");
  private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");

  private Pages() {}

  static List<Path> all() throws IOException {
    List<Path> pages = new ArrayList<>();
    Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
        .map(Path::of)
        .forEach(pages::add);
    try (Stream<Path> examples = Files.list(Path.of("examples"))) {
      examples.sorted().map(example -> example.resolve("README.md")).forEach(pages::add);
    }
    try (Stream<Path> docs = Files.list(Path.of("docs"))) {
      docs.filter(page -> page.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    return pages;
  }

  /** The text of a page without blocks of commands and examples. */
  static String prose(Path page) {
    try {
      return BLOCK.matcher(Files.readString(page)).replaceAll("");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** What is marked as code within the text of a page. */
  static List<String> code(Path page) {
    List<String> code = new ArrayList<>();
    Matcher matcher = CODE.matcher(prose(page));
    while (matcher.find()) {
      code.add(matcher.group(1));
    }
    return code;
  }
}
