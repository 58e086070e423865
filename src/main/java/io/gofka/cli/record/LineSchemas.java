package io.gofka.cli.record;

import io.gofka.client.Header;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.SchemaEncoder;
import java.util.List;
import java.util.Optional;

/** The schemas that encode the keys and values of the input. A part is "key" or "value". */
final class LineSchemas {
  static final LineSchemas NONE = new LineSchemas(Optional.empty(), Optional.empty(), () -> {});

  private final Optional<SchemaEncoder> key;
  private final Optional<SchemaEncoder> value;
  private final Runnable hint;
  private boolean hasHinted;

  /**
   * @param hint is run for the first value that is a JSON object and is not encoded
   */
  LineSchemas(Optional<SchemaEncoder> key, Optional<SchemaEncoder> value, Runnable hint) {
    this.key = key;
    this.value = value;
    this.hint = hint;
  }

  boolean encodes(String part) {
    return of(part).isPresent();
  }

  private Optional<SchemaEncoder> of(String part) {
    return part.equals("key") ? key : value;
  }

  byte[] encode(String part, byte[] json) throws BadLineException {
    return encode(part, json, Optional.empty(), null, List.of());
  }

  /**
   * See {@link SchemaEncoder#encodeAgain}.
   *
   * @param message of Protobuf, which the input names
   */
  byte[] encode(
      String part, byte[] json, Optional<String> message, byte[] before, List<Header> headers)
      throws BadLineException {
    try {
      return of(part)
          .orElseThrow()
          .orAs(message)
          .encodeAgain(json, before, SchemaIdHeader.of(part), headers);
    } catch (BadDataException misfit) {
      throw new BadLineException("the " + part + " is " + misfit.getMessage());
    }
  }

  /** For data whose format nobody has said; returns it. */
  byte[] onPlain(String part, byte[] data) {
    if (!hasHinted && part.equals("value") && data != null && data.length > 0 && data[0] == '{') {
      hasHinted = true;
      hint.run();
    }
    return data;
  }
}
