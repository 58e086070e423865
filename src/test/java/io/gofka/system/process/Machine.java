package io.gofka.system.process;

import io.gofka.support.Hang;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A node with a disk and a boot id of its own, whose power can fail. It takes root.
 *
 * <p>Each start mounts both in a private mount namespace. So the kernel unmounts the disk and
 * detaches its loop device when the node ends, whatever becomes of the test. The disk's image lies
 * in {@link Broker#dataDir}, where the mount hides it from the node.
 */
public final class Machine {
  private static final String MOUNT_AND_RUN =
      """
      mount -o loop "$1" "$2"
      mount --bind "$3" /proc/sys/kernel/random/boot_id
      shift 3
      exec "$@"
      """;

  /** Far shorter than the steps of a stop. */
  private static final long WATCH_NANOS = 200_000;

  private final BrokerProcess node;
  private final LoopDisk disk;
  private final Path bootId;

  /** The caller starts and closes the node. */
  public Machine(BrokerProcess node) {
    this.node = node;
    bootId = node.folder.resolve("boot_id");
    try {
      disk = new LoopDisk(Files.createDirectories(node.dataDir()).resolve("disk.img"));
      changeBootId();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    node.launchWith(this::withMounts);
    if (node instanceof ApacheKafkaProcess) {
      // Kafka refuses a log directory with a folder that is no partition.
      String folder = node.dataDir().resolve("lost+found").toString();
      LoopDisk.run(withMounts(List.of("rmdir", folder)).toArray(String[]::new));
    }
  }

  private List<String> withMounts(List<String> command) {
    disk.awaitDetached();
    var all = new ArrayList<>(List.of("unshare", "--mount", "--propagation", "private"));
    all.addAll(List.of("sh", "-ec", MOUNT_AND_RUN, "sh"));
    Stream.of(disk.image(), node.dataDir(), bootId).map(Path::toString).forEach(all::add);
    all.addAll(command);
    return all;
  }

  public Broker node() {
    return node;
  }

  /** Makes all that the running node has written durable. */
  public void sync() throws IOException {
    LoopDisk.run("sync", "--file-system", mountedDataDir().toString());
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
        try (var mount = machine.disk.open(machine.mountedDataDir())) {
          mount.shutDown();
        }
      }
    } finally {
      machines.forEach(machine -> machine.node.kill());
    }
  }

  /** The disk loses its unsynced writes and fails. Then the node gets SIGTERM, and ends. */
  public void failDiskAndStop() throws IOException {
    endWithErrors(
        mount -> {
          mount.shutDown();
          node.terminate();
        });
  }

  /**
   * The node gets SIGTERM, and ends. Its disk loses its unsynced writes and fails as soon as the
   * file is written or deleted, and at the latest when the process has ended.
   *
   * @param file relative to the data directory
   */
  public void stopAndFailDiskAt(String file) throws IOException {
    endWithErrors(
        mount -> {
          File watched = mount.root().resolve(file).toFile();
          long before = watched.lastModified();
          long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
          node.terminate();
          while (watched.lastModified() == before
              && node.isRunning()
              && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(WATCH_NANOS);
          }
          mount.shutDown();
        });
  }

  private interface Ending {
    void begin(LoopDisk.Mount mount) throws IOException;
  }

  /** The node may log errors, and end with any exit code. */
  private void endWithErrors(Ending ending) throws IOException {
    node.auditLog();
    try (var mount = disk.open(mountedDataDir())) {
      ending.begin(mount);
      Await.until("the node has ended", () -> !node.isRunning());
    }
    node.excuseLog();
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
