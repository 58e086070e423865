package io.gofka.cli.demo;

import io.gofka.chaos.demo.DemoNode;
import io.gofka.cli.InputWatch;
import io.gofka.cli.ProgramFile;
import io.gofka.cli.launch.ClassDataArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How a node of the demo is started: by the Java and the program that run this command. */
final class NodeCommand {
  /** Many processes share the machine: small heaps, and no threads that only large ones need. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx128m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+ExitOnOutOfMemoryError",
          DemoNode.JVM_OPTION,
          InputWatch.OPTION);

  /** Starts the program when it doesn't run from its jar, which names it. */
  private static final String MAIN = "io.gofka.Main";

  private NodeCommand() {}

  /** With the script's class-data archive, a node starts in half the processor time. */
  private static List<String> archive() {
    return ClassDataArchive.ofNodes()
        .map(
            file ->
                List.of(
                    "-XX:SharedArchiveFile=" + file, "-XX:+VerifySharedSpaces", "-Xlog:cds*=off"))
        .orElse(List.of());
  }

  /** Everything before the arguments of the program. */
  static List<String> java() {
    List<String> command = new ArrayList<>();
    command.add(ProgramFile.java().toString());
    command.addAll(OPTIONS);
    Path program = ProgramFile.path();
    command.addAll(archive());
    if (Files.isRegularFile(program)) {
      command.addAll(List.of("-jar", program.toString()));
    } else {
      command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN));
    }
    return command;
  }
}
