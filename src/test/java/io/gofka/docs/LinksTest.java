package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links within the documentation lead to files and headings that exist. */
class LinksTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern OWN_PATH =
      Pattern.compile("(?:src|docs|conf|bench|\\.ci)/[\\w./-]*[\\w]/?");

  @Test
  void everyLinkResolves() throws IOException {
    List<String> broken = new ArrayList<>();
    int links = 0;
    for (Path page : Pages.all()) {
      Matcher matcher = LINK.matcher(Pages.prose(page));
      while (matcher.find()) {
        String link = matcher.group(1);
        if (!link.startsWith("https://")) {
          links++;
          if (!resolves(page, link)) {
            broken.add(page + ": " + link);
          }
        }
      }
    }
    assertEquals(List.of(), broken);
    assertTrue(links > 30, "only " + links);
  }

  @Test
  void archiveHasEveryFileThatAPageLinksTo() throws IOException {
    List<PathMatcher> included =
        Pattern.compile("<include>(.+)</include>")
            .matcher(Files.readString(Path.of("src/main/assembly/archive.xml")))
            .results()
            .map(include -> FileSystems.getDefault().getPathMatcher("glob:" + include.group(1)))
            .toList();
    List<Path> missing = new ArrayList<>();
    for (Path page : Pages.all()) {
      LINK.matcher(Pages.prose(page))
          .results()
          .map(link -> link.group(1))
          .filter(link -> !link.startsWith("https://"))
          .map(link -> target(page, link))
          .filter(file -> included.stream().noneMatch(include -> include.matches(file)))
          .forEach(missing::add);
    }
    assertEquals(List.of(), missing, "Include these files in src/main/assembly/archive.xml");
  }

  /** In the dashboard, a link to such a heading would open the form. */
  @Test
  void noHeadingHasTheNameOfAForm() throws IOException {
    List<String> headings = new ArrayList<>();
    for (Path page : Pages.all()) {
      Matcher heading = Pattern.compile("(?m)^#+ (\\w+)$").matcher(Pages.prose(page));
      while (page.startsWith("docs") && heading.find()) {
        String script = heading.group(1).toLowerCase(Locale.ROOT) + ".js";
        if (Files.exists(Path.of("webroot/js/forms", script))) {
          headings.add(page + ": " + heading.group());
        }
      }
    }
    assertEquals(List.of(), headings);
  }

  @Test
  void everyFileThatIsNamedExists() throws IOException {
    List<String> missing = new ArrayList<>();
    for (Path page : Pages.all()) {
      for (String code : Pages.code(page)) {
        if (OWN_PATH.matcher(code).matches() && !Files.exists(Path.of(code))) {
          missing.add(page + ": " + code);
        }
      }
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void everyLinkOfTheDashboardToTheManualResolves() throws IOException {
    Pattern call = Pattern.compile("(?:\\bm|withM)anual\\(\\s*['\"]([^'\"#]+)([^'\"]*)");
    List<String> links = new ArrayList<>();
    for (String folder : List.of("webroot/js", "src/main/java/io/gofka/dashboard")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          call.matcher(Files.readString(file))
              .results()
              .forEach(link -> links.add(link.group(1) + ".md" + link.group(2)));
        }
      }
    }
    assertTrue(links.size() > 15, "only " + links);
    links.removeIf(link -> resolves(Path.of("docs/dashboard.md"), link));
    assertEquals(List.of(), links);
  }

  private static boolean resolves(Path page, String link) {
    int hash = link.indexOf('#');
    Path target = target(page, link);
    return Files.exists(target) && (hash < 0 || anchors(target).contains(link.substring(hash + 1)));
  }

  private static Path target(Path page, String link) {
    String file = link.replaceFirst("#.*", "");
    return file.isEmpty() ? page : page.resolveSibling(file).normalize();
  }

  /** How GitHub names the headings of a page. */
  private static List<String> anchors(Path page) {
    List<String> anchors = new ArrayList<>();
    Matcher heading = HEADING.matcher(Pages.prose(page));
    while (heading.find()) {
      anchors.add(
          heading
              .group(1)
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\p{N} _-]", "")
              .replace(' ', '-'));
    }
    return anchors;
  }
}
