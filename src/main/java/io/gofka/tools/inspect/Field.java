package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gofka.client.Header;
import io.gofka.tools.inspect.JsonPath.LastArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A part of a record that a filter tests or a column shows, such as {@code offset}, {@code
 * headers.trace-id} or {@code value.items[0].sku}.
 */
public final class Field {
  public static final int MAX_COLUMNS = 50;

  public enum Part {
    KEY,
    VALUE,
    HEADERS,
    TOPIC,
    PARTITION,
    OFFSET,
    TIME
  }

  private final String name;
  private final Part part;
  private final JsonPath path;

  /** The path of a header is its name, as one step. */
  Field(String name, Part part, JsonPath path) {
    this.name = name;
    this.part = part;
    this.path = path;
  }

  /**
   * Reads fields with commas between them; none from a blank text.
   *
   * @throws IllegalArgumentException with the place of the mistake and its remedy
   */
  public static List<Field> list(String text) {
    return list("columns", text, FilterInput::field);
  }

  /**
   * @param what the word for the fields in a refusal
   */
  static <T> List<T> list(String what, String text, Function<FilterInput, T> column) {
    var input = new FilterInput(what, text);
    List<T> fields = new ArrayList<>();
    while (!input.isAtEnd()) {
      if (fields.size() == MAX_COLUMNS) {
        throw input.mistake("Choose at most " + MAX_COLUMNS + " " + what + ".");
      }
      if (!fields.isEmpty() && !input.take(",")) {
        throw input.mistake("Put a comma between two " + what + ".");
      }
      fields.add(column.apply(input));
    }
    return List.copyOf(fields);
  }

  /** The names of the first fields of a record's JSON value, to offer as columns. */
  public static List<String> namesIn(DecodedRecord record) {
    List<String> names = new ArrayList<>();
    if (record.value() != null) {
      try (JsonParser parser = JsonText.lenientParser(record.value())) {
        if (parser.nextToken() == JsonToken.START_OBJECT) {
          addNames(parser, "value", names);
        }
      } catch (IOException notJson) {
        return List.of();
      }
    }
    return names;
  }

  private static void addNames(JsonParser parser, String parent, List<String> names)
      throws IOException {
    while (names.size() < MAX_COLUMNS && parser.nextFieldName() != null) {
      String name = parent + FilterInput.step(parser.currentName());
      if (parser.nextToken() == JsonToken.START_OBJECT && name.length() < FilterInput.MAX_LENGTH) {
        addNames(parser, name, names);
      } else {
        parser.skipChildren();
        names.add(name);
      }
    }
  }

  /** A field within this field. */
  Field inner(String step, String columnName) {
    List<JsonPath.Step> steps = new ArrayList<>(path.steps());
    steps.add(new JsonPath.Name(step));
    return new Field(columnName, part, new JsonPath(List.copyOf(steps)));
  }

  /** As the user wrote it. */
  public String name() {
    return name;
  }

  /** The names that lead to the field; empty if the path has an index. */
  public Optional<List<String>> names() {
    return path.steps().stream().allMatch(JsonPath.Name.class::isInstance)
        ? Optional.of(path.steps().stream().map(step -> ((JsonPath.Name) step).name()).toList())
        : Optional.empty();
  }

  public Part part() {
    return part;
  }

  /** Whether it is a whole key or value, or all headers, rather than something in them. */
  public boolean isWhole() {
    return path.steps().isEmpty();
  }

  /** Empty when the record lacks the field. Several values come as an array. */
  public Optional<FieldValue> cell(DecodedRecord record) {
    List<FieldValue> values = new ArrayList<>();
    anyMatch(record, LastArray.WHOLE, value -> !values.add(value));
    if (values.size() < 2 && !(part == Part.HEADERS && isWhole() && !values.isEmpty())) {
      return values.stream().findFirst();
    }
    return Optional.of(
        new FieldValue(
            values.stream().map(FieldValue::json).collect(Collectors.joining(",", "[", "]")),
            true));
  }

  boolean anyMatch(DecodedRecord record, LastArray lastArray, Predicate<FieldValue> test) {
    var stored = record.stored();
    return switch (part) {
      case KEY -> anyMatch(record.key(), lastArray, test);
      case VALUE -> anyMatch(record.value(), lastArray, test);
      case HEADERS -> stored.headers().stream().anyMatch(header -> matches(header, test));
      case TOPIC -> test.test(new FieldValue(stored.topic(), false));
      case PARTITION -> test.test(FieldValue.of(stored.partition()));
      case OFFSET -> test.test(FieldValue.of(stored.offset()));
      case TIME -> test.test(new FieldValue(stored.timestamp().toString(), false));
    };
  }

  private boolean anyMatch(byte[] data, LastArray lastArray, Predicate<FieldValue> test) {
    return isWhole()
        ? test.test(whole(data))
        : data != null && path.anyMatch(data, lastArray, test);
  }

  private boolean matches(Header header, Predicate<FieldValue> test) {
    return isWhole()
        ? test.test(new FieldValue(header.name() + "=" + whole(header.value()).text(), false))
        : path.steps().get(0).equals(new JsonPath.Name(header.name()))
            && test.test(whole(header.value()));
  }

  private static FieldValue whole(byte[] data) {
    return data == null
        ? FieldValue.NULL
        : new FieldValue(DataFormat.AUTO.print(data).orElseThrow(), false);
  }
}
