package io.gofka.system.group;

import io.gofka.system.clients.PrintingMember;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.MavenJars;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link PrintingMember}, or a program with the same arguments and output. */
record ForkedMember(ForkedProcess process) implements AutoCloseable {
  /** With Kafka's client of this line. */
  static ForkedMember java(List<String> args) {
    return start(Java.onTestClassPath("64m", PrintingMember.class.getName(), args));
  }

  /** With Kafka's client of an older line. */
  static ForkedMember java(String version, List<String> args) throws URISyntaxException {
    Path classes =
        Path.of(PrintingMember.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String classPath = classes + File.pathSeparator + MavenJars.kafkaClient(version);
    return start(Java.onClassPath(classPath, "64m", PrintingMember.class.getName(), args));
  }

  static ForkedMember start(List<String> command) {
    return new ForkedMember(ForkedProcess.start(command));
  }

  void awaitPartitions(int count) {
    Await.until(
        () -> "the member has " + count + " partitions:\n" + process.out() + process.err(),
        () -> printed("owns ").reduce((earlier, later) -> later).equals(Optional.of("" + count)));
  }

  Set<String> values() {
    return printed("read ").collect(Collectors.toSet());
  }

  List<String> errors() {
    return printed("error ").toList();
  }

  private Stream<String> printed(String word) {
    return process
        .out()
        .lines()
        .filter(line -> line.startsWith(word))
        .map(line -> line.substring(word.length()));
  }

  @Override
  public void close() {
    process.close();
  }
}
