package io.gofka.schema.language;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A valid schema with all that it refers to. Immutable. Its methods do no I/O, but may compute for
 * a while.
 *
 * <p>A payload is what follows the id in a key or value: for Protobuf, that includes the indexes of
 * the message. JSON is UTF-8.
 */
public interface ParsedSchema {
  /** The text that a registry stores: texts that differ only in their layout have the same. */
  String canonical();

  /** Also the same where only an order or a spelling differs that has no meaning. */
  String normalized();

  /** The text of a new version. */
  default String toStore(Normalization normalization) {
    return normalization == Normalization.NONE ? canonical() : normalized();
  }

  /** That text in the layout of release 0.2.0, for a language whose layout has changed. */
  default Optional<String> legacyText(Normalization normalization) {
    return Optional.empty();
  }

  /** A text that is equal for all schemas that {@link #match} in any way. */
  default String outline(Normalization normalization) {
    return toStore(normalization);
  }

  /**
   * Compares this schema, which a client has given, with a stored schema of an equal {@link
   * #outline}.
   */
  default Match match(Supplier<ParsedSchema> stored, Normalization normalization) {
    return Match.SAME;
  }

  /** For format=serialized: Protobuf's descriptor in base64. Other languages have only a text. */
  default String serialized() {
    return canonical();
  }

  /** For format=resolved: Avro's text with the referenced types written out. */
  default String resolved() {
    return canonical();
  }

  /**
   * Mistakes that only a stored schema may have, since older libraries accepted them. Each is a
   * sentence.
   */
  default List<String> flaws() {
    return List.of();
  }

  /** The full name of its record or first message, or its title. */
  Optional<String> name();

  /**
   * Why a reader with this schema can't read all that is written with another of the same language;
   * empty when it can. Each reason names its place. A change that can't be judged is a reason.
   */
  List<String> whyItCantRead(ParsedSchema writer, Sides sides);

  default List<String> whyItCantRead(ParsedSchema writer) {
    return whyItCantRead(writer, new Sides("the reader's schema", "the writer's schema"));
  }

  /** What the reasons call the two compared schemas, such as "version 3". */
  record Sides(String reader, String writer) {}

  /**
   * @throws IllegalArgumentException when the payload doesn't fit, or its JSON would be too large
   */
  byte[] toJson(byte[] bytes, int payloadOffset);

  /** The full name of the Protobuf message in a payload that {@link #toJson} has read. */
  default Optional<String> messageIn(byte[] bytes, int payloadOffset) {
    return Optional.empty();
  }

  /** The length of the indexes of the Protobuf message at the start of a valid payload. */
  default int indexBytes(byte[] payload) {
    return 0;
  }

  /** Whether a whole key or value can be a number. */
  default boolean allowsNumbers() {
    return false;
  }

  /**
   * The kinds of JSON that {@link #fromJson} takes for a field; none if the schema doesn't name it.
   *
   * @param path the names that lead to the field; empty for the whole key or value
   */
  default Set<JsonKind> kindsAt(List<String> path, Optional<String> message) {
    return Set.of();
  }

  /**
   * The payload for JSON as {@link #toJson} writes it, or as people do.
   *
   * @param message of a Protobuf schema; empty for its first
   * @throws IllegalArgumentException that names the field that doesn't fit
   */
  byte[] fromJson(byte[] json, Optional<String> message);

  /**
   * Checks a payload strictly, in bounded time and memory.
   *
   * @throws IllegalArgumentException that names the field that doesn't fit
   */
  default void check(byte[] bytes, int payloadOffset) {
    toJson(bytes, payloadOffset);
  }

  /** Whether a serializer may name the subject of this schema after this record type. */
  default boolean hasRecordName(String fullName) {
    return name().equals(Optional.of(fullName));
  }

  /**
   * @param message which of the schema's messages the data is; empty if there is no choice
   * @throws IllegalArgumentException when the message is unknown, or must be named
   */
  default BareReader bareReader(Optional<String> message) {
    if (message.isPresent()) {
      throw new IllegalArgumentException("The schema has no messages to choose from.");
    }
    return new BareReader(
        message,
        data -> {
          check(data, 0);
          return toJson(data, 0);
        });
  }
}
