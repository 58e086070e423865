package io.gofka.cli;

import io.gofka.common.Printable;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Locale;

/**
 * The writer behind the standard output and the standard error of every command. Names and messages
 * from a cluster, a file or a server may have any character, so all text is made {@link Printable}
 * here, and a command needs no guard of its own.
 *
 * <p>A line ends only by {@code println}, or in the format of {@code printf}. A line feed within a
 * text is escaped, so that a name can't forge a line.
 */
public final class Terminal extends PrintWriter {
  private final PrintWriter target;
  private volatile boolean isForJson;

  private Terminal(PrintWriter target) {
    super(target);
    this.target = target;
  }

  /** The writer itself if it is a terminal already. */
  public static Terminal of(PrintWriter target) {
    return target instanceof Terminal terminal ? terminal : new Terminal(target);
  }

  /** Writes in the stream's own charset. */
  public static Terminal of(PrintStream stream) {
    Writer text =
        new Writer() {
          @Override
          public void write(char[] characters, int offset, int length) {
            stream.print(new String(characters, offset, length));
          }

          @Override
          public void flush() {
            stream.flush();
          }

          @Override
          public void close() {
            stream.close();
          }
        };
    return new Terminal(new PrintWriter(text, true));
  }

  /** From now on the text is JSON, whose strings have no line ends. */
  void expectJson() {
    isForJson = true;
  }

  /** For the help, which has colours, and no foreign text. */
  PrintWriter withColours() {
    return target;
  }

  /** Prints a text with its own line ends and tabs, such as a stack trace. */
  public void printWithLayout(String text) {
    target.write(Printable.withLayout(text));
  }

  /** Prints the content of a file, such as a schema. A pipe or a file gets it unchanged. */
  public void printDocument(String text) {
    target.write(StandardStreams.isShown() ? Printable.withLayout(text) : text);
    flush();
  }

  public void printStackTrace(Throwable failure) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    printWithLayout(trace.toString());
    flush();
  }

  @Override
  public void write(String text, int offset, int length) {
    String part = text.substring(offset, offset + length);
    target.write(isForJson ? Printable.withLayout(part) : Printable.of(part));
  }

  @Override
  public void write(char[] characters, int offset, int length) {
    write(new String(characters, offset, length));
  }

  @Override
  public void write(int character) {
    write(String.valueOf((char) character));
  }

  @Override
  public void println() {
    target.println();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  @Override
  public PrintWriter format(String format, Object... values) {
    return format(Locale.getDefault(Locale.Category.FORMAT), format, values);
  }

  @Override
  public PrintWriter format(Locale locale, String format, Object... values) {
    printWithLayout(String.format(locale, format, Printable.values(values)));
    flush();
    return this;
  }
}
