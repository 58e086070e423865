package io.gofka.cli;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Standard input and output as bytes. They tell their errors, which {@code System.out} hides. What
 * they are connected to is known on Linux.
 */
public final class StandardStreams {
  private static final int BUFFER_BYTES = 64 << 10;

  private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

  private StandardStreams() {}

  public static InputStream in() {
    return new FileInputStream(FileDescriptor.in);
  }

  /** Whether somebody types the input. */
  public static boolean isTyped() {
    return isTerminal(0);
  }

  /** Whether the output goes to a terminal. */
  public static boolean isShown() {
    return isTerminal(1);
  }

  private static boolean isTerminal(int descriptor) {
    return kind(descriptor).filter(kind -> kind.matches("/dev/(pts/|tty|console).*")).isPresent();
  }

  /** Whether the input is known not to be typed. */
  public static boolean isRedirected() {
    return kind(0).isPresent() && !isTyped();
  }

  public static OutputStream out() {
    return new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES);
  }

  /**
   * Whether writing has failed because nobody reads any more, as after {@code | head}. The text of
   * the error is in the user's language, so that only the kind of the output tells it for sure.
   */
  public static boolean isClosedPipe(IOException failure) {
    return kind(1)
        .map(kind -> kind.startsWith("pipe:"))
        .orElseGet(
            () -> String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("pipe"));
  }

  /** The same when the error isn't known. */
  static boolean isPipe() {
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
