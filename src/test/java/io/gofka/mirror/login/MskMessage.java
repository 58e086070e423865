package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fields of a login at Amazon MSK, apart from the name of the client's library.
 *
 * @param fields of a token: its query as it is written, and its host and path
 */
public record MskMessage(Map<String, String> fields) {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Of the mechanism AWS_MSK_IAM. */
  public static MskMessage ofPayload(String json) {
    Map<String, String> fields = new TreeMap<>();
    new JsonObject(json).forEach(field -> fields.put(field.getKey(), (String) field.getValue()));
    fields.replace("user-agent", "");
    return new MskMessage(fields);
  }

  /** Of the mechanism OAUTHBEARER. */
  public static MskMessage ofToken(String token) {
    URI url = URI.create(new String(Base64.getUrlDecoder().decode(token), UTF_8));
    Map<String, String> fields = new TreeMap<>(Map.of("host", url.getHost()));
    fields.put("scheme", url.getScheme());
    fields.put("path", url.getPath().replaceFirst("^/", ""));
    for (String parameter : url.getRawQuery().split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      fields.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
    }
    fields.replace("User-Agent", "");
    return new MskMessage(fields);
  }

  /** Empty if there is no such field in any case of letters. */
  public String get(String name) {
    return fields.getOrDefault(name, fields.getOrDefault(name.toLowerCase(Locale.ROOT), ""));
  }

  public Instant signedAt() {
    return DATE.parse(get("X-Amz-Date"), Instant::from);
  }

  public String keyId() {
    return get("X-Amz-Credential").split("/", 2)[0];
  }
}
