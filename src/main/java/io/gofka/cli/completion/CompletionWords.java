package io.gofka.cli.completion;

import io.gofka.protocol.record.compression.Codec;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.SchemaType;
import io.gofka.tools.inspect.DataFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * What may follow in a command line, as branches of {@code case} statements in a shell. A command
 * is known by its path, such as {@code " topics create"}.
 */
final class CompletionWords {
  /** What a value is, by the name that it has in the help. Names in small letters are looked up. */
  private static final Map<String, String> KINDS =
      Map.ofEntries(
          Map.entry("TOPIC", "@topics"),
          Map.entry("GROUP", "@groups"),
          Map.entry("TRANSACTION", "@transactions"),
          Map.entry("SUBJECT", "@schemas"),
          Map.entry("LANGUAGE", names(SchemaType.values())),
          Map.entry("COMPATIBILITY", names(Compatibility.values())),
          Map.entry("REGISTRY_MODE", names(Mode.values())),
          Map.entry("CONNECTOR", "@connectors"),
          Map.entry("MIRROR", "@mirror"),
          Map.entry("APP", "@streams"),
          Map.entry("PROFILE", "@profiles"),
          Map.entry("MEANING", "tombstone empty"),
          Map.entry("FILE", "@files"),
          Map.entry("KIND", "topic group broker"),
          Map.entry("SHELL", lowerCaseNames(Shell.values())),
          Map.entry("MECHANISM", "SCRAM-SHA-512 SCRAM-SHA-256 PLAIN"),
          Map.entry("OPERATION", "producer consumer all read write create delete alter describe"),
          Map.entry("POSITION", "earliest latest 1h"),
          Map.entry("FORMAT", lowerCaseNames(DataFormat.values())),
          Map.entry("CODEC", lowerCaseNames(Codec.values())));

  private final Map<String, CommandSpec> commands = new LinkedHashMap<>();

  private final Shell shell;

  CompletionWords(CommandSpec root, Shell shell) {
    this.shell = shell;
    add("", root);
  }

  private static String names(Enum<?>[] values) {
    return Stream.of(values).map(Enum::name).collect(Collectors.joining(" "));
  }

  private static String lowerCaseNames(Enum<?>[] values) {
    return names(values).toLowerCase(Locale.ROOT);
  }

  private void add(String path, CommandSpec command) {
    commands.put(path, command);
    command.subcommands().forEach((name, below) -> add(path + " " + name, below.getCommandSpec()));
  }

  /** The commands below each command. */
  String commands() {
    return branches(command -> command.subcommands().keySet().stream());
  }

  /** The long options of each command. */
  String options() {
    return branches(
        command ->
            command.options().stream()
                .filter(option -> !option.hidden())
                .flatMap(
                    option -> Stream.of(option.names()).filter(it -> it.startsWith("--")).limit(1))
                .sorted());
  }

  /** What each command takes besides options. */
  String arguments() {
    return branches(
        command ->
            command.positionalParameters().stream()
                .map(CompletionWords::kind)
                .filter(kind -> !kind.isEmpty())
                .distinct());
  }

  private String branches(Function<CommandSpec, Stream<String>> wordsOf) {
    return commands.entrySet().stream()
        .map(
            command -> {
              String words = wordsOf.apply(command.getValue()).collect(Collectors.joining(" "));
              return words.isEmpty() ? "" : shell.branch(Set.of(command.getKey()), words);
            })
        .collect(Collectors.joining());
  }

  /**
   * What the value of each option may be. An option that means something else in another command,
   * as {@code --config} does, stands there with the command.
   */
  String values() {
    Map<String, Map<String, Set<String>>> commandsByKind = new TreeMap<>();
    commands.forEach(
        (path, command) -> {
          for (OptionSpec option : command.options()) {
            if (option.arity().max() > 0) {
              for (String name : option.names()) {
                commandsByKind
                    .computeIfAbsent(name, first -> new TreeMap<>())
                    .computeIfAbsent(kind(option), first -> new TreeSet<>())
                    .add(path);
              }
            }
          }
        });
    Map<String, Set<String>> patterns = new TreeMap<>();
    commandsByKind.forEach(
        (name, kinds) ->
            kinds.forEach(
                (kind, paths) -> {
                  Set<String> ofKind = patterns.computeIfAbsent(kind, first -> new TreeSet<>());
                  if (kinds.size() == 1) {
                    ofKind.add("* " + name);
                  } else {
                    paths.forEach(path -> ofKind.add(path + " " + name));
                  }
                }));
    return patterns.entrySet().stream()
        .map(option -> shell.branch(option.getValue(), option.getKey()))
        .collect(Collectors.joining());
  }

  private static String kind(ArgSpec argument) {
    return KINDS.getOrDefault(argument.paramLabel().replaceAll("[<>]", ""), "");
  }
}
