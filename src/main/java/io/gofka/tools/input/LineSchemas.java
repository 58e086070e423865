package io.gofka.tools.input;

import io.gofka.client.Header;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.schema.Envelope;
import io.gofka.schema.language.JsonKind;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.SchemaEncoder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The schemas that encode the keys and values of the input. A part is "key" or "value". */
public final class LineSchemas {
  static final LineSchemas NONE = new LineSchemas(Optional.empty(), Optional.empty(), () -> {});

  /** Tells what encoded data says in the topic's cluster; empty if that is unknown. May block. */
  @FunctionalInterface
  public interface Meaning {
    Optional<String> json(String part, byte[] data, List<Header> headers);
  }

  private final Optional<SchemaEncoder> key;
  private final Optional<SchemaEncoder> value;
  private final Runnable hint;
  private final Set<String> withoutId;
  private final Meaning meaning;
  private boolean hasHinted;

  /**
   * @param hint is run for the first value that is a JSON object and is not encoded
   */
  public LineSchemas(Optional<SchemaEncoder> key, Optional<SchemaEncoder> value, Runnable hint) {
    this(key, value, hint, Set.of(), (_, _, _) -> Optional.empty());
  }

  private LineSchemas(
      Optional<SchemaEncoder> key,
      Optional<SchemaEncoder> value,
      Runnable hint,
      Set<String> withoutId,
      Meaning meaning) {
    this.meaning = meaning;
    this.withoutId = withoutId;
    this.key = key;
    this.value = value;
    this.hint = hint;
  }

  /** Where the topic takes plain JSON, the schema checks a part, but adds no id. */
  public LineSchemas forTopic(TopicRules rules) {
    return new LineSchemas(
        key,
        value,
        hint,
        Stream.of("key", "value").filter(rules::takesPlainJson).collect(Collectors.toSet()),
        meaning);
  }

  public LineSchemas with(Meaning known) {
    return new LineSchemas(key, value, hint, withoutId, known);
  }

  Meaning meaning() {
    return meaning;
  }

  /** Empty without a schema, and for a field that the schema lacks. */
  Set<JsonKind> kindsAt(String part, List<String> path) {
    return of(part).map(encoder -> encoder.kindsAt(path)).orElse(Set.of());
  }

  /** The JSON of what {@link #encode} has returned; other data stays as it is. */
  byte[] decode(String part, byte[] data, List<Header> headers) {
    try {
      return of(part)
          .flatMap(
              encoder ->
                  Envelope.of(data, SchemaIdHeader.of(part).valueIn(headers))
                      .map(found -> encoder.schema().entry().parsed().toJson(found.payload(), 0)))
          .orElse(data);
    } catch (IllegalArgumentException tooLarge) {
      return data;
    }
  }

  public boolean encodes(String part) {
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
    if (withoutId.contains(part)) {
      return encodeWithoutId(part, json, message);
    }
    try {
      return of(part)
          .orElseThrow()
          .orAs(message)
          .encodeAgain(json, before, SchemaIdHeader.of(part), headers);
    } catch (BadDataException misfit) {
      throw new BadLineException("the " + part + " is " + misfit.getMessage());
    }
  }

  byte[] encodeWithoutId(String part, byte[] json, Optional<String> message)
      throws BadLineException {
    try {
      return of(part).orElseThrow().orAs(message).encodeWithoutId(json);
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
