package io.gofka.cli.habit;

import io.gofka.cli.habit.HabitTable.Kind;
import io.gofka.cli.habit.HabitTable.Row;
import io.gofka.common.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Takes the words that name a command out of a line, until a word isn't understood. */
final class CommandSearch {
  /** Words before a command that say nothing here. */
  private static final String PROGRAMS = "kafka|rpk|kcat|kafkacat|kubectl|gofka|security";

  private static final String NO_WORD = "-";

  private final CommandLine root;
  private final UnaryOperator<List<String>> kafkaOptions;
  private final Findings findings;
  private CommandLine command;
  private List<String> rest;

  /** The words as they were typed, for the message. */
  private ShellCommand typed = ShellCommand.of("gofka");

  /** The verb that was typed before the noun. */
  private Optional<String> movedVerb = Optional.empty();

  CommandSearch(
      CommandLine root,
      List<String> words,
      UnaryOperator<List<String>> kafkaOptions,
      Findings findings) {
    this.root = root;
    this.command = root;
    this.rest = new ArrayList<>(words);
    this.kafkaOptions = kafkaOptions;
    this.findings = findings;
  }

  CommandLine command() {
    return command;
  }

  /** The options and parameters. */
  List<String> rest() {
    return rest;
  }

  void run() {
    Optional<String> leadingOption = rest.stream().findFirst().filter(it -> it.startsWith("-"));
    boolean goesOn = true;
    while (goesOn) {
      CommandLine before = command;
      goesOn = takeWord() || takeActionOption() || takeRow(NO_WORD, -1);
      if (!command.equals(before) && root.equals(command.getParent())) {
        translateKafkasOptions();
      }
      goesOn &= findings.advice().isEmpty() && isOpenForWords();
    }
    movedVerb
        .filter(rest::contains)
        .filter(any -> findings.advice().isEmpty())
        .ifPresent(this::onUnusedVerb);
    if (!command.equals(root)) {
      leadingOption.ifPresent(it -> findings.add(OptionSearch.unknown(it), Kind.SAME, ""));
    }
  }

  /** A command that reads needs no verb. For any other command, the guess was wrong. */
  private void onUnusedVerb(String verb) {
    if (Verb.of(verb).equals(Optional.of(Verb.LIST)) && Correction.isHarmless(command)) {
      rest.remove(verb);
    } else {
      command = root;
    }
    findings.add(noSuchCommand(verb), Kind.GUESS, "");
  }

  private boolean isOpenForWords() {
    return !command.getSubcommands().isEmpty()
        || (root.equals(command.getParent())
            && command.getCommandSpec().positionalParameters().isEmpty());
  }

  private void translateKafkasOptions() {
    List<String> all = new ArrayList<>(rest);
    all.add(0, command.getCommandName());
    rest = new ArrayList<>(kafkaOptions.apply(all));
    rest.remove(0);
  }

  private boolean takeWord() {
    int at = plainWord(0);
    if (at < 0) {
      return false;
    }
    String word = rest.get(at);
    CommandLine exact = command.getSubcommands().get(word);
    if (exact != null && !(hasRow(word, true) && !takesAllOptions(exact))) {
      typed = typed.followedBy("%s", rest.remove(at));
      command = exact;
      return true;
    }
    String plain = plain(word);
    Optional<CommandLine> noun = inOtherNumber(plain);
    if (noun.isPresent() && exact == null) {
      return take(at, noun.get(), Kind.SAME);
    }
    return command.equals(root)
        ? takeVerbFirst(at) || takeRow(plain, at)
        : takeRow(plain, at) || takeVerb(plain, at);
  }

  private boolean takesAllOptions(CommandLine candidate) {
    return options().allMatch(candidate.getCommandSpec().optionsMap()::containsKey);
  }

  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("^kafka-|[.](sh|bat)$", "");
  }

  private Optional<CommandLine> inOtherNumber(String word) {
    return Stream.of(word, word + "s", word.replaceFirst("s$", ""))
        .filter(command.getSubcommands()::containsKey)
        .findFirst()
        .map(command.getSubcommands()::get);
  }

  /** Kafka's scripts write a verb as an option, as in {@code kafka-acls --list}. */
  private boolean takeActionOption() {
    for (int at = 0; at < rest.size() && !command.equals(root); at++) {
      String option = rest.get(at);
      if (option.startsWith("--")
          && !command.getCommandSpec().optionsMap().containsKey(option)
          && takeAction(option.substring(2), at)) {
        return true;
      }
    }
    return false;
  }

  private boolean takeAction(String word, int at) {
    CommandLine exact = command.getSubcommands().get(word);
    if (exact != null) {
      return take(at, exact, Kind.SAME);
    }
    return Verb.of(word).isPresent() && (takeRow(word, at) || takeVerb(word, at));
  }

  /** Turns {@code get topics}, {@code list-topics} and {@code delete topic/a} round. */
  private boolean takeVerbFirst(int at) {
    String word = rest.get(at);
    if (plain(word).matches(PROGRAMS)) {
      return take(at, root, Kind.SAME);
    }
    int next = plainWord(at + 1);
    String[] parts = word.split("[-_]", 2);
    boolean isJoined = parts.length == 2 && Verb.of(parts[0]).isPresent() && isNoun(parts[1]);
    if (isJoined) {
      findings.add(noSuchCommand(word), Kind.SAME, "");
      movedVerb = Optional.of(parts[0]);
      rest.set(at, parts[0]);
      rest.add(at, parts[1]);
      return true;
    }
    String[] noun = next < 0 ? new String[] {""} : rest.get(next).split("/", 2);
    boolean isVerb =
        Verb.of(word).isPresent()
            || inOtherNumber(plain(noun[0]))
                .filter(it -> it.getSubcommands().containsKey(word))
                .isPresent();
    if (!isVerb || !isNoun(noun[0])) {
      return false;
    }
    findings.add(noSuchCommand(word), Kind.SAME, "");
    movedVerb = Optional.of(word);
    rest.set(at, noun[0]);
    rest.set(next, word);
    if (noun.length == 2) {
      rest.add(next + 1, noun[1]);
    }
    return true;
  }

  /** A verb is no noun, or two verbs would change places for ever. */
  private boolean isNoun(String word) {
    return Verb.of(word).isEmpty()
        && (inOtherNumber(plain(word)).isPresent() || hasRow(plain(word), false));
  }

  private boolean takeVerb(String word, int at) {
    Optional<Verb> verb = Verb.of(word);
    if (verb.isEmpty()) {
      // As in "cluster brokers". Below a command that takes names, the word is a name.
      CommandLine other = root.getSubcommands().get(word);
      return other != null
          && command.getCommandSpec().positionalParameters().isEmpty()
          && take(at, other, Kind.GUESS);
    }
    boolean lists = verb.get() == Verb.LIST;
    boolean hasNames = plainWord(at + 1) >= 0 || options().anyMatch(it -> it.matches("-[tg]"));
    // In a name's place, a word such as "status" may be a name.
    boolean isSure =
        lists
            && (word.matches("ls|list")
                || hasNames
                || movedVerb.isPresent()
                || rest.get(at).startsWith("-")
                || command.getCommandSpec().positionalParameters().isEmpty());
    return verb.get()
        .below(command, hasNames)
        .or(() -> Optional.of(command).filter(it -> lists && Correction.isHarmless(it)))
        .filter(found -> take(at, found, isSure ? Kind.SAME : Kind.GUESS))
        .isPresent();
  }

  private boolean take(int at, CommandLine found, Kind kind) {
    String word = rest.remove(at);
    findings.add(word.startsWith("-") ? OptionSearch.unknown(word) : noSuchCommand(word), kind, "");
    typed = word.startsWith("-") ? typed : typed.followedBy("%s", word);
    command = found;
    return true;
  }

  private String noSuchCommand(String word) {
    return "There is no command " + typed.followedBy("%s", word).inQuotes();
  }

  /**
   * @param at the word's index; negative for {@link #NO_WORD}
   */
  private boolean takeRow(String word, int at) {
    for (Row row : HabitTable.COMMANDS) {
      for (String habit : habits(word, true)) {
        Matcher found = row.habit().matcher(habit);
        if (found.matches()) {
          boolean isOption = at < 0 || command.getSubcommands().containsKey(word);
          String option = habit.substring(habit.lastIndexOf(' ') + 1);
          findings.add(
              isOption ? OptionSearch.unknown(option) : noSuchCommand(word),
              row.kind(),
              row.text());
          if (row.kind() != Kind.ADVICE) {
            follow(found.replaceFirst(row.text()), at);
          }
          return true;
        }
      }
    }
    return false;
  }

  private void follow(String meant, int at) {
    if (at >= 0) {
      typed = typed.followedBy("%s", rest.remove(at));
    }
    List<String> words = new ArrayList<>(List.of(meant.split(" ", -1)));
    command = root;
    while (!words.isEmpty() && command.getSubcommands().containsKey(words.get(0))) {
      command = command.getSubcommands().get(words.remove(0));
    }
    rest.addAll(0, words);
  }

  private boolean hasRow(String word, boolean withOptions) {
    return HabitTable.COMMANDS.stream()
        .anyMatch(
            row ->
                habits(word, withOptions).stream()
                    .filter(it -> !withOptions || it.contains(" -"))
                    .anyMatch(it -> row.habit().matcher(it).matches()));
  }

  /** What a row may match: the command and the word or its verb, alone and with each option. */
  private List<String> habits(String word, boolean withOptions) {
    String path = command.getCommandSpec().qualifiedName().replaceFirst("^gofka", "");
    return Stream.concat(Stream.of(word), Verb.of(word).map(Verb::word).stream())
        .map(it -> (path + " " + it).strip())
        .flatMap(
            it ->
                Stream.concat(
                    options().filter(any -> withOptions).map(option -> it + " " + option),
                    Stream.of(it)))
        .toList();
  }

  private Stream<String> options() {
    return rest.stream()
        .takeWhile(it -> !it.equals("--"))
        .filter(it -> it.startsWith("-"))
        .map(OptionSearch::name);
  }

  /** The index of the next word that is neither an option nor its value; -1 without such a word. */
  private int plainWord(int from) {
    for (int at = from; at < rest.size() && !rest.get(at).equals("--"); at++) {
      String word = rest.get(at);
      if (!word.startsWith("-")) {
        return at;
      }
      if (at + 1 < rest.size() && !rest.get(at + 1).startsWith("-") && takesValue(word)) {
        at++;
      }
    }
    return -1;
  }

  private boolean takesValue(String option) {
    CommandLine withConnection = root.getSubcommands().get("brokers");
    OptionSpec known =
        command
            .getCommandSpec()
            .optionsMap()
            .getOrDefault(option, withConnection.getCommandSpec().optionsMap().get(option));
    return known != null
        ? known.arity().max() > 0
        : !option.contains("=") && Verb.of(option.replaceFirst("^--", "")).isEmpty();
  }
}
