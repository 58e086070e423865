package io.gofka.node.packaging;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the jar of a checkout for the scripts {@code gofka} and {@code gofka.cmd}, which give it
 * no input, and their standard error for all output.
 *
 * <p>The system frees the lock when this process ends, however it ends. The file {@code
 * gofka.unfinished} exists until a build has succeeded, because a killed build may leave a part of
 * the jar. It names Maven's process, which can outlive this process.
 *
 * <p>Java runs this file from its source, so it may use only the JDK.
 */
public final class FirstBuild {
  private static final List<String> ARGUMENTS =
      List.of("-B", "-ntp", "-Dmaven.test.skip", "package");
  private static final long POLL_MS = 200;

  private final Path project;
  private final Path jar;
  private final Path unfinished;
  private final Path lock;

  private FirstBuild(Path project) {
    this.project = project;
    jar = project.resolve("target/gofka.jar");
    unfinished = jar.resolveSibling("gofka.unfinished");
    lock = jar.resolveSibling("gofka.lock");
  }

  /** Takes the project's folder. */
  public static void main(String[] args) throws InterruptedException {
    Path project = Path.of(args[0]).toAbsolutePath().normalize();
    try {
      if (new FirstBuild(project).run()) {
        return;
      }
      say("The build has failed. Maven's output above has the cause.");
    } catch (IOException failure) {
      say("Gofka can't be built in " + project + ", which must be writable: " + failure);
    }
    System.exit(1);
  }

  private boolean run() throws IOException, InterruptedException {
    if (!Files.isDirectory(lock.getParent())) {
      Files.createDirectories(lock.getParent());
    }
    try (FileChannel file = FileChannel.open(lock, CREATE, WRITE)) {
      if (file.tryLock() == null) {
        say("Waiting for the build that another call has started.");
        file.lock();
      }
      if (Files.exists(unfinished)) {
        awaitEnd(Files.readString(unfinished));
      } else if (Files.exists(jar)) {
        return true;
      }
      return build();
    }
  }

  private static void awaitEnd(String maven) throws InterruptedException {
    if (isRunning(maven)) {
      say("Waiting for an earlier build, which has the process id " + maven.split(" ", 2)[0] + ".");
      while (isRunning(maven)) {
        Thread.sleep(POLL_MS);
      }
    }
  }

  /** A process that has ended, but that its parent hasn't collected, has no command. */
  private static boolean isRunning(String maven) {
    return maven.matches("\\d{1,18} .+")
        && ProcessHandle.of(Long.parseLong(maven.split(" ", 2)[0]))
            .filter(process -> name(process).equals(maven) && process.info().command().isPresent())
            .isPresent();
  }

  /** With the time of its start, because the system gives an id to another process later. */
  private static String name(ProcessHandle process) {
    return process.pid() + " " + process.info().startInstant().map(Object::toString).orElse("");
  }

  private boolean build() throws IOException, InterruptedException {
    say("Building " + jar + " first. That can take some minutes.");
    Files.writeString(unfinished, "");
    List<String> command =
        new ArrayList<>(
            File.separatorChar == '/'
                ? List.of("/bin/sh", "./mvnw")
                : List.of("cmd", "/c", ".\\mvnw.cmd"));
    command.addAll(ARGUMENTS);
    ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile()).inheritIO();
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process maven = builder.start();
    Files.writeString(unfinished, name(maven.toHandle()));
    if (maven.waitFor() != 0 || !Files.exists(jar)) {
      return false;
    }
    Files.delete(unfinished);
    return true;
  }

  private static void say(String sentence) {
    System.err.println("gofka: " + sentence);
  }
}
