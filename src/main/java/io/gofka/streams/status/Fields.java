package io.gofka.streams.status;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The fields of a JSON object that anybody may have written. Unknown ones are ignored; one that is
 * missing, of another type or out of bounds throws an {@link IllegalArgumentException}.
 */
record Fields(JsonObject json) {
  static final int MAX_TEXT_CHARS = 500;

  /** Low enough that no sum of counts overflows. */
  private static final long MAX_COUNT = 1L << 46;

  /** The value of a record of {@code APP.streams}. */
  static Fields parse(byte[] value) {
    Fields fields;
    try {
      fields = new Fields(new JsonObject(Buffer.buffer(value)));
    } catch (DecodeException | ClassCastException notJson) {
      throw new IllegalArgumentException("it is not a JSON object of at most 1 MiB", notJson);
    }
    long format = fields.number("format");
    if (format != StatusRecords.FORMAT) {
      throw new IllegalArgumentException("it has format " + format + ", which needs a newer Gofka");
    }
    return fields;
  }

  static <T> JsonArray array(Collection<T> all, Function<T, Object> each) {
    return new JsonArray(all.stream().map(each).toList());
  }

  static String shortened(String text) {
    return shortened(text, MAX_TEXT_CHARS);
  }

  static String shortened(String text, int maxChars) {
    return text.length() <= maxChars ? text : text.substring(0, maxChars - 1) + "…";
  }

  String text(String name) {
    return text(name, MAX_TEXT_CHARS);
  }

  String text(String name, int maxChars) {
    return shortened(as(String.class, name, json.getValue(name)), maxChars);
  }

  /** False if it is missing. */
  boolean isTrue(String name) {
    return optional(name, any -> as(Boolean.class, name, json.getValue(name))).orElse(false);
  }

  long number(String name) {
    return as(Number.class, name, json.getValue(name)).longValue();
  }

  long count(String name) {
    return Math.max(0, Math.min(number(name), MAX_COUNT));
  }

  double rate(String name) {
    return Math.max(
        0, Math.min(as(Number.class, name, json.getValue(name)).doubleValue(), MAX_COUNT));
  }

  int upTo(String name, int most) {
    long value = number(name);
    if (value < 0 || value > most) {
      throw new IllegalArgumentException("\"" + name + "\" is not between 0 and " + most);
    }
    return (int) value;
  }

  <T> Optional<T> optional(String name, Function<String, T> read) {
    return json.getValue(name) == null ? Optional.empty() : Optional.of(read.apply(name));
  }

  <T> List<T> objects(String name, int most, Function<Fields, T> read) {
    return list(name, most, JsonObject.class, each -> read.apply(new Fields(each)));
  }

  List<String> texts(String name, int most) {
    return list(name, most, String.class, Fields::shortened);
  }

  List<Integer> ids(String name, int most) {
    return list(name, most, Integer.class, id -> id);
  }

  private <E, T> List<T> list(String name, int most, Class<E> type, Function<E, T> read) {
    JsonArray all = as(JsonArray.class, name, json.getValue(name));
    if (all.size() > most) {
      throw new IllegalArgumentException("\"" + name + "\" has more than " + most + " entries");
    }
    return all.stream().map(each -> read.apply(as(type, name, each))).toList();
  }

  private static <T> T as(Class<T> type, String name, Object value) {
    if (!type.isInstance(value)) {
      throw new IllegalArgumentException("\"" + name + "\" is missing or has the wrong type");
    }
    return type.cast(value);
  }
}
