package io.gofka.cli.record;

import io.gofka.tools.inspect.DataFormat;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say how keys and values are written; the same for both directions. */
public final class FormatOptions {
  @Option(
      names = {"-K", "--key-separator"},
      paramLabel = "TEXT",
      description = "What stands between key and value, such as ':' or '\\t'. Default: no keys.")
  private String separator;

  @Option(
      names = "--key-format",
      paramLabel = "FORMAT",
      defaultValue = "auto",
      description =
          "auto, text, json, hex, base64, int16, int32, int64, float32 or float64. Default: auto,"
              + " which is text, and base64 for data that isn't text.")
  private DataFormat key;

  @Option(
      names = "--value-format",
      paramLabel = "FORMAT",
      defaultValue = "auto",
      description = "Format of values; see --key-format.")
  private DataFormat value;

  @Option(
      names = "--null",
      paramLabel = "TEXT",
      description = "The text that stands for a null key, or a null value (a tombstone).")
  private String nullText;

  public Optional<String> separator() {
    return Optional.ofNullable(separator).map(text -> text.replace("\\t", "\t"));
  }

  public DataFormat key() {
    return key;
  }

  public DataFormat value() {
    return value;
  }

  public Optional<String> nullText() {
    return Optional.ofNullable(nullText);
  }
}
