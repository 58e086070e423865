package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Refused;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The dashboard's files, from the jar, and the page itself for the address of every page. Files
 * stay in memory, compressed, after the first request.
 */
final class FilePages {
  private static final String PAGE = "/index.html";
  private static final String LOGIN_FORM = "/login.html";

  /** Files are at the top, or below one of three folders; topics may have names like files. */
  private static final Pattern FILE =
      Pattern.compile(
          "/(?:(?:js|lib|manual)/(?:[a-z][a-z0-9.@-]*/)*)?[a-z][a-z.-]*\\.([a-z]+|woff2)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "md",
          "text/markdown; charset=utf-8",
          "svg",
          "image/svg+xml",
          "woff2",
          "font/woff2");

  /** No page is so deep; the bound is for the variants that stay in memory. */
  private static final int MAX_DEPTH = 8;

  /**
   * @param top leads from a page to the top of the dashboard, such as {@code ../..}, so that it
   *     finds its files also below the path of a proxy
   */
  private record Variant(String path, String top) {}

  private final Map<Variant, StaticFile> files = new ConcurrentHashMap<>();
  private final Predicate<HttpServerRequest> showsForm;

  /**
   * @param showsForm whether a request for a page gets the login form; the files themselves tell
   *     nothing about the cluster
   */
  FilePages(Predicate<HttpServerRequest> showsForm) {
    this.showsForm = showsForm;
  }

  void answer(RoutingContext context) {
    if (!Guard.isRead(context.request())) {
      context.response().putHeader("Allow", "GET, HEAD");
      Answers.refuse(context, new Refused(Refused.Kind.WRONG_METHOD, "Pages can only be read."));
      return;
    }
    String path = context.request().path();
    String name = isFile(path) ? path : showsForm.test(context.request()) ? LOGIN_FORM : PAGE;
    Variant file = new Variant(name, top(path));
    StaticFile known = files.get(file);
    if (known != null) {
      send(context, file, known);
      return;
    }
    context
        .vertx()
        .executeBlocking(() -> read(file))
        .onSuccess(
            read ->
                read.ifPresentOrElse(
                    content -> send(context, file, content),
                    () ->
                        Answers.refuse(
                            context,
                            Refused.notFound("There is no file " + OwnPage.printable(path) + "."))))
        .onFailure(context::fail);
  }

  static boolean isFile(String path) {
    return path.startsWith("/js/") || path.startsWith("/lib/") || FILE.matcher(path).matches();
  }

  private static void send(RoutingContext context, Variant variant, StaticFile file) {
    boolean compressed =
        String.valueOf(context.request().getHeader(HttpHeaders.ACCEPT_ENCODING)).contains("gzip");
    String tag = "\"" + file.tag() + (compressed ? "-gzip\"" : "\"");
    HttpServerResponse response =
        context
            .response()
            .putHeader("Content-Security-Policy", policy(variant.top))
            .putHeader("Cross-Origin-Opener-Policy", "same-origin")
            .putHeader("Cross-Origin-Resource-Policy", "same-origin")
            .putHeader("Referrer-Policy", "no-referrer")
            .putHeader("Vary", "Accept-Encoding")
            .putHeader("ETag", tag)
            .putHeader(
                "Cache-Control",
                variant.path.startsWith("/lib/")
                    ? "public, max-age=31536000, immutable"
                    : "no-cache");
    if (isKnown(context.request().getHeader(HttpHeaders.IF_NONE_MATCH), tag)) {
      response.setStatusCode(304).end();
      return;
    }
    response.putHeader("Content-Type", file.type());
    if (compressed) {
      response.putHeader("Content-Encoding", "gzip");
    }
    Answers.end(context, compressed ? file.compressed() : file.plain());
  }

  private static boolean isKnown(String tags, String tag) {
    return tags != null && (tags.strip().equals("*") || tags.contains(tag));
  }

  private Optional<StaticFile> read(Variant variant) throws IOException {
    String path = variant.path;
    Matcher file = FILE.matcher(path);
    String type = file.matches() ? TYPES.get(file.group(1)) : null;
    Optional<String> resource =
        path.startsWith("/lib/") ? Library.resource(path) : Optional.of("webroot" + path);
    if (type == null || resource.isEmpty()) {
      return Optional.empty();
    }
    try (InputStream stream =
        FilePages.class.getClassLoader().getResourceAsStream(resource.get())) {
      if (stream == null) {
        return Optional.empty();
      }
      byte[] content = stream.readAllBytes();
      StaticFile read =
          StaticFile.of(type, path.endsWith(".html") ? page(content, variant.top) : content);
      files.put(variant, read);
      return Optional.of(read);
    }
  }

  /** An import map must stand before the first module. */
  private static byte[] page(byte[] content, String top) {
    String map = "<script type=\"importmap\">" + Library.importMap(top) + "</script>\n  ";
    return Library.withVersions(new String(content, StandardCharsets.UTF_8))
        .replaceAll("( href| src)=\"/", "$1=\"" + top + "/")
        .replaceFirst("(?=<link |<script )", Matcher.quoteReplacement(map))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String top(String path) {
    int depth = (int) path.chars().filter(letter -> letter == '/').count() - 1;
    return depth < 0 || depth > MAX_DEPTH ? "" : "." + "/..".repeat(depth);
  }

  private static String policy(String top) {
    return "default-src 'self'; script-src 'self' "
        + StaticFile.hash(Library.importMap(top))
        + "; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none';"
        + " frame-ancestors 'none'";
  }
}
