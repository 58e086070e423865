package io.gofka.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.PosixShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellCommandTest {
  @TempDir Path folder;

  @Needs(Need.UNIX)
  @Test
  void shellPassesEachValueAsItIs() throws IOException {
    List<String> values =
        new ArrayList<>(
            List.of("", "~", "=a", "$(echo RAN)", "{a,b}", "it's\n\n", "%s\t\\n'", "é\u202e😀"));
    for (char each = 1; each < 0xA0; each++) {
      values.add("a" + each + "7");
    }
    ShellCommand command = ShellCommand.of("gofka");
    for (String value : values) {
      command = command.followedBy("%s", value);
    }

    assertEquals(values, PosixShell.argumentsOf(command.toString(), folder));
    assertEquals(command.toString(), Printable.of(command.toString()));
    assertFalse(command.toString().contains("`"));
  }

  @Needs(Need.UNIX)
  @Test
  void shellRefusesANameWithANulInsteadOfUsingAnotherName() throws IOException {
    var command = ShellCommand.of("gofka groups delete %s", "bill\0ing");

    assertEquals(List.of(), PosixShell.argumentsOf(command.toString(), folder));
  }

  @Test
  void valueIsNeverAnOptionOrAFileOfArguments() {
    String template = "gofka acls allow %s read --group %s";

    assertEquals(
        "gofka acls allow --group=-g -- -ann read",
        ShellCommand.of(template, "-ann", "-g").toString());
    assertEquals(
        "gofka acls allow @@ann read --group 'a b'",
        ShellCommand.of(template, "@ann", "a b").toString());
  }

  @Test
  void optionsAreAddedBeforeTheEndOfOptions() {
    String text =
        "Run %s or %s, see `gofka help`."
            .formatted(
                ShellCommand.of("gofka doctor").inQuotes(),
                ShellCommand.of("gofka groups --topic %s %s", "a' -- b", "-g").inQuotes());

    assertEquals(
        "Run 'gofka doctor --profile p' or `gofka groups --topic 'a'\\'' -- b' --profile p -- -g`, see `gofka help`.",
        ShellCommand.option("--profile", "p").addToCommandsIn(text));
    assertEquals(
        "`gofka doctor --profile 'my p'`",
        ShellCommand.option("--profile", "my p").addToCommandsIn("'gofka doctor'"));
  }
}
