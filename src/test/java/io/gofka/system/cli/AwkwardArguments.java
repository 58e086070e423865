package io.gofka.system.cli;

import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Makes the arguments of any command from its description. A parameter gets the awkward name,
 * unless its label asks for something else. A command that asks before a change only shows it.
 */
final class AwkwardArguments {
  /** These would run until they are stopped, so they get a mistake. */
  private static final Map<String, String> ENDLESS =
      Map.of(
          "gofka",
          "--unknown=",
          "gofka server",
          "--config=",
          "gofka dev",
          "--topic=",
          "gofka demo",
          "--brokers=",
          "gofka dashboard",
          "--http-port=");

  private final AwkwardCluster cluster;
  private final String name;
  private final Path files;

  AwkwardArguments(AwkwardCluster cluster, String name, Path files) {
    this.cluster = cluster;
    this.name = name;
    this.files = files;
  }

  /** A line with only the necessary arguments, and a line with all parameters and usual options. */
  List<List<String>> lines(CommandSpec command) throws IOException {
    String words = command.qualifiedName().replaceFirst("gofka ?", "");
    if (ENDLESS.containsKey(command.qualifiedName())) {
      String mistake = ENDLESS.get(command.qualifiedName()) + name;
      return List.of(words.isEmpty() ? List.of(mistake) : cluster.line(words, mistake));
    }
    List<List<String>> lines = new ArrayList<>();
    for (boolean isFull : List.of(false, true)) {
      List<String> line = cluster.line(words);
      for (OptionSpec option : command.options()) {
        if (option.required() || isAlwaysGiven(option) || (isFull && isUsual(option))) {
          String flag = option.longestName();
          line.add(option.arity().max() == 0 ? flag : flag + "=" + value(command, option));
        }
      }
      line.add("--");
      for (ArgSpec parameter : command.positionalParameters()) {
        if (isFull || parameter.required() || parameter.paramLabel().equals("FILE")) {
          line.add(value(command, parameter));
        }
      }
      if (!lines.contains(line)) {
        lines.add(line);
      }
    }
    return lines;
  }

  private static boolean isAlwaysGiven(OptionSpec option) {
    // By default, a node's files are those of the current folder.
    return option.longestName().matches("--(dry-run|end|new-password-file|records|dir|source)")
        || (option.longestName().equals("--config") && option.paramLabel().equals("FILE"));
  }

  private static boolean isUsual(OptionSpec option) {
    return option.longestName().matches("--(topic|group|key|details|lag|all|config|header)");
  }

  private String value(CommandSpec command, ArgSpec argument) throws IOException {
    if (argument instanceof OptionSpec option && option.longestName().endsWith("password-file")) {
      return cluster.passwordFile().toString();
    }
    return switch (argument.paramLabel()) {
      case "TOPIC" -> AwkwardCluster.TOPIC;
      case "MIRROR" -> AwkwardCluster.MIRROR;
      case "LOCATION" -> cluster.backup().toString();
      case "HOST:PORT" -> cluster.source();
      case "FILE" -> file(command).toString();
      case "FOLDER" -> folder().toString();
      case "N", "NODE", "OFFSET", "VERSION", "FROM", "TO", "COUNT" -> "1";
      case "POSITION" -> "latest";
      case "OPERATION" -> "read";
      case "KIND" -> "group";
      case "QUOTA" -> "user=" + name;
      case "NAME=VALUE" -> name + "=" + name;
      default -> name;
    };
  }

  /** The name in ASCII, because the test's locale may know no other characters for paths. */
  static String inPaths(String name) {
    return name.replaceAll("\\P{ASCII}", "");
  }

  private Path folder() throws IOException {
    return Files.createTempDirectory(files, "").resolve(inPaths(name));
  }

  /** A valid cluster file; for other commands, text with a mistake. */
  private Path file(CommandSpec command) throws IOException {
    String quoted = Json.encode(name).replace("\177", "\\x7f").replace("\233", "\\x9b");
    return Files.writeString(
        folder(),
        command.name().matches("diff|apply")
            ? "acls: [{principal: %s, allow: describe, group: %1$s, host: 127.0.0.1}]"
                .formatted(quoted)
            : name);
  }
}
