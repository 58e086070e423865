package io.gofka.cli.completion;

import io.gofka.common.ShellCommand;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A shell with completion: the parts of its script, and how text is written in it. */
enum Shell {
  BASH,
  ZSH,
  FISH;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Names of resources. */
  List<String> parts() {
    String own = "completion." + word();
    return this == FISH ? List.of(own) : List.of("completion.sh", own);
  }

  /** Whatever characters the text has. */
  String quoted(String text) {
    return ShellCommand.quoted(this == FISH ? text.replace("\\", "\\\\") : text);
  }

  /**
   * A branch of a case statement that answers with these words.
   *
   * @param patterns in which a star stands for any text
   */
  String branch(Collection<String> patterns, String words) {
    var quoted = patterns.stream().map(this::quoted);
    if (this == FISH) {
      return "    case %s; string split -n -- ' ' %s\n"
          .formatted(quoted.collect(Collectors.joining(" ")), quoted(words));
    }
    return "    %s) REPLY=%s ;;\n"
        .formatted(quoted.collect(Collectors.joining(" | ")).replace("'*", "*'"), quoted(words));
  }
}
