package io.gofka.dashboard.web;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A library of the page. Modules import it from {@code /lib/NAME/}; an import map leads browsers to
 * an address with the version, so that they may keep the files for ever.
 */
record Library(String name, String version) {
  static final List<Library> ALL =
      List.of(new Library("lit-html", "3.3.2"), new Library("sockjs-client", "1.6.1"));

  /** What a page needs; the libraries' archives have more. */
  private static final Pattern FILE =
      Pattern.compile("/lib/([a-z-]+)@([0-9.]+)/((?:[a-z][a-z-]*/)*[a-z][a-z.-]*\\.js)");

  private String address() {
    return "/lib/" + name + "@" + version + "/";
  }

  /** Where a file of a library is on the class path. */
  static Optional<String> resource(String path) {
    Matcher file = FILE.matcher(path);
    return file.matches() && ALL.contains(new Library(file.group(1), file.group(2)))
        ? Optional.of(
            "META-INF/resources/webjars/"
                + file.group(1)
                + "/"
                + file.group(2)
                + "/"
                + file.group(3))
        : Optional.empty();
  }

  /**
   * The import map for the page.
   *
   * @param top leads from the page to the top of the dashboard, such as {@code ../..}
   */
  static String importMap(String top) {
    JsonObject addresses = new JsonObject();
    ALL.forEach(library -> addresses.put("/lib/" + library.name + "/", top + library.address()));
    return new JsonObject().put("imports", addresses).encode();
  }

  /** Replaces the addresses of libraries in a page, where the import map doesn't apply. */
  static String withVersions(String page) {
    String result = page;
    for (Library library : ALL) {
      result = result.replace("\"/lib/" + library.name + "/", "\"" + library.address());
    }
    return result;
  }
}
