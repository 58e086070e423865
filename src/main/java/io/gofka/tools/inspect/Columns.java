package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gofka.client.Header;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A list of columns, in which {@code value.*} stands for each field that the records have there.
 * Confined to one thread.
 */
public final class Columns {
  private static final int MAX_FOUND = 500;
  private static final int MAX_NAME_CHARS = 1_000;

  /**
   * @param found the names of the fields in {@code field}, if {@code .*} follows it
   */
  private record Column(Field field, Optional<Set<String>> found) {}

  private final List<Column> columns;

  private Columns(List<Column> columns) {
    this.columns = columns;
  }

  /**
   * @throws IllegalArgumentException with the place of the mistake and its remedy
   */
  public static Columns of(String text) {
    return new Columns(
        Field.list(
            "columns",
            text,
            input -> {
              Field field = input.fieldBeforeWildcard();
              return new Column(
                  field,
                  input.takeWildcard() ? Optional.of(new LinkedHashSet<>()) : Optional.empty());
            }));
  }

  public boolean hasWildcard() {
    return columns.stream().anyMatch(column -> column.found.isPresent());
  }

  /**
   * Adds the record's fields to the wildcards.
   *
   * @return false if a wildcard meets a value that has no fields, such as a text
   * @throws IllegalArgumentException if the records have too many fields
   */
  public boolean learn(DecodedRecord record) {
    boolean fits = true;
    for (Column column : columns) {
      if (column.found.isPresent()) {
        Optional<List<String>> names = namesIn(column.field, record);
        names.ifPresent(found -> found.forEach(name -> add(column, name)));
        fits &= names.isPresent();
      }
    }
    return fits;
  }

  private static void add(Column column, String name) {
    Set<String> found = column.found.orElseThrow();
    if (found.add(name) && (found.size() > MAX_FOUND || name.length() > MAX_NAME_CHARS)) {
      throw new IllegalArgumentException(
          "%s.* stands for more than %s fields, or for a name of over %s characters. Name the columns, or use --json."
              .formatted(column.field.name(), MAX_FOUND, MAX_NAME_CHARS));
    }
  }

  private static Optional<List<String>> namesIn(Field field, DecodedRecord record) {
    if (field.part() == Field.Part.HEADERS) {
      return Optional.of(record.stored().headers().stream().map(Header::name).toList());
    }
    FieldValue value = field.cell(record).orElse(FieldValue.NULL);
    if (value.equals(FieldValue.NULL)) {
      return Optional.of(List.of());
    }
    String json = field.isWhole() ? value.text() : value.json();
    try (JsonParser parser = JsonText.lenientParser(json.getBytes(StandardCharsets.UTF_8))) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      List<String> names = new ArrayList<>();
      while (names.size() <= MAX_FOUND && parser.nextFieldName() != null) {
        names.add(parser.currentName());
        parser.nextToken();
        parser.skipChildren();
      }
      return Optional.of(names);
    } catch (IOException notJson) {
      return Optional.empty();
    }
  }

  /**
   * The columns, with the fields that were learned. Such a field has its own name, such as {@code
   * country}. It gets its whole path only if the name is taken, since SQL needs different names.
   */
  public List<Field> fields() {
    Set<String> taken = new HashSet<>();
    columns.stream()
        .filter(column -> column.found.isEmpty())
        .forEach(column -> taken.add(column.field.name().toLowerCase(Locale.ROOT)));
    List<Field> fields = new ArrayList<>();
    for (Column column : columns) {
      if (column.found.isEmpty()) {
        fields.add(column.field);
      }
      for (String name : column.found.orElse(Set.of())) {
        boolean isFree = !name.isEmpty() && taken.add(name.toLowerCase(Locale.ROOT));
        fields.add(
            column.field.inner(name, isFree ? name : column.field.name() + FilterInput.step(name)));
      }
    }
    return fields;
  }
}
