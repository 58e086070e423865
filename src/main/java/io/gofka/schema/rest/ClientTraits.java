package io.gofka.schema.rest;

import io.vertx.core.MultiMap;
import java.util.Objects;

/**
 * What the headers of a request tell about its client.
 *
 * @param takesAllFields whether the request has {@link RestApi#TAKES_ALL_FIELDS}
 */
public record ClientTraits(boolean takesAllFields, Language language) {
  /** The clients that need their own form of a Protobuf map. */
  public enum Language {
    /** Sends descriptors, and doesn't count the entries of maps in message indexes. */
    NODE_JS,
    /** Counts the entries, but can't parse a text that writes them out. */
    GO,
    OTHER
  }

  /** Confluent's older clients name only their HTTP library. */
  public static ClientTraits of(MultiMap headers) {
    String agent = Objects.requireNonNullElse(headers.get("User-Agent"), "");
    String client = Objects.requireNonNullElse(headers.get("Confluent-Client-Version"), agent);
    return new ClientTraits(
        headers.contains(RestApi.TAKES_ALL_FIELDS, "true", true),
        switch (client.split("/", 2)[0]) {
          case "javascript", "axios" -> Language.NODE_JS;
          case "go", "Go-http-client" -> Language.GO;
          default -> Language.OTHER;
        });
  }
}
