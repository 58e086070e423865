package io.gofka.system.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointBytes;
import io.gofka.backup.format.PointName;
import io.gofka.node.login.TestHttpServer;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bucket "safe" with S3's storage classes and versioning, which the real test servers lack. */
final class MockS3 implements AutoCloseable {
  private static final Pattern PREFIX = Pattern.compile("prefix=([^&]*)");

  /** Where a lifecycle rule has put an object. */
  enum Tier {
    STANDARD("STANDARD", true),
    GLACIER("GLACIER", false),
    DEEP_ARCHIVE("DEEP_ARCHIVE", false),
    RESTORED_FROM_GLACIER("GLACIER", true),
    GLACIER_IR("GLACIER_IR", true),
    INTELLIGENT_TIERING("INTELLIGENT_TIERING", true),
    ARCHIVE_ACCESS("INTELLIGENT_TIERING", false);

    private final String storageClass;
    private final boolean isReadable;

    Tier(String storageClass, boolean isReadable) {
      this.storageClass = storageClass;
      this.isReadable = isReadable;
    }
  }

  /** The status of versioning, as S3 words it; "denied" refuses the question. */
  volatile String versioning = "";

  private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final Map<String, Instant> storedAt = new ConcurrentHashMap<>();
  private final Map<String, Tier> tiers = new ConcurrentHashMap<>();
  private final HttpServer server = TestHttpServer.plain();

  MockS3() {
    server.createContext("/safe", this::serve);
    server.start();
  }

  String endpoint() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void movePacks(Tier tier) {
    objects.keySet().stream()
        .filter(key -> key.endsWith(".pack"))
        .forEach(key -> tiers.put(key, tier));
  }

  /** Rounds look at the packs once an hour. */
  void dateLastRoundBack() throws ReflectiveOperationException {
    var last = objects.floorEntry("prod/points/~");
    PointName name = PointName.of(last.getKey().substring("prod/".length())).orElseThrow();
    Point point = OldPoints.earlier(PointBytes.read(name, last.getValue()), 3_600_000);
    objects.put(last.getKey(), PointBytes.write(name, point));
  }

  private Tier tier(String key) {
    return tiers.getOrDefault(key, Tier.STANDARD);
  }

  private void serve(HttpExchange call) throws IOException {
    String key = call.getRequestURI().getPath().replaceFirst("/safe/?", "");
    String query = String.valueOf(call.getRequestURI().getQuery());
    if (query.startsWith("versioning") && versioning.equals("denied")) {
      refuse(call, 403, "AccessDenied");
    } else if (query.startsWith("versioning")) {
      String status = versioning.isEmpty() ? "" : "<Status>" + versioning + "</Status>";
      answer(call, 200, "<VersioningConfiguration>" + status + "</VersioningConfiguration>");
    } else if (key.isEmpty()) {
      Matcher prefix = PREFIX.matcher(query);
      answer(call, 200, listing(prefix.find() ? prefix.group(1) : ""));
    } else {
      serve(call, key);
    }
  }

  private void serve(HttpExchange call, String key) throws IOException {
    switch (call.getRequestMethod()) {
      case "PUT" -> {
        storedAt.put(key, Instant.now());
        objects.put(key, call.getRequestBody().readAllBytes());
        call.getResponseHeaders().add("ETag", "\"1\"");
        answer(call, 200, "");
      }
      case "DELETE" -> {
        objects.remove(key);
        answer(call, 204, "");
      }
      case "HEAD" -> {
        if (tier(key) == Tier.ARCHIVE_ACCESS) {
          call.getResponseHeaders().add("x-amz-archive-status", "ARCHIVE_ACCESS");
        }
        answer(call, objects.containsKey(key) ? 200 : 404, "");
      }
      default -> get(call, key);
    }
  }

  private void get(HttpExchange call, String key) throws IOException {
    byte[] bytes = objects.get(key);
    if (bytes == null) {
      refuse(call, 404, "NoSuchKey");
    } else if (!tier(key).isReadable) {
      refuse(call, 403, "InvalidObjectState");
    } else {
      int last =
          Integer.parseInt(call.getRequestHeaders().getFirst("Range").replace("bytes=0-", ""));
      call.getResponseHeaders().add("Content-Range", "bytes 0-" + last + "/" + bytes.length);
      call.sendResponseHeaders(206, last + 1);
      call.getResponseBody().write(bytes, 0, last + 1);
      call.close();
    }
  }

  private String listing(String prefix) {
    var text = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
    objects
        .subMap(prefix, prefix + "~")
        .forEach(
            (key, bytes) ->
                text.append(
                    "<Contents><Key>%s</Key><Size>%s</Size><LastModified>%s</LastModified><StorageClass>%s</StorageClass></Contents>"
                        .formatted(key, bytes.length, storedAt.get(key), tier(key).storageClass)));
    return text + "</ListBucketResult>";
  }

  private static void refuse(HttpExchange call, int status, String code) throws IOException {
    answer(call, status, "<Error><Code>" + code + "</Code></Error>");
  }

  private static void answer(HttpExchange call, int status, String body) throws IOException {
    call.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
    if (!body.isEmpty()) {
      call.getResponseBody().write(body.getBytes(UTF_8));
    }
    call.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
