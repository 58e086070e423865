package io.gofka.cli.launch;

import io.gofka.cli.ProgramFile;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process that makes a class-data archive: one JVM lists the classes of a training run, and
 * another one writes them. The archive gets its name only when it is whole and on disk.
 */
public final class ArchiveMaker {
  private static final String TRAINING_RUN = "io.gofka.TrainingRun";
  private static final String WORK_SUFFIX = ".work";

  /** Each Java and each installation has its own, of some 75 MB. */
  private static final int MAX_ARCHIVES = 4;

  private static final long STEP_LIMIT_MINUTES = 10;
  private static final Path NICE = Path.of("/usr/bin/nice");

  /** With a low priority; Ctrl-C for a node doesn't end it. */
  private static final List<String> IN_BACKGROUND =
      List.of("/bin/sh", "-c", "trap '' INT HUP; exec " + NICE + " \"$@\"", "sh");

  private ArchiveMaker() {}

  /** The process has none of this one's streams, so that no pipe waits for it. */
  static void start(Path archive) throws IOException {
    ProcessBuilder maker =
        java(archive.getParent(), ArchiveMaker.class.getName(), archive.toString());
    if (NICE.isAbsolute() && Files.isExecutable(NICE)) { // On Windows, that path has no drive.
      maker.command().addAll(0, IN_BACKGROUND);
    }
    // The user's settings, logins and agents have no place in the training run.
    maker.environment().keySet().removeIf(name -> !name.matches("(?i)LANG|LC_.*|SystemRoot|TE?MP"));
    maker.start().getOutputStream().close();
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Path archive = Path.of(args[0]);
    Path work = Path.of(archive + WORK_SUFFIX);
    delete(work); // Left by a process that was killed.
    Path own = Files.createTempDirectory(Files.createDirectories(work), "");
    try {
      run(java(own, "-XX:DumpLoadedClassList=classes", "-Duser.home=.", TRAINING_RUN));
      run(
          java(
              own, "-Xshare:dump", "-XX:SharedClassListFile=classes", "-XX:SharedArchiveFile=new"));
      Path made = own.resolve("new");
      made.toFile().setWritable(true); // Otherwise Windows couldn't delete it.
      try (FileChannel file = FileChannel.open(made, StandardOpenOption.WRITE)) {
        file.force(true);
      }
      Files.write(
          Path.of(archive + ClassDataArchive.CHECKSUM_SUFFIX), ClassDataArchive.checksum(made));
      Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      delete(own);
      work.toFile().delete(); // Unless the maker for a newer jar is in it.
      deleteOldest(archive.getParent());
    }
  }

  private static ProcessBuilder java(Path folder, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(ProgramFile.java().toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", ProgramFile.path().toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.DISCARD);
  }

  private static void run(ProcessBuilder step) throws IOException, InterruptedException {
    Process process = step.start();
    if (!process.waitFor(STEP_LIMIT_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
      process.destroyForcibly().waitFor();
      throw new IOException(step.command() + " has failed");
    }
  }

  static void deleteOldest(Path folder) throws IOException {
    String suffix = ClassDataArchive.STAMP_SUFFIX;
    File[] stamps = folder.toFile().listFiles((in, name) -> name.endsWith(".jsa" + suffix));
    Arrays.sort(stamps, Comparator.comparingLong(File::lastModified).reversed());
    for (int i = MAX_ARCHIVES; i < stamps.length; i++) {
      String stamp = stamps[i].getPath();
      String archive = stamp.substring(0, stamp.length() - suffix.length());
      for (String file :
          List.of(
              archive, archive + WORK_SUFFIX, archive + ClassDataArchive.CHECKSUM_SUFFIX, stamp)) {
        delete(Path.of(file));
      }
    }
  }

  /** As far as that is possible. */
  private static void delete(Path tree) throws IOException {
    if (Files.exists(tree)) {
      try (Stream<Path> files = Files.walk(tree)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }
}
