package io.gofka.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.FirstLine;
import io.gofka.cli.StandardStreams;
import io.gofka.common.Printable;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads passwords. They are never arguments, which other users of the machine could see. */
public final class Passwords {
  private Passwords() {}

  /** The first line of a file. */
  static String of(Path file) {
    return notEmpty(new String(SmallFiles.read(file), UTF_8).lines().findFirst().orElse(""));
  }

  /** Empty when there is no terminal. */
  @SuppressWarnings("SystemConsoleNull") // StandardStreams knows whether there is a terminal.
  static Optional<String> typed(String question) {
    Console console = System.console();
    if (console == null || !StandardStreams.isTyped()) {
      return Optional.empty();
    }
    char[] password = console.readPassword("%s: ", Printable.of(question));
    return Optional.of(notEmpty(password == null ? "" : new String(password)));
  }

  /** A password to be set: from a file, typed twice, or the first line of the standard input. */
  public static String newOne(String user, Optional<Path> file) {
    if (file.isPresent()) {
      return of(file.get());
    }
    Optional<String> typed = typed("New password of " + user);
    if (typed.isPresent() && !typed.equals(typed("Once more"))) {
      throw new IllegalArgumentException("The two passwords differ");
    }
    return typed.orElseGet(Passwords::fromInput);
  }

  private static String fromInput() {
    if (StandardStreams.isTyped()) { // It would be shown while it is typed.
      throw new IllegalArgumentException("Give the new password by --new-password-file");
    }
    try {
      return notEmpty(FirstLine.read().orElse(""));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException("The standard input can't be read", unreadable);
    }
  }

  private static String notEmpty(String password) {
    if (password.isEmpty()) {
      throw new IllegalArgumentException("The password is empty");
    }
    return password;
  }
}
