package io.gofka.tools.clusterfile.format;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;

import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.input.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/** Turns a file into YAML's nodes. No message quotes the file, which may have a password. */
final class YamlText {
  private static final int MAX_BYTES = 64 << 20;
  private static final int MAX_DEPTH = 32;

  private YamlText() {}

  /**
   * Reads UTF-8, or the UTF-16 with a byte-order mark that PowerShell writes.
   *
   * @throws IllegalArgumentException with the reason why the file can't be read
   */
  static String read(Path file) {
    byte[] bytes = bytes(file);
    Charset charset = ByteOrderMark.charsetOf(bytes).orElse(StandardCharsets.UTF_8);
    CharBuffer text = CharBuffer.allocate(bytes.length);
    boolean wrong = charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
    String decoded = text.flip().toString();
    if (wrong) {
      throw new IllegalArgumentException(
          "line " + lineAtEnd(decoded) + " is not in UTF-8; save the file in that encoding");
    }
    return decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
  }

  private static byte[] bytes(Path file) {
    String problem;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length <= MAX_BYTES) {
        return bytes;
      }
      problem = "the file is larger than " + (MAX_BYTES >> 20) + " MiB";
    } catch (NoSuchFileException missing) {
      problem = "the file doesn't exist";
    } catch (AccessDeniedException denied) {
      problem = "this user may not read the file";
    } catch (IOException unreadable) {
      problem = "the file can't be read: " + unreadable.getMessage();
    }
    throw new IllegalArgumentException(Files.isDirectory(file) ? "this is a directory" : problem);
  }

  private static int lineAtEnd(String text) {
    return (int) (text + ".").lines().count();
  }

  /** The only document of a text; empty after a mistake that hides its content. */
  static Optional<Node> document(String text, List<Problem> problems) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE); // The size of the file is bounded already.
    options.setMaxAliasesForCollections(Integer.MAX_VALUE); // No alias is copied.
    options.setNestingDepthLimit(MAX_DEPTH);
    Node first = null;
    try {
      for (Node document :
          new Yaml(new SafeConstructor(options)).composeAll(new StringReader(text))) {
        if (document.getTag().equals(Tag.NULL)) {
          continue;
        }
        if (first == null) {
          first = document;
        } else {
          problems.add(
              new Problem(
                  YamlValue.line(document),
                  "a second YAML document begins here; a cluster file has only one"));
        }
      }
    } catch (YAMLException noYaml) {
      problems.add(explain(noYaml, text));
      return Optional.empty();
    }
    if (first == null) {
      problems.add(
          new Problem(NO_LINE, "the file is empty; write {} for a file that declares nothing"));
    }
    return Optional.ofNullable(first);
  }

  private static Problem explain(YAMLException noYaml, String text) {
    if (noYaml instanceof ReaderException unprintable) {
      int at = Math.max(0, text.indexOf(unprintable.getCodePoint()));
      return new Problem(lineAtEnd(text.substring(0, at)), "this line has a control character");
    }
    if (!(noYaml instanceof MarkedYAMLException marked) || marked.getProblemMark() == null) {
      return new Problem(
          NO_LINE, "this is not YAML: " + noYaml.getMessage().lines().findFirst().orElse(""));
    }
    String all = marked.getContext() + " " + marked.getProblem();
    int line = marked.getProblemMark().getLine() + 1;
    if (all.matches("(?s).*\\b(alias|anchor|tag)\\b.*")) {
      return new Problem(
          line,
          "a value that begins with *, & or ! needs quotes, unless it is an alias of an anchor above");
    }
    if (all.contains("TAB")) {
      return new Problem(line, "this line is indented by a tab; use spaces");
    }
    if (all.contains("quoted scalar") && marked.getContextMark() != null) {
      return new Problem(
          marked.getContextMark().getLine() + 1,
          "this text in quotes has no end, or a wrong \\ escape");
    }
    return new Problem(line, "this is not YAML; check its indentation, colons and quotes");
  }
}
