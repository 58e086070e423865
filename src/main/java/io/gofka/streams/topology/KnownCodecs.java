package io.gofka.streams.topology;

import io.gofka.client.Codec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The codecs of which none reads what another has written. Their names are stored in {@code
 * APP.streams}.
 */
final class KnownCodecs {
  private static final Map<Codec<?>, String> NAMES =
      Map.of(Codec.string(), "string", Codec.int32(), "int32", Codec.int64(), "int64");

  private KnownCodecs() {}

  /** An empty text stands for any other codec. */
  static List<String> namesOf(Codec<?> key, Codec<?>... values) {
    return Stream.concat(Stream.of(key), Stream.of(values))
        .map(codec -> NAMES.getOrDefault(codec, ""))
        .toList();
  }

  /** Whether {@code string} has replaced a key codec that may have written other bytes. */
  static boolean keysBecameStrings(Graph.Name before, Graph.Name after) {
    return before.codecs().indexOf("") == 0 && hasStringKeys(after);
  }

  /** Whether a key codec that may write other bytes has replaced {@code string}. */
  static boolean keysWereStrings(Graph.Name before, Graph.Name after) {
    return hasStringKeys(before) && after.codecs().indexOf("") == 0;
  }

  static boolean hasStringKeys(Graph.Name name) {
    return name.codecs().indexOf(NAMES.get(Codec.string())) == 0;
  }

  /** Says which known codec has been replaced by another. */
  static Optional<String> change(Graph.Name before, Graph.Name after) {
    for (int i = 0; i < Math.min(before.codecs().size(), after.codecs().size()); i++) {
      String was = before.codecs().get(i);
      String is = after.codecs().get(i);
      if (!was.isEmpty() && !is.isEmpty() && !was.equals(is)) {
        return Optional.of(
            "the %s of %s were %s, and are %s now"
                .formatted(i == 0 ? "keys" : "values", after.name(), was, is));
      }
    }
    return Optional.empty();
  }
}
