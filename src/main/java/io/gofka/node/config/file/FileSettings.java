package io.gofka.node.config.file;

import io.gofka.node.config.Mistake;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the settings of a file, each with its line: YAML, or Kafka's {@code server.properties}. */
public final class FileSettings {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /** The first setting of a properties file; one of YAML has the form {@code name:}. */
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z][\\w.-]*\\s*=.*");

  private final Path file;
  private final List<Mistake> mistakes;
  private final List<String> notes;

  private FileSettings(Path file, List<Mistake> mistakes, List<String> notes) {
    this.file = file;
    this.mistakes = mistakes;
    this.notes = notes;
  }

  /**
   * @param mistakes receives errors in the file
   * @param notes receives warnings about the file
   */
  public static List<Setting> read(Path file, List<Mistake> mistakes, List<String> notes) {
    return new FileSettings(file, mistakes, notes).read();
  }

  /**
   * The text of a file that a setting names, to the letter.
   *
   * @throws IllegalArgumentException with the reason why it can't be read
   */
  public static String text(Path file) {
    return new String(content(file), StandardCharsets.UTF_8).replaceFirst("^\\uFEFF", "");
  }

  /**
   * @throws IllegalArgumentException with the reason why it can't be read
   */
  static byte[] content(Path file) {
    String problem;
    try (InputStream input = Files.newInputStream(file)) {
      byte[] content = input.readNBytes(MAX_FILE_BYTES + 1);
      if (content.length <= MAX_FILE_BYTES) {
        return content;
      }
      problem = "it is larger than " + MAX_FILE_BYTES + " bytes, too large for a configuration";
    } catch (NoSuchFileException missing) {
      problem = "the file doesn't exist";
    } catch (AccessDeniedException denied) {
      // Windows gives this failure for a directory, too.
      problem =
          Files.isDirectory(file) ? "it is a directory" : "this user is not allowed to read it";
    } catch (IOException unreadable) {
      problem = Files.isDirectory(file) ? "it is a directory" : "it can't be read: " + unreadable;
    }
    throw new IllegalArgumentException(problem);
  }

  private List<Setting> read() {
    byte[] content;
    try {
      content = content(file);
    } catch (IllegalArgumentException unreadable) {
      report(unreadable.getMessage());
      return List.of();
    }
    return DottedPeers.joined(parse(content));
  }

  private List<Setting> parse(byte[] content) {
    boolean properties = isProperties(content);
    Optional<String> text = FileText.decode(content, properties);
    if (text.isEmpty()) {
      report("it is not text");
      return List.of();
    }
    if (text.get().isBlank()) {
      notes.add(
          file + " is empty; all settings have their defaults."); // It may have been truncated.
    }
    return properties
        ? PropertiesSettings.read(text.get(), file.toString(), mistakes, notes)
        : YamlSettings.read(text.get(), file.toString(), mistakes);
  }

  /** Decided by the file's name, or else by its first setting. */
  private boolean isProperties(byte[] content) {
    String name = file.toString().toLowerCase(Locale.ROOT);
    if (name.endsWith(".yaml") || name.endsWith(".yml")) {
      return false;
    }
    return name.endsWith(".properties")
        || FileText.decode(content, true).stream()
            .flatMap(String::lines)
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("!"))
            .findFirst()
            .filter(line -> ASSIGNMENT.matcher(line).matches())
            .isPresent();
  }

  private void report(String problem) {
    mistakes.add(Mistake.inFile(new Origin.Other(file.toString()), problem));
  }
}
