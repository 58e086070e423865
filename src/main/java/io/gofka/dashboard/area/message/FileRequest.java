package io.gofka.dashboard.area.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.common.Clock;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.tools.input.BadLineException;
import io.gofka.tools.input.CellDates;
import io.gofka.tools.input.CsvHeader;
import io.gofka.tools.input.CsvOptions;
import io.gofka.tools.input.JsonLines.MissingValue;
import io.gofka.tools.input.JsonValues;
import io.gofka.tools.input.LineSchemas;
import io.gofka.tools.input.OldRecords;
import io.gofka.tools.input.RecordInput;
import io.gofka.tools.input.RowOptions;
import io.gofka.tools.input.TextPiece;
import io.gofka.tools.input.TopicRules;
import io.gofka.tools.inspect.DataFormat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The fields of a request with a piece of a file. They are the options of {@code gofka produce}.
 */
record FileRequest(Arguments asked) {
  static final List<Field> FIELDS =
      TopicSchemas.withFields(
          Field.required("topic", Field.Type.TEXT, "Name of the topic."),
          Field.required(
              "type",
              Field.Type.TEXT,
              "csv, jsonl for a JSON value in each line, or records for exported JSON lines."),
          Field.required("text", Field.Type.TEXT, "The file, or its next piece."),
          Field.optional("more", Field.Type.TRUTH, "Whether the file goes on after the text."),
          Field.optional(
              "line", Field.Type.WHOLE, "Number of the text's first line, 1 if missing."),
          Field.optional(
              "columns",
              Field.Type.LIST,
              "For a later piece of CSV: the columns of the first answer."),
          Field.optional(
              "delimiter",
              Field.Type.TEXT,
              "Between cells; detected in the first piece if missing."),
          Field.optional(
              "headerLine", Field.Type.WHOLE, "Line of the header; detected if missing."),
          Field.optional(
              "columnNames",
              Field.Type.LIST,
              "For a file without a header; with headerLine, in place of that line."),
          Field.optional("decimalMark", Field.Type.TEXT, "A point or a comma."),
          Field.optional(
              "dateOrder", Field.Type.TEXT, "dmy or mdy, for a date such as 01/02/2026."),
          Field.optional("timeZone", Field.Type.TEXT, "Of timestamps that name no zone."),
          Field.optional("nullText", Field.Type.TEXT, "The cell that stands for null."),
          Field.optional(
              "jsonColumns", Field.Type.LIST, "Columns with numbers or other JSON, and not text."),
          Field.optional("skipColumns", Field.Type.LIST, "Columns to leave out."),
          Field.optional(
              "table",
              Field.Type.TRUTH,
              "Whether columns such as key and value are fields of the value, too."),
          Field.optional("keyColumn", Field.Type.TEXT, "Column or JSON field with the key."),
          Field.optional(
              "missingValue",
              Field.Type.TEXT,
              "What an exported record without a value is: tombstone or empty."),
          Field.optional(
              "allowOldRecords",
              Field.Type.TRUTH,
              "Whether a row may be older than the topic's retention.ms."),
          Field.optional(
              "format",
              Field.Type.TEXT,
              "Of the values: schema, text, json, hex, base64, or a number such as int64."),
          Field.optional("keyFormat", Field.Type.TEXT, "Of the keys; see format."));

  RowOptions options(LineSchemas schemas, Consumer<String> warnings) {
    return new RowOptions(
        Topic.of(asked.text("topic"), Codec.bytes(), Codec.bytes()),
        asked.optionalText("keyColumn"),
        format("keyFormat"),
        format("format"),
        false,
        asked.optionalText("missingValue").map(FileRequest::missingValue),
        schemas,
        warnings);
  }

  /** Refuses a row that retention would delete at once, unless the request allows it. */
  RecordInput.Step retentionCheck(TopicRules rules) {
    OldRecords old = asked.truth("allowOldRecords", false) ? OldRecords.NONE : rules.oldRecords();
    return record -> {
      if (old.include(record, Clock.SYSTEM.timestampMs())) {
        throw new BadLineException(
            old.refusal(asked.text("topic"), "raise the topic's retention.ms"));
      }
      return record;
    };
  }

  TextPiece piece(RowOptions options) throws IOException {
    var text =
        new TextPiece.Text(
            asked.text("text"), asked.optionalWhole("line").orElse(1), asked.truth("more", false));
    require(
        text.firstLine() >= 1 && text.firstLine() <= Integer.MAX_VALUE,
        "line must be from 1 to " + Integer.MAX_VALUE + ".");
    require(
        UTF_8.newEncoder().canEncode(text.text()),
        "text has half of a surrogate pair, which UTF-8 can't store.");
    CsvOptions csv = csvOptions();
    List<String> columns = names("columns");
    String type = asked.text("type");
    if (type.equals("csv")) {
      require(
          columns.isEmpty() ? text.firstLine() == 1 : csv.delimiter().isPresent(),
          "A later piece of CSV needs the columns and the delimiter of the first answer.");
      return TextPiece.ofCsv(
          text,
          columns.isEmpty()
              ? Optional.empty()
              : Optional.of(new CsvHeader(csv.delimiter().orElseThrow().charAt(0), columns)),
          csv,
          options);
    }
    require(
        type.equals("jsonl") || type.equals("records"),
        "type must be csv, jsonl or records, not " + type + ".");
    require(
        columns.isEmpty() && csv.equals(CsvOptions.DEFAULT),
        "columns, delimiter, headerLine, columnNames, decimalMark, dateOrder, timeZone, nullText, jsonColumns, skipColumns and table are for the type csv.");
    if (type.equals("records")) {
      require(
          options.keyColumn().isEmpty(),
          "Exported records have their own keys: leave out keyColumn.");
      return TextPiece.ofJsonLines(text, options.jsonRecords());
    }
    require(options.missingValue().isEmpty(), "missingValue is for exported records.");
    require(
        options.keyColumn().isPresent() || !options.encodesKeys(),
        "There are no keys to encode. Choose a key column.");
    return TextPiece.ofJsonLines(text, new JsonValues(options));
  }

  private CsvOptions csvOptions() {
    try {
      return new CsvOptions(
          asked.optionalText("delimiter"),
          asked.optionalWhole("headerLine").stream().boxed().findAny(),
          names("columnNames"),
          asked.optionalText("decimalMark"),
          asked.optionalText("nullText"),
          CellDates.of(asked.optionalText("dateOrder"), asked.optionalText("timeZone")),
          names("jsonColumns"),
          names("skipColumns"),
          asked.truth("table", false));
    } catch (IllegalArgumentException wrong) {
      throw Refused.badRequest(wrong.getMessage() + ".");
    }
  }

  private List<String> names(String field) {
    require(
        asked.list(field).size() <= CsvHeader.MAX_COLUMNS
            && asked.list(field).stream().allMatch(String.class::isInstance),
        field + " must be a list of up to " + CsvHeader.MAX_COLUMNS + " texts.");
    return asked.list(field).stream().map(String.class::cast).toList();
  }

  private DataFormat format(String field) {
    return asked
        .optionalText(field)
        .filter(name -> !name.equalsIgnoreCase(TopicSchemas.FORMAT))
        .map(
            name ->
                DataFormat.named(name)
                    .orElseThrow(
                        () -> Refused.badRequest(field + " names no format: " + name + ".")))
        .orElse(DataFormat.AUTO);
  }

  private static MissingValue missingValue(String name) {
    require(
        name.equals("tombstone") || name.equals("empty"),
        "missingValue must be tombstone or empty, not " + name + ".");
    return name.equals("empty") ? MissingValue.EMPTY : MissingValue.TOMBSTONE;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw Refused.badRequest(otherwise);
    }
  }
}
