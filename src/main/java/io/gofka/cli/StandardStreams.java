package io.gofka.cli;

import com.fasterxml.jackson.core.JacksonException;
import io.gofka.common.OperatingSystem;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Standard input and output as bytes. They tell their errors, which {@code System.out} hides. What
 * each is connected to is known on Linux; elsewhere only whether both are a terminal.
 */
public final class StandardStreams {
  private static final int BUFFER_BYTES = 64 << 10;

  private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

  private StandardStreams() {}

  public static InputStream in() {
    InputStream in = new FileInputStream(FileDescriptor.in);
    return codePage().map(charset -> ConsoleText.typed(in, charset)).orElse(in);
  }

  /** Of a Windows console; other terminals take UTF-8. */
  private static Optional<Charset> codePage() {
    return OperatingSystem.isWindows() ? terminal().map(Console::charset) : Optional.empty();
  }

  /** There can be a console without a terminal. */
  private static Optional<Console> terminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  /** Whether somebody types the input. */
  public static boolean isTyped() {
    return isTerminal(0);
  }

  /** Whether the output goes to a terminal. */
  public static boolean isShown() {
    return isTerminal(1);
  }

  /** Whether somebody sees the standard error, and can press Ctrl-C. */
  public static boolean isWatched() {
    return isTerminal(0) && isTerminal(2);
  }

  private static boolean isTerminal(int descriptor) {
    return kind(descriptor)
        .map(kind -> kind.matches("/dev/(pts/|tty|console).*"))
        .orElseGet(() -> terminal().isPresent());
  }

  /** The keys that end a typed input. */
  public static String endOfInput() {
    return OperatingSystem.isWindows() ? "Ctrl-Z with Enter" : "Ctrl-D";
  }

  public static OutputStream out() {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    return codePage()
        .map(charset -> ConsoleText.shown(out, charset))
        .orElseGet(() -> new BufferedOutputStream(out, BUFFER_BYTES));
  }

  /**
   * Whether writing has failed because nobody reads any more, as after {@code | head}. The text of
   * the error is in the user's language, so that only the kind of the output tells it for sure.
   */
  public static boolean isClosedPipe(IOException failure) {
    if (failure instanceof JacksonException) {
      return false; // It is about the content.
    }
    return kind(1)
        .map(kind -> kind.startsWith("pipe:"))
        .orElseGet(
            () -> String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("pipe"));
  }

  /**
   * The same when the error isn't known: where the kind isn't either, a line end shows it again.
   */
  static boolean isPipe() {
    if (kind(1).isEmpty()) {
      try {
        new FileOutputStream(FileDescriptor.out).write('\n');
      } catch (IOException again) {
        return isClosedPipe(again);
      }
    }
    return kind(1).filter(kind -> kind.startsWith("pipe:")).isPresent();
  }

  private static Optional<String> kind(int descriptor) {
    try {
      Path file = DESCRIPTORS.resolve(Integer.toString(descriptor));
      return Optional.of(Files.readSymbolicLink(file).toString());
    } catch (IOException | UnsupportedOperationException noLinux) {
      return Optional.empty();
    }
  }
}
