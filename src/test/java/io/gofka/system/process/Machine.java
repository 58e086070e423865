package io.gofka.system.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node with a disk and a boot id of its own, whose power can fail. It takes root.
 *
 * <p>Each start mounts both in a private mount namespace. So the kernel unmounts the disk and
 * detaches its loop device when the node ends, whatever becomes of the test. The disk's image lies
 * in {@link Broker#dataDir}, where the mount hides it from the node.
 */
public final class Machine {
  private static final String SCRIPT =
      """
      #!/bin/sh
      exec unshare --mount --propagation private sh -ec '
        mount -o loop "$1" "$2"
        mount --bind "$3" /proc/sys/kernel/random/boot_id
        shift 3
        exec "$@"' sh %s "$@"
      """;

  private final Broker node;
  private final LoopDisk disk;
  private final Path bootId;

  /** The caller starts and closes the {@link #node}. */
  public Machine(BrokerSettings settings) {
    Path folder = TestFolders.create("machine");
    Path script = folder.resolve("start");
    bootId = folder.resolve("boot_id");
    node = GofkaProcess.byScript(settings, script, Map.of());
    try {
      disk = new LoopDisk(Files.createDirectories(node.dataDir()).resolve("disk.img"));
      Files.writeString(script, SCRIPT.formatted(scriptArguments(settings)));
      Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
      changeBootId();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private String scriptArguments(BrokerSettings settings) {
    var options = new ArrayList<>(settings.jvmOptions());
    options.addAll(ClassArchive.options());
    options.addAll(List.of("-jar", GofkaProcess.jar().toString()));
    return Stream.concat(
            Stream.of(disk.image(), node.dataDir(), bootId).map(Path::toString),
            Java.command(settings.heap(), options).stream())
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  public Broker node() {
    return node;
  }

  /** The node's next start looks like the first one after a reboot. */
  public void changeBootId() throws IOException {
    Files.writeString(bootId, UUID.randomUUID() + "\n");
  }

  /**
   * The first step of a power failure: all nodes stop at the same moment. A node that ran on would
   * notice that its disk fails, and tell the other nodes.
   */
  public static void freeze(List<Machine> machines) {
    Stream<String> pids = machines.stream().map(machine -> Long.toString(machine.node.pid()));
    LoopDisk.run(Stream.concat(Stream.of("kill", "-STOP"), pids).toArray(String[]::new));
    for (Machine machine : machines) {
      Path status = machine.inProc().resolve("status");
      Await.until("the node is stopped", () -> Files.readString(status).contains("State:\tT"));
    }
  }

  /** The second step: the disks lose their unsynced writes, and the frozen nodes are killed. */
  public static void cutPower(List<Machine> machines) throws IOException {
    try {
      for (Machine machine : machines) {
        machine.disk.shutDown(machine.mountedDataDir());
      }
    } finally {
      machines.forEach(machine -> machine.node.kill());
    }
    machines.forEach(machine -> machine.disk.awaitDetached());
  }

  /** The files and folders on the disk of the running node. */
  public List<Path> files() throws IOException {
    Path root = mountedDataDir();
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return visitFile(folder, attributes);
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            found.add(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException && !file.equals(root)) {
              return FileVisitResult.CONTINUE; // The node has just deleted or renamed it.
            }
            throw failure;
          }
        });
    return found;
  }

  private Path mountedDataDir() throws IOException {
    return Path.of(inProc().resolve("root").toString(), node.dataDir().toRealPath().toString());
  }

  private Path inProc() {
    return Path.of("/proc/" + node.pid());
  }
}
