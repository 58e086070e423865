package io.gofka.dashboard.proxy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gofka.dashboard.call.Refused;
import io.gofka.schema.language.JsonText;
import java.io.IOException;

/**
 * JSON as Confluent's REST Proxy stores it: Jackson 2, with its defaults, reads a tree and writes
 * it in UTF-8.
 *
 * <ul>
 *   <li>There are no spaces. Names keep their order; a repeated name has its first place and its
 *       last value.
 *   <li>Whole numbers keep their digits. Other numbers become doubles, which Java spells: {@code
 *       1.10} is {@code 1.1}, and {@code 1e2} is {@code 100.0}. A proxy on a Java before 19 spells
 *       a few doubles differently, such as {@code 2e23}.
 *   <li>Only quotes, backslashes, control characters and surrogates, as in an emoji, are escaped.
 * </ul>
 */
final class ConfluentJson {
  /** A tree takes many times the memory of its text. */
  static final int MAX_BYTES = 64 << 10;

  /** Remembers no names, which are the senders' data. */
  private static final ObjectMapper MAPPER =
      new ObjectMapper(
          JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());

  private ConfluentJson() {}

  /**
   * @throws Refused that names the field
   */
  static byte[] of(String field, byte[] json) {
    if (json.length > MAX_BYTES) {
      throw ProxyCodes.refusal(
          ProxyCodes.INVALID,
          "%s has more than %s bytes, which is the limit with %s. Send it in the format binary."
              .formatted(field, MAX_BYTES, ProxySettings.CONFLUENT_KEYS));
    }
    try {
      return MAPPER.writeValueAsBytes(MAPPER.readTree(json));
    } catch (IOException beyondLimits) {
      throw ProxyCodes.refusal(
          ProxyCodes.INVALID, field + ": " + JsonText.malformed(beyondLimits).getMessage());
    }
  }
}
