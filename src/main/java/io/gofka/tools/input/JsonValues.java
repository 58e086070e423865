package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.NewRecord;
import io.gofka.tools.inspect.DataFormat;
import java.util.List;

/**
 * Lines that are JSON values. A value is sent as it is written, and a field of it may be the key.
 */
public final class JsonValues implements LineFormat {
  private final RowOptions options;
  private final boolean keyIsField;

  public JsonValues(RowOptions options) {
    this.options = options;
    this.keyIsField = options.keyIsField();
  }

  @Override
  public NewRecord read(byte[] line) throws BadLineException {
    String text = LineFormat.text(line);
    JsonSource json = JsonSource.of(line);
    if (LineWarnings.isRecord(text)) {
      options
          .warnings()
          .accept(
              "is an exported record, and is stored whole as a value; to send its key, value and headers, use --json in place of --jsonl");
    } else if (json.isArray()) {
      options.warnings().accept("is an array, and is sent as one record");
    }
    byte[] key = options.keyColumn().isPresent() ? key(json, options.keyColumn().get()) : null;
    return options.topic().record(key, options.data("value", line));
  }

  private byte[] key(JsonSource value, String name) throws BadLineException {
    JsonSource key = field(value, name);
    if (key.isNull()) {
      key = value;
      for (String step : name.split("\\.", -1)) {
        key = field(key, step);
      }
    }
    if (key.isNull()) {
      throw new BadLineException("no key: the field '" + name + "' is missing or null");
    }
    if (keyIsField) {
      return options.data("key", ("{" + CellJson.quoted(name) + ":" + key + "}").getBytes(UTF_8));
    }
    boolean asJson = options.schemas().encodes("key") || options.keyFormat() == DataFormat.JSON;
    return options.data("key", asJson ? key.json() : key.content());
  }

  private static JsonSource field(JsonSource object, String name) throws BadLineException {
    List<JsonSource> parts = object.isObject() ? object.parts() : List.of();
    JsonSource found = null;
    for (int i = 0; i < parts.size(); i += 2) {
      if (parts.get(i).text().equals(name)) {
        if (found != null) {
          throw new BadLineException("has the field '" + name + "' twice; remove one");
        }
        found = parts.get(i + 1);
      }
    }
    return found == null ? JsonSource.NULL : found;
  }
}
