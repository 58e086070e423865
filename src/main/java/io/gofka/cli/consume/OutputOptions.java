package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.record.FormatOptions;
import io.gofka.common.HeapShare;
import io.gofka.tools.inspect.Columns;
import io.gofka.tools.inspect.CsvPrinter;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.FieldCounts;
import io.gofka.tools.inspect.JsonPrinter;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The options that say how {@code consume} prints a record. */
public final class OutputOptions {
  private static final String FURTHER_LINES = "    ";
  private static final long MAX_COUNT_BYTES = HeapShare.HEAP_BYTES / 3;

  @Option(
      names = {"-d", "--details"},
      description = "Also print time, partition, offset and headers of each record.")
  private boolean details;

  @Option(
      names = "--columns",
      paramLabel = "FIELDS",
      description =
          "Print these fields with tabs between them, such as 'key,value.status'. Also with --csv"
              + " and --json. In 'gofka consume', 'value.*' is a column for each field.")
  private String columns;

  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  private boolean csv;

  @Option(
      names = "--plain",
      description = "With --csv: write values as they are, for a database or another program.")
  private boolean plain;

  @Option(
      names = "--exact",
      description =
          "With --csv: add the column 'formats', by which 'gofka produce --csv' restores binary data, schemas and tombstones.")
  private boolean exact;

  @Option(
      names = "--format",
      paramLabel = "TEXT",
      description =
          "Print each record like this, such as '%%p@%%o %%k: %%s\\n'. %%s value, %%k key, %%h"
              + " headers, %%t topic, %%p partition, %%o offset, %%T timestamp, %%S and %%K sizes,"
              + " %%{value.status} a field.")
  private String format;

  /**
   * A terminal gets no control character of a record. A pipe or a file gets the record as it is.
   *
   * @throws IllegalArgumentException when the options are wrong, or contradict each other
   */
  public RecordPrinter printer(
      ClientConnection connection, FormatOptions formats, RecordDecoder decoder) {
    checkCombinations(connection.json(), formats);
    return printer(connection, formats, decoder, columns == null ? List.of() : Field.list(columns));
  }

  /** The columns, if records have to tell which they are. */
  Optional<Columns> wildcardColumns(ClientConnection connection, FormatOptions formats) {
    checkCombinations(connection.json(), formats);
    return Optional.ofNullable(columns).map(Columns::of).filter(Columns::hasWildcard);
  }

  CountPrinter counter(
      ClientConnection connection, FormatOptions formats, RecordDecoder decoder, String fields) {
    checkCombinations(connection.json(), formats);
    List<String> others = new ArrayList<>();
    add(others, columns != null, "--columns");
    add(others, format != null, "--format");
    add(others, details, "--details");
    add(others, exact, "--exact");
    add(others, formats.separator().isPresent(), "--key-separator");
    if (!others.isEmpty()) {
      throw new IllegalArgumentException(
          "--count-by prints no records: leave out " + others.get(0));
    }
    return new CountPrinter(
        decoder,
        FieldCounts.by(fields, MAX_COUNT_BYTES),
        rowFormat(connection, formats.nullText().orElse("(none)")),
        StandardStreams.isShown());
  }

  private RowFormat rowFormat(ClientConnection connection, String nullText) {
    if (csv) {
      return plain ? RowFormat.PLAIN_CSV : RowFormat.SPREADSHEET;
    }
    return connection.json() ? RowFormat.JSON : RowFormat.withTabs(nullText);
  }

  /**
   * @param fields those of {@code --columns}
   */
  RecordPrinter printer(
      ClientConnection connection,
      FormatOptions formats,
      RecordDecoder decoder,
      List<Field> fields) {
    boolean isShown = StandardStreams.isShown();
    if (format != null) {
      var text =
          new TextPrinter(
              decoder, formats.separator(), false, false, formats.nullText().orElse(""));
      return new FormatPrinter(format, text, isShown ? ShownRecords::of : UnaryOperator.identity());
    }
    RecordPrinter printer = withoutFormat(connection, formats, decoder, fields);
    return isShown ? new ShownRecords(printer, details ? FURTHER_LINES : "") : printer;
  }

  private RecordPrinter withoutFormat(
      ClientConnection connection,
      FormatOptions formats,
      RecordDecoder decoder,
      List<Field> fields) {
    if (csv && !plain) {
      return exact
          ? CsvPrinter.exact(decoder)
          : new CsvLossWarning(new CsvPrinter(decoder, fields), connection.err()::println);
    }
    if (csv || columns != null) {
      return new ColumnPrinter(
          decoder,
          columns == null ? CsvPrinter.ALL : fields,
          rowFormat(connection, formats.nullText().orElse("")));
    }
    if (connection.json()) {
      return new JsonPrinter(decoder);
    }
    String nullText = formats.nullText().orElse("null");
    boolean forPeople = details || StandardStreams.isShown();
    var text = new TextPrinter(decoder, formats.separator(), details, forPeople, nullText);
    return forPeople
        ? text
        : new LossWarning(text, formats.nullText().isPresent(), connection.err()::println);
  }

  /** Whether the output says what its columns are. */
  boolean namesColumns(ClientConnection connection) {
    return csv || connection.json();
  }

  /** Whether the output names the schema of each record. */
  public boolean namesSchemas(ClientConnection connection) {
    return details || (connection.json() && columns == null);
  }

  private void checkCombinations(boolean json, FormatOptions formats) {
    if (columns != null && columns.isBlank()) {
      throw new IllegalArgumentException("--columns takes fields such as 'key,value.status'");
    }
    if (exact && (!csv || columns != null)) {
      throw new IllegalArgumentException("--exact is for --csv without --columns");
    }
    if (plain && (!csv || exact)) {
      throw new IllegalArgumentException("--plain is for --csv without --exact");
    }
    List<String> given = new ArrayList<>();
    add(given, csv, "--csv");
    add(given, format != null, "--format");
    add(given, columns != null && !csv, "--columns");
    if (!given.isEmpty()) {
      add(given, json && !given.contains("--columns"), "--json");
      add(given, details, "--details");
      add(given, formats.separator().isPresent(), "--key-separator");
      add(given, csv && formats.nullText().isPresent(), "--null");
    }
    if (given.size() > 1) {
      throw new IllegalArgumentException(
          given.get(0) + " and " + given.get(1) + " don't go together: leave one out");
    }
  }

  private static void add(List<String> given, boolean isGiven, String option) {
    if (isGiven) {
      given.add(option);
    }
  }
}
