package io.gofka.cli.habit;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;

/** The verbs that tools have other words for. */
enum Verb {
  LIST("list|ls|get|show|describe|desc|info|status|inspect|view|details", "list"),
  CREATE("create|add|new|make|mk", "create add register set"),
  SET("set|alter|edit|update|modify|patch|change", "set"),
  DELETE("delete|del|remove|rm|drop|destroy", "delete remove unset");

  private final String synonyms;
  private final String subcommands;

  Verb(String synonyms, String subcommands) {
    this.synonyms = synonyms;
    this.subcommands = subcommands;
  }

  static Optional<Verb> of(String word) {
    return Arrays.stream(values()).filter(verb -> word.matches(verb.synonyms)).findFirst();
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The subcommand that does this. */
  Optional<CommandLine> below(CommandLine command, boolean hasNames) {
    String choices = this == LIST && hasNames ? "describe show list" : subcommands;
    return Arrays.stream(choices.split(" ", -1))
        .filter(command.getSubcommands()::containsKey)
        .findFirst()
        .map(command.getSubcommands()::get);
  }
}
