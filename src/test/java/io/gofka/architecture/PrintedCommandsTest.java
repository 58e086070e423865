package io.gofka.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A value gets into a printed command only through the class or the module that quotes it. */
@InCi
class PrintedCommandsTest {
  /** A program and the words after it, up to the end of a clause. */
  private static final String COMMAND =
      "\\b(?:gofka(?! command )|kcat|chmod|chown|kubectl|helm|kinit|kafka-[a-z-]+\\.sh)"
          + "(?: (?:[\\w=/|+-]|[.,:](?=\\w))++)+?(?: ['\"]?[\\w.=-]*+)?";

  private static final Pattern IN_JAVA =
      Pattern.compile(
          "(?<!ShellCommand\\.of\\(\")"
              + COMMAND
              + "(?:%(?:\\d+\\$)?s|\\{}|\" ?\\+)"
              + "|(?:ShellCommand\\.of|ProgramFile\\.call|\\.followedBy)\\(\"[^\"]*+\"(?![,)])");

  private static final Pattern IN_SCRIPTS =
      Pattern.compile("(?<!shellCommand`(?:echo hello \\| )?)" + COMMAND + "(?:\\$\\{|' ?\\+)");

  private static final Pattern COMMENT = Pattern.compile("(?m)^ *+(?:/?\\*|//).*+");

  private static List<String> found(Pattern pattern, String source) {
    String code =
        COMMENT
            .matcher(source)
            .replaceAll("")
            .replaceAll("\\s++", " ")
            .replace("( ", "(")
            .replace("\" + \"", "");
    return pattern.matcher(code).results().map(MatchResult::group).toList();
  }

  private static List<String> found(Pattern pattern, String folder, String suffix)
      throws IOException {
    List<String> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of(folder))) {
      for (Path file : files.filter(each -> each.toString().endsWith(suffix)).toList()) {
        found(pattern, Files.readString(file)).forEach(text -> all.add(file + ": " + text));
      }
    }
    return all;
  }

  @Test
  void javaBuildsCommandsWithShellCommand() throws IOException {
    assertEquals(
        List.of(),
        found(IN_JAVA, "src/main/java", ".java"),
        "Use ShellCommand.of with a constant template");
  }

  @Test
  void pageBuildsCommandsWithShellCommand() throws IOException {
    assertEquals(
        List.of(), found(IN_SCRIPTS, "webroot/js", ".js"), "Use the tag of shell-command.js");
  }

  @Test
  void eachWayToJoinACommandIsFound() {
    for (String source :
        List.of(
            "\"Run 'gofka groups \" + group",
            "\"Run gofka groups\"\n  + \" reset --topic=%2$s\".formatted(a, b)",
            "LOG.warn(\"Run gofka scrub {}\", topic)",
            "ShellCommand.of(\n  \"gofka groups \" + group)",
            "command.followedBy(\"--topic \" + topic)")) {
      assertEquals(1, found(IN_JAVA, source).size(), source);
    }
    assertEquals(1, found(IN_SCRIPTS, "html`<code>gofka groups ${name}</code>`").size());
  }
}
