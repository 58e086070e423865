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
 * The process that makes the class-data archives. In training runs, the JVMs of the nodes, of the
 * commands and of {@code gofka dev} list their classes; further JVMs write them. An archive gets
 * its name only when it is whole and on disk. When the stamp of the attempt is deleted, the maker
 * ends its JVMs, deletes its files, and exits.
 */
public final class ArchiveMaker {
  private static final String TRAINING_RUN = "io.gofka.TrainingRun";
  private static final String WORK_SUFFIX = ".work";

  /** The path of the stamp. A maker without this property can't be cancelled. */
  private static final String STAMP_PROPERTY = "gofka.class.stamp";

  private static final String SERIAL = "-XX:+UseSerialGC";

  /** With G1, Java also archives objects, such as the graph of its modules. */
  private static final String G1 = "-XX:+UseG1GC";

  /** Each Java and each installation has its own set, of some 185 MB. */
  private static final int MAX_ARCHIVES = 4;

  private static final long STEP_LIMIT_MS = 600_000;
  private static final long STAMP_POLL_MS = 100;
  private static final Path NICE = Path.of("/usr/bin/nice");

  /** With a low priority; Ctrl-C for a node doesn't end it. */
  private static final List<String> IN_BACKGROUND =
      List.of("/bin/sh", "-c", "trap '' INT HUP; exec " + NICE + " \"$@\"", "sh");

  private ArchiveMaker() {}

  /** The process has none of this one's streams, so that no pipe waits for it. */
  static void start(Path archive) throws IOException {
    String stamp = "-D" + STAMP_PROPERTY + "=" + ClassDataArchive.stampOf(archive);
    ProcessBuilder maker =
        java(archive.getParent(), SERIAL, stamp, ArchiveMaker.class.getName(), archive.toString());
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
      train(own, "nodes");
      write(own, "commands", SERIAL, archive);
      write(own, "nodes", G1, ClassDataArchive.ofNodes(archive));
      train(own, "dev", "dev");
      write(own, "dev", SERIAL, ClassDataArchive.ofDev(archive));
    } finally {
      delete(own);
      work.toFile().delete(); // Unless the maker for a newer jar is in it.
      if (isCancelled()) {
        deleteSet(archive);
      }
      deleteOldest(archive.getParent());
    }
  }

  private static boolean isCancelled() {
    String stamp = System.getProperty(STAMP_PROPERTY);
    return stamp != null && Files.notExists(Path.of(stamp));
  }

  /** For the training run, in its folder: runs the commands against the node at this address. */
  public static void trainCommands(String bootstrap) throws IOException, InterruptedException {
    train(Path.of("."), "commands", bootstrap);
  }

  private static void train(Path folder, String list, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder training =
        java(folder, SERIAL, "-XX:DumpLoadedClassList=" + list, "-Duser.home=.", TRAINING_RUN);
    training.command().addAll(List.of(arguments));
    run(training);
  }

  private static void write(Path folder, String list, String collector, Path archive)
      throws IOException, InterruptedException {
    String classes = "-XX:SharedClassListFile=" + list;
    run(java(folder, collector, "-Xshare:dump", classes, "-XX:SharedArchiveFile=new"));
    Path made = folder.resolve("new");
    made.toFile().setWritable(true); // Otherwise Windows couldn't delete it.
    try (FileChannel file = FileChannel.open(made, StandardOpenOption.WRITE)) {
      file.force(true);
    }
    Files.write(
        Path.of(archive + ClassDataArchive.CHECKSUM_SUFFIX), ClassDataArchive.checksum(made));
    Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
  }

  private static ProcessBuilder java(Path folder, String collector, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(ProgramFile.java().toString());
    command.addAll(List.of("-Xmx256m", collector, "-XX:TieredStopAtLevel=1"));
    // A process that is killed leaves files only in the folder.
    command.addAll(List.of("-XX:-UsePerfData", "-Djava.io.tmpdir=" + folder.toAbsolutePath()));
    command.addAll(List.of("-cp", ProgramFile.path().toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.DISCARD);
  }

  private static void run(ProcessBuilder step) throws IOException, InterruptedException {
    Process process = step.start();
    process.getOutputStream().close();
    long leftMs = STEP_LIMIT_MS;
    while (leftMs > 0 && !isCancelled() && !process.waitFor(STAMP_POLL_MS, TimeUnit.MILLISECONDS)) {
      leftMs -= STAMP_POLL_MS;
    }
    if (process.isAlive() || process.exitValue() != 0) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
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
      deleteSet(Path.of(stamp.substring(0, stamp.length() - suffix.length())));
      delete(Path.of(stamp));
    }
  }

  private static void deleteSet(Path archive) throws IOException {
    for (Path file : ClassDataArchive.all(archive)) {
      delete(file);
      delete(Path.of(file + ClassDataArchive.CHECKSUM_SUFFIX));
    }
    delete(Path.of(archive + WORK_SUFFIX));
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
