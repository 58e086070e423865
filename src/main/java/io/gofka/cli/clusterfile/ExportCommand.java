package io.gofka.cli.clusterfile;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.format.ClusterFileWriter;
import io.gofka.tools.clusterfile.plan.Export;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka export}. */
@Command(
    name = "export",
    description = {
      ExportCommand.SUMMARY,
      "The file has topics, group settings, users, user groups, ACLs, quotas and schemas, but neither records nor"
          + " passwords. With --connect, it also has connectors."
    },
    abbreviateSynopsis = true)
public final class ExportCommand implements Callable<Integer> {
  public static final String SUMMARY = "Write a cluster file that describes a cluster.";

  @Mixin private ClientConnection connection;
  @Mixin private RegistryOptions registry;
  @Mixin private ConnectOptions connect;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Replace this file if the export succeeds. Default: the standard output.")
  private Path output;

  @Option(
      names = "--only",
      paramLabel = "KIND[=PATTERN]",
      description =
          "Export only topics, groups, users, user-groups, acls, quotas, schemas or connectors, such as 'topics=shop.*'. May"
              + " be repeated.")
  private List<String> only = List.of();

  @Option(
      names = "--owns",
      description =
          "Add a section 'owns' for the exported part. 'diff' then reports resources that the file lacks, and 'apply --delete' deletes them.")
  private boolean owns;

  @Override
  public Integer call() {
    Ownership all =
        connect.find(connection).isPresent()
            ? Ownership.EVERYTHING
            : Ownership.EVERYTHING.without(Kind.CONNECTORS);
    Ownership selection = only.isEmpty() ? all : connection.checked(this::selection);
    return new FileSession(connection, registry, connect)
        .run(() -> ClusterFile.owning(selection), applier -> write(applier.state(), selection));
  }

  private Ownership selection() {
    Map<Kind, List<String>> patterns = new EnumMap<>(Kind.class);
    for (String text : only) {
      String[] parts = text.split("=", 2);
      Kind kind =
          Arrays.stream(Kind.values())
              .filter(it -> it.section().equals(parts[0]))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "--only takes one of "
                              + String.join(", ", Kind.sections())
                              + "; not '"
                              + parts[0]
                              + "'"));
      patterns
          .computeIfAbsent(kind, key -> new ArrayList<>())
          .add(Ownership.pattern(kind, parts.length == 2 ? parts[1] : "*"));
    }
    return new Ownership(patterns);
  }

  /** Leaves out the kinds that this Kafka tells to no client, unless the user has named them. */
  private int write(ClusterState state, Ownership wanted) {
    if (state.gaps().stream().anyMatch(gap -> !gap.unsupported() || !only.isEmpty())) {
      return connection.fail(
          CommandError.listing(
              FileSession.INCOMPLETE,
              PlanReport.lines(state.gaps()),
              "Nothing is exported, because the file would be incomplete. --only exports a part."));
    }
    Map<Kind, List<String>> readable = new HashMap<>(wanted.patterns());
    StringBuilder comments = new StringBuilder();
    for (ClusterState.Gap gap : state.gaps()) {
      readable.remove(gap.kind());
      String leftOut = "The section '" + gap.kind().section() + "' is left out";
      comments.append("# " + leftOut + ", because this release of Kafka doesn't tell it.\n");
      connection.warn(leftOut + ": " + gap.reason() + ".");
      connection.noteProblem();
    }
    Ownership selection = new Ownership(readable);
    ClusterFile file = Export.of(state, selection, owns ? selection : Ownership.NOTHING);
    String text =
        connection.json()
            ? ClusterFileWriter.json(file).encodePrettily() + "\n"
            : comments + ClusterFileWriter.yaml(file);
    if (output == null) {
      connection.printDocument(text);
      return 0;
    }
    try {
      replace(output, text);
      return 0;
    } catch (IOException unwritable) {
      return connection.fail(
          new CommandError("NOT_WRITTEN", output + " can't be written: " + unwritable));
    }
  }

  /** A full disk leaves the earlier file as it is. Links, pipes and devices are written through. */
  private static void replace(Path file, String text) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.writeString(file, text);
      return;
    }
    Path part =
        file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    try {
      Files.writeString(part, text);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
