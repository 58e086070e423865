package io.gofka.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Keeps the arguments as the user has typed them, where the JVM or Picocli would change them. */
final class Arguments {
  /** What the JVM puts in place of a byte that the locale's charset lacks. */
  private static final String REPLACEMENT = "\uFFFD";

  private static final Path OF_PROCESS = Path.of("/proc/self/cmdline");

  /** The values of these options become part of records. */
  private static final Set<String> DATA =
      Set.of("-k", "--key", "-H", "--header", "-K", "--key-separator", "--null");

  private Arguments() {}

  /**
   * @throws IllegalArgumentException when an argument is text neither in the locale's charset nor
   *     in UTF-8
   */
  static List<String> asTyped(List<String> words) {
    List<String> typed = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i).contains(REPLACEMENT) ? readAgain(words, i) : words.get(i);
      // Picocli reads @name from a file, and @@name as @name.
      boolean data = i > 0 && DATA.contains(words.get(i - 1)) && word.startsWith("@");
      typed.add(data ? "@" + word : word);
    }
    return typed;
  }

  /** Linux has the bytes of the arguments; the program's are the last. */
  private static String readAgain(List<String> words, int index) {
    try {
      String[] all = Files.readString(OF_PROCESS, ISO_8859_1).split("\0", -1);
      int at = all.length - 1 - words.size() + index;
      if (at >= 0 && ascii(all[at]).equals(ascii(words.get(index)))) {
        return UTF_8.newDecoder().decode(ByteBuffer.wrap(all[at].getBytes(ISO_8859_1))).toString();
      }
    } catch (IOException noLinuxOrNoUtf8) {
      // Explained below.
    }
    throw new IllegalArgumentException(
        ("The argument '%s' has bytes that are no text in this locale. Write it in UTF-8, with"
                + " LC_ALL=C.UTF-8; a binary key takes --key-format hex.")
            .formatted(words.get(index)));
  }

  private static String ascii(String word) {
    return word.replaceAll("\\P{ASCII}", "");
  }
}
