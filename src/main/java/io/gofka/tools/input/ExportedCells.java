package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.tools.input.JsonLines.MissingValue;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.CsvFormats;
import io.gofka.tools.inspect.DataFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns the cells of an exported row into the bytes of key, value and headers again.
 *
 * @param hasFormats whether the file has the column of {@link CsvFormats}
 */
record ExportedCells(CsvFormats formats, boolean hasFormats, RowOptions options) {
  static ExportedCells of(Optional<String> formats, RowOptions options) throws BadLineException {
    try {
      return new ExportedCells(CsvFormats.read(formats.orElse("")), formats.isPresent(), options);
    } catch (BadDataException malformed) {
      throw new BadLineException("the column 'formats' is " + malformed.getMessage());
    }
  }

  /**
   * @param part "key" or "value"
   * @param headers of the record; a header with a schema id is replaced in this list
   */
  byte[] data(String part, String cell, List<Header> headers) throws BadLineException {
    String format = formats.get(part).orElse("");
    if (format.isEmpty()) {
      if (!hasFormats
          && options.format(part) == DataFormat.AUTO
          && !options.schemas().encodes(part)
          && LineWarnings.isBase64(cell)) {
        throw new BadLineException(
            "the %1$s could be text, or binary data in base64; set --%1$s-format to text or base64, or export it with --exact"
                .formatted(part));
      }
      return cell.isEmpty() ? missing(part) : text(part, cell.getBytes(UTF_8), headers);
    }
    boolean encodes = options.schemas().encodes(part);
    if (!List.of(CsvFormats.SCHEMA, CsvFormats.SCHEMA_STRING, CsvFormats.SCHEMA_BASE64)
        .contains(format)) {
      if (encodes && !format.equals(CsvFormats.NULL)) {
        throw new BadLineException(
            "the %1$s was exported as %2$.40s, which no schema encodes; leave out --%1$s-schema"
                .formatted(part, format));
      }
      return bytes(part, format, cell);
    }
    if (!encodes && options.format(part) == DataFormat.AUTO) {
      throw new BadLineException(
          "the %1$s had a schema; set --%1$s-schema, or --%1$s-format text to send it without"
              .formatted(part));
    }
    String text =
        format.equals(CsvFormats.SCHEMA_BASE64)
            ? LineFormat.text(bytes(part, DataFormat.BASE64.label(), cell))
            : cell;
    boolean needsQuotes = encodes && !format.equals(CsvFormats.SCHEMA);
    return text(part, (needsQuotes ? CellJson.quoted(text) : text).getBytes(UTF_8), headers);
  }

  byte[] text(String part, byte[] text, List<Header> headers) throws BadLineException {
    if (!options.schemas().encodes(part)) {
      return options.data(part, text);
    }
    Optional<String> message = formats.get(part + "Message");
    return formats.get(part + "Id").isPresent()
        ? options.schemas().encodeWithoutId(part, text, message)
        : options.schemas().encode(part, text, message, null, headers);
  }

  /** A tombstone deletes, so an empty cell becomes a tombstone only if the user says so. */
  byte[] missing(String part) throws BadLineException {
    if (part.equals("key")) {
      return null;
    }
    MissingValue meaning =
        options
            .missingValue()
            .orElseThrow(
                () ->
                    new BadLineException(
                        "no value; set --missing-value to tombstone or empty, or export it with --exact"));
    return meaning == MissingValue.EMPTY ? new byte[0] : null;
  }

  private static byte[] bytes(String part, String format, String cell) throws BadLineException {
    if (!format.equals(CsvFormats.NULL) && !format.equals(CsvFormats.EMPTY)) {
      DataFormat named =
          DataFormat.named(format)
              .orElseThrow(
                  () ->
                      new BadLineException(
                          "the %s has the unknown format '%.40s'".formatted(part, format)));
      return RowOptions.read(part, named, cell.getBytes(UTF_8));
    }
    if (!cell.isEmpty()) {
      throw new BadLineException(
          "has a %1$s, but the column 'formats' says %1$s=%2$s; remove one of them"
              .formatted(part, format));
    }
    return format.equals(CsvFormats.NULL) ? null : new byte[0];
  }

  List<Header> headers(String cell) throws BadLineException {
    List<Header> headers = new ArrayList<>();
    if (cell.isBlank()) {
      return headers;
    }
    if (!cell.startsWith("[")) {
      throw noHeaders(cell);
    }
    for (JsonSource element : JsonSource.of(cell.getBytes(UTF_8)).parts()) {
      String part = "header" + (headers.size() + 1);
      String text = element.text();
      int equals = formats.get(part + "NameLength").map(Integer::valueOf).orElse(text.indexOf('='));
      if (!element.isString() || !text.startsWith("=", equals)) {
        throw noHeaders(cell);
      }
      String format = formats.get(part).orElse(DataFormat.TEXT.label());
      String value = text.substring(equals + 1);
      if (!hasFormats && (value.equals("null") || LineWarnings.isBase64(value))) {
        options
            .warnings()
            .accept(
                "a header that may have been binary or null is sent as text; to keep such headers, export them with --exact");
      }
      boolean isNull = format.equals(CsvFormats.NULL) && value.equals("null");
      headers.add(
          new Header(text.substring(0, equals), isNull ? null : bytes(part, format, value)));
    }
    return headers;
  }

  private static BadLineException noHeaders(String cell) {
    return new BadLineException(
        "the headers are no list such as [\"name=value\"]: '%.40s'".formatted(cell));
  }
}
